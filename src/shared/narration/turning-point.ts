/**
 * The account of a run: its turning points in plain sentences. `TurningPointFold` collects occurrences from the log,
 * and `turningPointsAt` turns those up to a time into the lines that the window, the report and the timeline show.
 * It says only what was observed, and names no causes. Pure.
 */
import type { CommandOwner } from "../command/command-owners.ts";

/**
 * - `fault`, `repair`: done to the cluster, by a command or by chance.
 * - `problem`, `recovery`: a bad or good consequence.
 * - `progress`: the system's ordinary work, such as an election.
 */
export const turningPointTones = ["fault", "repair", "problem", "recovery", "progress"] as const;
export type TurningPointTone = (typeof turningPointTones)[number];

/** For choosing when only a few lines fit. Higher is more important. */
export const importances = { minor: 1, normal: 2, major: 3 } as const;
export type Importance = keyof typeof importances;

/** One line of the account. If it folds several occurrences, the time and index are those of the first. */
export interface TurningPoint {
	readonly atUs: number;
	/** Log index of the event. One event can have several lines. */
	readonly index: number;
	/** Whose command it tells; null if it tells none. */
	readonly owner: CommandOwner | null;
	readonly tone: TurningPointTone;
	/** The nodes that it is about, as indices into the plan; the main one first. Empty for the whole network. */
	readonly nodes: readonly number[];
	/**
	 * The complete sentence, with its repetitions, but without its time, a capital or a full stop: "web-3 crashed 12
	 * times between 2.0 s and 40.0 s". It can quote text from a file.
	 */
	readonly text: string;
	/** A short text for a drawing. Describes what happened at `atUs`, without repetitions. */
	readonly label: string;
	/** Number of occurrences in this line, and the time of the last. */
	readonly count: number;
	readonly lastUs: number;
	/** A value of `importances`. */
	readonly importance: number;
}

export const labelCharsMax = 40;
/** For a major problem. It has room for the sentence of a failed check. */
export const longLabelCharsMax = 120;

/** Stands for the subject in an occurrence's texts, so that occurrences with different subjects can share a line. */
export const who = "\uE000";

/** Something that happened once, before repetitions are folded. */
export interface Occurrence {
	readonly atUs: number;
	readonly index: number;
	/** Whose command it tells; null if it tells none. */
	readonly owner: CommandOwner | null;
	readonly tone: TurningPointTone;
	readonly importance: number;
	readonly nodes: readonly number[];
	/** The kind of occurrence as a plural noun, for "12 more crashes". */
	readonly topic: string;
	/** Replaces `who`: a node's name or "the link between a and b". Empty if the texts have no `who`. */
	readonly subject: string;
	/** For "and 12 more nodes". */
	readonly subjectNoun: string;
	/** Occurrences with the same text are repetitions. */
	readonly text: string;
	readonly pluralText: string;
	/** If not empty, occurrences with the same one are repetitions too, and it is their sentence: "a drive failed". */
	readonly commonText: string;
	/** If not empty, it words such repetitions after their number: "snapshots were started". */
	readonly countedText: string;
	/** If not empty, a timeline prints it instead of the text. */
	readonly briefText: string;
	/** Follows the text, with its own punctuation, in a line that folds nothing. */
	readonly detail: string;
	readonly label: string;
	/** Occurrences with different subjects share a line if each follows the previous within this time. */
	readonly togetherUs: number;
	/** The latest one of its topic describes the present, like the latest election, so it keeps its own line. */
	readonly isStatus: boolean;
	/** A recurring state, which replaces the earlier ones of its topic and phase. */
	readonly isRecurring: boolean;
}

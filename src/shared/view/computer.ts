/** The picture of many machines behind one terminal: its room in the outline, and its content at one time. Pure. */
import type { Token } from "./shelves.ts";

/** Like the rest of the outline, it derives from the plan alone. */
export interface ComputerOutline {
	/** The node at which the user types. */
	readonly laptop: number | undefined;
	readonly nameServers: readonly number[];
	/** By node, ascending: the number of cores that run tasks. 0 for a machine that only stores blocks. */
	readonly machines: readonly { readonly node: number; readonly cores: number }[];
}

/** `lost`: its machine has crashed. */
export type TaskState = "running" | "takeover" | "move" | "backup" | "lost";

export interface CoreTask extends Pick<Token, "description" | "event"> {
	/** From 0. */
	readonly core: number;
	/** From the longest wording to the shortest, such as "words 11" and "11". */
	readonly texts: readonly string[];
	/** From 0 to 100. Null if it is unknown, as for a user's program. */
	readonly percent: number | null;
	readonly state: TaskState;
}

export interface MachineContent {
	readonly node: number;
	readonly tasks: readonly CoreTask[];
	/** Of the file in use. A token's slot is the index of its block. */
	readonly copies: readonly Token[];
}

/** The file that the user has named last. */
export interface FileInUse {
	/** With its directories: "docs/notes.txt". */
	readonly name: string;
	/** Follows the name: "in 24 blocks". */
	readonly extent: string;
	/** A token for each block, or for each copy of the only block. */
	readonly tokens: readonly Token[];
	readonly isOneBlock: boolean;
	/** From the longest wording to the shortest, such as "2 of 3 copies in reach". */
	readonly note: { readonly texts: readonly string[]; readonly tone: "plain" | "progress" | "warning" | "bad" };
}

/** A task or a copy has recently come from another machine. */
export interface Handover {
	readonly kind: "takeover" | "move" | "backup" | "copy";
	readonly from: number;
	readonly to: number;
	/** For the receiver, from the longest wording to the shortest: "resumed at 33%". */
	readonly notes: readonly string[];
	/** Replace `notes` after a copy, and name their subject unless it is that copy: "primes resumed". */
	readonly namedNotes?: readonly string[];
	readonly description: string;
}

/** The way of the latest command. Each step's texts go from the longest wording to the shortest. */
export interface CommandWay {
	/** From the laptop to the name servers. */
	readonly first: readonly string[];
	/** Undefined until the command has reached a machine. */
	readonly second?: {
		readonly texts: readonly string[];
		/** The laptop reads and writes copies. The name servers hand out tasks. */
		readonly subject: "copies" | "tasks";
		readonly machines: readonly number[];
		/** The data travels from the machines to the laptop. */
		readonly isRead?: boolean;
	};
	/** Of `mapreduce`, in place of `third`: the reducers fetch the mappers' lines. */
	readonly shuffle?: {
		readonly texts: readonly string[];
		/** From a mapper's machine to a reducer's. Each pair once, and none within a machine. */
		readonly flows: readonly { readonly from: number; readonly to: number }[];
	};
	/** Once every block has a result. The results go back to the name servers, and from there to the laptop. */
	readonly third?: {
		readonly texts: readonly string[];
		/** By machine. */
		readonly results: readonly { readonly node: number; readonly count: number }[];
	};
}

export interface ComputerState {
	/** Only the machines that have a task or a copy. */
	readonly machines: readonly MachineContent[];
	readonly file: FileInUse | undefined;
	/** The latest first. */
	readonly handovers: readonly Handover[];
	readonly command: CommandWay | undefined;
	/** The name servers that have no vote. */
	readonly voteless: readonly number[];
}

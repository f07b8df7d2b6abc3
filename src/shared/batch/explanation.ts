/** Why a run failed, as running it again has shown. Plain data. */
import type { CommandOwner } from "../command/command-owners.ts";
import type { ScheduledCommand } from "../plan/plan.ts";
import type { Story } from "../story/story.ts";
import type { Confirmation } from "../story/story-agreement.ts";

export interface ExplainedFault {
	/** As in a scenario: `6s crash web-3`. All hidden faults together have one line that names no time or node. */
	readonly line: string;
	/** Its time and its line without that; null for the hidden faults. */
	readonly command: ScheduledCommand | null;
	/** The lines that end it. A run without the fault lacks them too. */
	readonly repairs: readonly string[];
	readonly owner: CommandOwner;
	/** The commands that a trigger or a line with a leader gave in the saved run. Unset for other faults. */
	readonly firings?: readonly { readonly line: string; readonly command: ScheduledCommand }[];
}

/** The commands by which a fault took effect in the saved run. */
export const effectsOf = (fault: ExplainedFault): readonly ScheduledCommand[] =>
	(fault.firings ?? [fault]).flatMap(({ command }) => command ?? []);

/** What became of a failure in another run. */
export type Outcome =
	/**
	 * A check that fails at the same time, however mildly. Otherwise at about that time or much sooner, and of about that
	 * size. `amount` is the size, such as "45 errors"; empty if it has none.
	 */
	| { readonly kind: "same"; readonly amount: string; readonly severity: number; readonly isSooner: boolean }
	/** Less than half the size. For an outage: the witness's work suffers less, or less than half as often. */
	| {
			readonly kind: "milder";
			readonly amount: string;
			/** Work that stood still is served, although some of it is late. */
			readonly isServed?: boolean;
			/** Such work still suffers where the saved run's does last, or the check fails. */
			readonly isLasting: boolean;
	  }
	/** The check fails much later, which is a second failure. */
	| { readonly kind: "later"; readonly atUs: number }
	/**
	 * `decidedUs` is set if the run had to go beyond the saved one. `restAmount` is what such work suffers in the earlier
	 * phases of the outage, if anything.
	 */
	| { readonly kind: "cured"; readonly decidedUs?: number; readonly restAmount?: string }
	/** The check was not decided, or the run went over a limit. */
	| { readonly kind: "undecided" };

export interface WorkOutcomes {
	readonly served: number;
	/** Those of `served` that came late. */
	readonly late: number;
	/** Failed, or late and never served. */
	readonly unserved: number;
	/** Those of `unserved` that did not fail. */
	readonly unanswered: number;
	/** Neither served nor failed, like a transaction that got a no vote. */
	readonly void: number;
}

/** One kind of work in the run with a change, and in the saved run. */
export interface ComparedWork extends WorkOutcomes {
	readonly noun: { readonly one: string; readonly many: string };
	/** Less of it is no loss: it stands for a state, such as knowing the leader, or its askers did other work instead. */
	readonly canVary: boolean;
	readonly original: WorkOutcomes;
}

/** What is worse with a change than in the saved run. */
export interface Price {
	/** Follows "but": "18 of 79 writes are not served (instead of none)". Empty if nothing is worse. */
	readonly text: string;
	/** The ids of the checks that fail only with the change. */
	readonly failedChecks: readonly string[];
	readonly work: readonly ComparedWork[];
}

/** The options that start the lab with a cure. */
export interface Fix {
	readonly variant: string;
	/** All overrides of the lab's values. */
	readonly parameters: { readonly [name: string]: string };
	/** If the lab has no option for the cure: its text with one more variant. */
	readonly labText: string | null;
	/** What differs, in the words of the lab's forms: "Fencing tokens in the database: ignored". Can be empty. */
	readonly before: string;
	readonly after: string;
	/** An action, such as "Require a majority"; or the title of the lab's variant that is the fix. */
	readonly name: string;
}

/** A change to the lab that prevents the failure, or that ends a lasting outage. */
export interface Remedy {
	/** Short: `sync: on`. */
	readonly setting: string;
	/** Begins a sentence: "With sync: on in the service store". */
	readonly condition: string;
	readonly price: Price;
	/** Set if the outage still begins, but is over at this time. */
	readonly recoveredUs?: number;
	/** It is among the `fixes` of the lab's card, or a variant that `fixes` a check. */
	readonly isOwnFix: boolean;
	/** It has also held in a longer run and with other seeds. */
	readonly isConfirmed: boolean;
	/** Only for the window, and once it is confirmed. */
	readonly fix?: Fix;
}

/**
 * - `reaction`: what the system did.
 * - `symptom`: what users saw.
 * - `check`: what had happened when the check failed.
 */
export const stepKinds = ["reaction", "symptom", "check"] as const;

/** Something that the failing run has, and the run without the cause or with the cure lacks. */
export interface Step {
	readonly kind: (typeof stepKinds)[number];
	readonly atUs: number;
	/** A clause in the past tense. */
	readonly text: string;
	/** Those that it is about, as indices into the plan. */
	readonly nodes: readonly number[];
	/** Log index, if it is one event. */
	readonly index: number | null;
	/** It counts repetitions from `atUs` up to the failure. */
	readonly isLasting?: boolean;
}

/** Why the experiments have no result. */
export type Obstacle = "runLimit" | "cancelled" | "notRepeated" | "tooLarge" | "processes";

/** A failed check or an outage. */
export interface Failure {
	/** Null for an outage. */
	readonly check: string | null;
	/** The period of an outage, as the time bar shows it; of several, if they follow each other closely. */
	readonly outage?: {
		readonly fromUs: number;
		readonly endUs: number | null;
		readonly count: number;
		/** It is no outage: the service had a reason not to serve, but no work failed or was late. */
		readonly isHarmless?: boolean;
		/** Other faults caused the rest of the outage, which has an answer of its own. */
		readonly isPart?: boolean;
		/** The outage began at this earlier time, and no answer is about its beginning. */
		readonly unexplainedFromUs?: number;
	};
	/** For an outage: the unit of work that the story draws and the experiments ask about. See `findWitnesses`. */
	readonly witness?: {
		/** The beginning of its outage. */
		readonly outageUs: number;
		/** Plural. */
		readonly noun: string;
		readonly hasFailed: boolean;
		readonly atUs: number;
	};
	/** The check's sentence, or what users lost. */
	readonly title: string;
	/** For an outage, when the log first showed it. */
	readonly atUs: number;
	/** False if it is only known to have failed by this time. */
	readonly isTimeExact: boolean;
	/** A clause: "12 pings failed". Empty if it is unknown, or could reveal a hidden fault. */
	readonly happened: string;
	/** What the check found; may be empty. */
	readonly observed: string;
	/** See `Outcome`. */
	readonly amount: string;
}

/** What the runs with fewer faults showed. */
export interface FaultFindings {
	/** Each set suffices, and none of its faults can be left out. */
	readonly causes: readonly (readonly ExplainedFault[])[];
	readonly failsWithoutFaults: boolean;
	/** Without one of these there was no result, so they are neither blamed nor excused. */
	readonly undecidedWithout: readonly ExplainedFault[];
	/** The run without the faults of all causes; null if there are none. */
	readonly withoutCauses: Outcome | null;
	/** The faults of a joint cause without which the others still give a milder or a later failure. */
	readonly withoutEach: readonly {
		readonly fault: ExplainedFault;
		readonly outcome: Extract<Outcome, { kind: "milder" | "later" }>;
	}[];
	/** The faults of the only cause without which the run is not healthy either, so that they are not called needed. */
	readonly persistsWithout: readonly ExplainedFault[];
	/** If only several faults together exceed what the check allows: sentences that say what each has added. */
	readonly allowance?: string | undefined;
	/** If `withoutCauses` is a later failure, the faults that this one needs. */
	readonly secondCause: readonly ExplainedFault[] | null;
	readonly notNeeded: readonly ExplainedFault[];
	/** The size of the failure without all faults that were not needed. */
	readonly amountWithoutOthers: string;
	/** Those of `notNeeded` that make the failure worse, each with the failure's size without it. */
	readonly worsening: readonly { readonly fault: ExplainedFault; readonly amountWithout: string }[];
}

export const noFaultFindings: FaultFindings = {
	causes: [],
	failsWithoutFaults: false,
	undecidedWithout: [],
	withoutCauses: null,
	withoutEach: [],
	persistsWithout: [],
	secondCause: null,
	notNeeded: [],
	amountWithoutOthers: "",
	worsening: [],
};

export interface ExplainedFailure extends Failure, FaultFindings {
	/** It needs none of the faults that were left out, but every experiment had those that a judge asks for. */
	readonly isLeftToJudgeFaults?: true;
	/** The cheapest first. */
	readonly remedies: readonly Remedy[];
	/** What the run without the cause lacks, or else the run with the first remedy. In order of time. */
	readonly steps: readonly Step[];
	/** Later steps that are not listed. */
	readonly omittedStepCount?: number;
	/** Unset if all faults before its end are blamed. */
	readonly confirmation?: Confirmation | undefined;
	/** The time of the cause's last repair, if the failure went on well beyond it. */
	readonly outlastedUs?: number | undefined;
	/** Null if it is withheld or does not agree with the causes, or if the recording has no messages. */
	readonly story?: Story | null;
	/** Set if the experiments for this failure did not finish. */
	readonly obstacle: Obstacle | null;
}

export interface Explanation {
	/** Failed checks and then outages, each in order of time. */
	readonly failures: readonly ExplainedFailure[];
	/** The later outages of a run with very many. */
	readonly omittedOutageCount: number;
	readonly undecidedCheckCount: number;
	readonly runCount: number;
	/** Set if the experiments did not finish. */
	readonly obstacle: Obstacle | null;
}

/** The causes without the faults that may only let the check be decided. */
export function blamedFaults({ causes, undecidedWithout }: FaultFindings): FaultFindings["causes"] {
	return causes.map((cause) => cause.filter(({ line }) => !undecidedWithout.some((fault) => fault.line === line)));
}

export function answerOf({ causes, remedies }: ExplainedFailure): "faults" | "settings" | "cannotTell" {
	if (causes.length > 0) return "faults";
	return remedies.length > 0 ? "settings" : "cannotTell";
}

/** Free play: a run of a lab without its scenario and without an end. Property names are part of the session format. */
import type { PlainValue } from "../codec.ts";
import type { ConfigCondition } from "./config-condition.ts";

/** The `untilUs` of a run without an end: a hundred years. Twice this time is still a safe integer. */
export const endlessUs = 100 * 365 * 86_400_000_000;

/** `unattendedEvents` pauses a busy lab before its `pauseAfterUs`, so that it does not fill the disk. */
export const freePlayLimits = { actions: 6, experiments: 3, requestChars: 200, unattendedEvents: 1_000_000 } as const;

/** A button that sends `ask NODE "request"`. */
export interface FreePlayAction {
	readonly title: string;
	/** Indices of the nodes that can take the request; never empty. */
	readonly nodes: readonly number[];
	readonly request: string;
}

/** One of the suggestions that Try this makes in turn. */
export interface Experiment {
	readonly text: string;
	/** Without `steps`, the next one is offered when the user has caused this many more faults. */
	readonly faults: number;
	/** What the user is asked to do, each step with its alternatives. See `step-pattern.ts`. */
	readonly steps?: readonly (readonly string[])[];
	/** The faults of earlier experiments that must still be active. */
	readonly needs?: readonly string[];
	/** The faults of earlier experiments that must have been repaired. */
	readonly without?: readonly string[];
}

export interface FreePlayPlan {
	/** The suggestion for a first experiment. */
	readonly experiment: string;
	readonly speed: number | "max";
	/** The run pauses after this much simulation time without an action of the user. */
	readonly pauseAfterUs: number;
	/** The lab's `duration`: the time scale for whatever is otherwise sized by the length of the run. */
	readonly scenarioUs: number;
	readonly actions: readonly FreePlayAction[];
}

/** What a service contributes to the free play of every lab that runs it. */
export interface ServiceFreePlay {
	/** Settings that keep its work coming. They replace the node's own, and the lab's `freePlay` can replace them. */
	readonly config?: { readonly [setting: string]: PlainValue };
	/** The buttons of a lab that declares none. */
	readonly actions?: readonly (Omit<FreePlayAction, "nodes"> & ConfigCondition)[];
}

export const isEndless = ({ untilUs }: { readonly untilUs: number }): boolean => untilUs >= endlessUs;

/** The length of the run, or for a run without an end that of the lab's scenario. */
export function timeScaleUs(plan: { readonly untilUs: number; readonly freePlay?: FreePlayPlan }): number {
	return isEndless(plan) ? (plan.freePlay?.scenarioUs ?? plan.untilUs) : plan.untilUs;
}

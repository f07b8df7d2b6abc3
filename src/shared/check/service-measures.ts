/**
 * The spans, measurements and facts that a service records, with the words for them. A plan lists only names, without
 * saying what they name or which service records them. Pure.
 */
import type { ConfigCondition } from "../plan/config-condition.ts";

/** A service may record it only with some of its settings. */
export interface ServiceSpan extends ConfigCondition {
	readonly name: string;
	readonly one: string;
	readonly many: string;
	/** False if it never ends with an error. */
	readonly canFail: boolean;
	/** An error can be the right answer, such as for a file that does not exist. */
	readonly isErrorOrdinary?: true;
	/** Each span is one request of a client. The node's label then shows its waiting and failed requests. */
	readonly isRequest: boolean;
}

export interface ServiceMeasurement {
	readonly name: string;
	/** Continues "the highest". */
	readonly noun: string;
}

/** A fact whose time is worth measuring. */
export interface ServiceMilestone {
	/** With its conditions. */
	readonly name: string;
	readonly occurrence: "first" | "last";
	/** Continues "the time to". */
	readonly noun: string;
	/** It replaces a leader, so it is counted from a fault of the leader. */
	readonly isSuccession?: true;
	/** Continues "2 nodes were", if the fact describes a state of its node. */
	readonly state?: string;
}

/** What it means that a fact was published so many times, as clauses in the past tense. */
export interface ServiceFactCount {
	/** With its conditions. */
	readonly name: string;
	readonly none: string;
	readonly one: string;
	/** `{count}` stands for the number. */
	readonly many: string;
}

export interface ServiceMeasures {
	readonly spans?: readonly ServiceSpan[];
	readonly measurements?: readonly ServiceMeasurement[];
	readonly milestones?: readonly ServiceMilestone[];
	readonly factCounts?: readonly ServiceFactCount[];
}

/**
 * By the name of an invariant: a clause in the past tense, without a capital or a full stop, which is true of every
 * violation. `many` follows the count, for an invariant whose finding has one: "3 confirmed orders were lost".
 */
export type ViolationWords = {
	readonly [invariant: string]: string | { readonly one: string; readonly many: string };
};

export interface MeasuredService {
	readonly name: string;
	readonly measures?: ServiceMeasures | undefined;
}

/** The measures of all these services. One that several of them share is listed once. */
export function mergeMeasures(services: readonly MeasuredService[]): Required<ServiceMeasures> {
	const merge = <Measure>(
		select: (measures: ServiceMeasures) => readonly Measure[] | undefined,
	): readonly Measure[] => [...new Set(services.flatMap(({ measures = {} }) => select(measures) ?? []))];
	return {
		spans: merge(({ spans }) => spans),
		measurements: merge(({ measurements }) => measurements),
		milestones: merge(({ milestones }) => milestones),
		factCounts: merge(({ factCounts }) => factCounts),
	};
}

/** The names of the spans that are one request of a client each. */
export function requestSpansOf(services: readonly MeasuredService[]): readonly string[] {
	return mergeMeasures(services).spans.flatMap(({ name, isRequest }) => (isRequest ? [name] : []));
}

/** Keeps drawn and rounded faults within the times and durations that a search allows. Pure. */
import { delayUsMax } from "../../shared/command/link-properties.ts";
import type { Fault } from "../../shared/search/fault-kinds.ts";
import { durationUsMax, type FaultSpace } from "./fault-space.ts";

export interface TimeLimits {
	readonly fromUs: number;
	readonly healUs: number;
	readonly durationUsMax: number;
	/** Faults that were drawn longer than `durationUsMax` have no limit. */
	readonly exemptsLonger?: boolean;
}

export const timeLimitsOf = (space: Omit<FaultSpace, "plan">): TimeLimits => ({
	fromUs: space.fromUs,
	healUs: space.healUs,
	durationUsMax: durationUsMax(space),
	exemptsLonger: space.strict?.boundsAmnesia === false,
});

const usPerMs = 1_000;
/** The length of a delay is an argument of its command. */
const delayArgument = /(\d+)ms$/;

const lengthUs = ({ kind, line, durationUs }: Fault): number =>
	kind === "delay" ? Number(delayArgument.exec(line)?.[1] ?? 0) * usPerMs : durationUs;

/** Whether a changed fault is within the limits, or at least no further outside them than the original. */
export function isNoFurtherOutside(
	changed: Fault,
	{ original, limits }: { readonly original: Fault; readonly limits: TimeLimits },
): boolean {
	const isExempt = limits.exemptsLonger === true && lengthUs(original) > limits.durationUsMax;
	return (
		changed.atUs >= Math.min(limits.fromUs, original.atUs) &&
		changed.atUs <= Math.max(limits.healUs - 1, original.atUs) &&
		(isExempt || lengthUs(changed) <= Math.max(limits.durationUsMax, lengthUs(original))) &&
		changed.atUs + lengthUs(changed) <= Math.max(limits.healUs, original.atUs + lengthUs(original))
	);
}

/** Shortens a delay to the limits, and returns other faults as they are. @returns null if no delay fits */
export function fitDelay(fault: Fault, limits: TimeLimits): Fault | null {
	if (fault.kind !== "delay") return fault;
	const delayUs = Math.min(lengthUs(fault), delayUsMax, limits.durationUsMax, limits.healUs - fault.atUs);
	const delayMs = Math.floor(delayUs / usPerMs);
	return delayMs < 1 ? null : { ...fault, line: fault.line.replace(delayArgument, `${delayMs}ms`) };
}

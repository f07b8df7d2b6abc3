/** Keeps drawn and rounded faults within the times and durations that a search allows. Pure. */
import { delayUsMax } from "../../shared/command/link-properties.ts";
import { type Fault, messageFaultLine } from "./fault.ts";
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

const lengthUs = ({ command, durationUs }: Fault): number => (command.kind === "delay" ? command.byUs : durationUs);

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
export function fitDelay(fault: Fault, space: FaultSpace): Fault | null {
	if (fault.command.kind !== "delay") return fault;
	const delayUs = Math.min(fault.command.byUs, delayUsMax, durationUsMax(space), space.healUs - fault.atUs);
	const command = { ...fault.command, byUs: Math.floor(delayUs / usPerMs) * usPerMs };
	return command.byUs < usPerMs ? null : { ...fault, command, line: messageFaultLine(command, space.plan) };
}

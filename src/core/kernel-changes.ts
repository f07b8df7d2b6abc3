/**
 * Changelog of the kernel, with a predicate for the runs that each change affects. Unaffected runs from older versions
 * can still be verified and continued. A second list has the changes to how checks are judged. Add an entry whenever
 * `engineVersion` is incremented.
 */
import type { Check } from "../shared/check/check.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { tryParseFactorMilli } from "../shared/text/quantities.ts";
import { engineVersion } from "./event-log.ts";
import { overloadFactorMilli } from "./node/cpu.ts";

export interface RunInputs {
	readonly plan: Plan;
	/** Canonical lines of all commands in the run. */
	readonly lines: readonly string[];
}

interface KernelChange {
	readonly version: number;
	readonly description: string;
	/** Whether the change can alter this run's events. */
	affects(inputs: RunInputs): boolean;
}

const hasCommand = ({ lines }: RunInputs, verb: string): boolean => lines.some((line) => line.startsWith(verb));

export const kernelChanges: readonly KernelChange[] = [
	{
		version: 2,
		description: "heal gives a link back what set link had changed",
		affects: (inputs) => hasCommand(inputs, "set link ") && hasCommand(inputs, "heal "),
	},
	{
		version: 3,
		description: "a node that is slowed more than 100 times handles messages and timers late",
		affects: ({ lines }) =>
			lines.some(
				(line) =>
					line.startsWith("slow ") &&
					(tryParseFactorMilli(line.slice(line.lastIndexOf(" ") + 1)) ?? 0) > overloadFactorMilli,
			),
	},
	{
		version: 3,
		description: "ask reaches every service of a node, not only the first",
		affects: ({ plan, lines }) =>
			plan.nodes.some(
				({ name, services }) => services.length > 1 && lines.some((line) => line.startsWith(`ask ${name} `)),
			),
	},
];

/** Whether a run recorded by another engine version may produce different events on this one. */
export function kernelDiffers(recordedVersion: number, inputs: RunInputs): boolean {
	return (
		recordedVersion > engineVersion ||
		kernelChanges.some(({ version, affects }) => version > recordedVersion && affects(inputs))
	);
}

interface CheckChange {
	readonly version: number;
	readonly description: string;
	/** Whether the change can alter this check's result for the same events. */
	affects(check: Check): boolean;
}

const checkChanges: readonly CheckChange[] = [
	{
		version: 3,
		description: "invariants follow crashes, wipes and clocks, and are undecided without evidence",
		affects: ({ subject }) => subject.kind === "invariant",
	},
];

/** Whether another engine version may have given this check another result for the same events. */
export function checkRuleDiffers(recordedVersion: number, check: Check): boolean {
	return (
		recordedVersion > engineVersion ||
		checkChanges.some(({ version, affects }) => version > recordedVersion && affects(check))
	);
}

/** Compiles and runs the labs in resources/labs and evaluates their checks. New labs are discovered automatically. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import "../../../scripts/sandbox/install-from-source.ts";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import type { Executor } from "../../../src/core/executor.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { registry } from "../../../src/os/registry.ts";
import { compileLab, describeLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import type { VariantDescription } from "../../../src/shared/lab/describe.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

const folder = new URL("../../../resources/labs/", import.meta.url);

export const labIds: readonly string[] = readdirSync(folder)
	.filter((id) => existsSync(new URL(`${id}/lab.yaml`, folder)))
	.sort();

export function labText(lab: string): string {
	return readFileSync(new URL(`${lab}/lab.yaml`, folder), "utf8");
}

export function variantsOf(lab: string): readonly VariantDescription[] {
	return describeLab(labText(lab)).variants;
}

/** The labs that are modelled on a real outage. Their default run fails a check, and they have no lesson. */
export const outageLabIds = (): readonly string[] => labIds.filter((lab) => /^incident:/m.test(labText(lab)));

export function labPlan(lab: string, overrides: LabOverrides = {}, text = labText(lab)): Plan {
	return compileLab({ text, fileName: `resources/labs/${lab}/lab.yaml`, services: registry.values(), overrides }).plan;
}

export interface LabOutcome {
	/** IDs of the checks that did not pass, including undecided ones. */
	readonly failures: readonly string[];
	/** IDs of the checks that failed, excluding undecided ones. */
	readonly failed: readonly string[];
	readonly events: number;
	/** Event count and digest. */
	readonly fingerprint: string;
}

export interface LabRunOptions {
	readonly executor?: Executor;
	/** Stops the run early. Checks are not evaluated if this is before the lab's end. */
	readonly untilUs?: number;
	readonly observers?: readonly EventObserver[];
}

export function runPlan(
	plan: Plan,
	seed: number,
	{ executor = new InlineExecutor(registry), untilUs = plan.untilUs, observers = [] }: LabRunOptions = {},
): LabOutcome {
	const kernel = new Kernel({ plan, seed, executor });
	const checks = new CheckSet(plan, registry);
	kernel.log.observe(checks);
	for (const observer of observers) kernel.log.observe(observer);
	kernel.advance({ untilUs });
	const notPassed = untilUs < plan.untilUs ? [] : checks.verdicts(untilUs).filter(({ ok }) => !ok);
	const { eventCount } = kernel.log;
	const fingerprint = `${eventCount} events ${kernel.log.digest()}`;
	kernel.close();
	const failures = notPassed.map(({ id }) => id);
	const failed = notPassed.flatMap(({ id, result }) => (result === "failed" ? [id] : []));
	return { failures, failed, events: eventCount, fingerprint };
}

/**
 * Parameters that shrink long-running labs to under a third of the cluster: the same racks, regions and scenario, with
 * fewer machines and drives. Data loss in the small cluster implies data loss in the full one.
 */
export const reducedParameters: { readonly [lab: string]: NonNullable<LabOverrides["parameters"]> } = {
	"one-computer-500": { machinesEach: "3" },
	"ten-thousand-drives": { machinesEach: "3", drivesEach: "110", sparesEach: "10" },
};

export function runAndListFailures(lab: string, seed: number, overrides: LabOverrides = {}): readonly string[] {
	return runPlan(labPlan(lab, overrides), seed).failures;
}

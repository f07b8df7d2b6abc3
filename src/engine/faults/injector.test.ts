import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { registry } from "../../os/registry.ts";
import { kindId } from "../../shared/events/event-record.ts";
import { type FaultKind, faultKinds, faultLine } from "../../shared/search/fault-kinds.ts";
import type { Fault } from "./fault.ts";
import type { FaultSpace } from "./fault-space.ts";
import { FaultInjector } from "./injector.ts";

const plan = labPlan("elections", { withoutScenario: true, untilUs: 3_000_000 });
const names = plan.nodes.map(({ name }) => name);
const spaceOf = (kinds: readonly FaultKind[], nodes = names): FaultSpace => ({
	plan,
	kinds,
	nodes,
	linkOnlyTargets: names.filter((name) => !nodes.includes(name)),
	fromUs: 0,
	healUs: 2_000_000,
});
const newKernel = (seed: number): Kernel => new Kernel({ plan, seed, executor: new InlineExecutor(registry) });

function inject(space: FaultSpace, kernel: Kernel, windowsMax = Number.POSITIVE_INFINITY): readonly Fault[] {
	const injector = new FaultInjector(kernel, space);
	while (injector.advance({ untilUs: plan.untilUs, windowsMax }) !== "until");
	return injector.faults;
}

test("every fault involves a target, and has ended by the time of healing", () => {
	for (let seed = 1; seed <= 10; seed++) {
		const kernel = newKernel(seed);
		for (const { kind, line, atUs, durationUs } of inject(spaceOf(faultKinds, ["node-2"]), kernel)) {
			const isInstant = ["delay", "drop", "clock", "wipe"].includes(kind ?? "");
			expect(durationUs > 0, `seed ${seed}: ${line}`).toBe(!isInstant);
			expect(atUs + durationUs).toBeLessThanOrEqual(2_000_000);
			if (kind !== "delay" && kind !== "drop") expect(line).toContain("node-2");
		}
		expect(kernel.nodes.map(({ status }) => status)).toEqual(names.map(() => "up"));
	}
});

test("the faults of a seed do not depend on how the caller slices the run", () => {
	for (let seed = 1; seed <= 3; seed++)
		expect(inject(spaceOf(faultKinds), newKernel(seed), 1)).toEqual(inject(spaceOf(faultKinds), newKernel(seed)));
});

test("delays and drops hit messages in transit, and their commands repeat the run", () => {
	const kernel = newKernel(1);
	const replay = newKernel(1);
	let refusedCount = 0;
	kernel.log.observe({ kindIds: new Set([kindId("commandRefused")]), onEvent: () => refusedCount++ });
	const faults = inject(spaceOf(["delay", "drop"]), kernel);
	for (const fault of faults) replay.command(faultLine(fault), fault.atUs);
	replay.advance({ untilUs: plan.untilUs });
	expect(faults.length).toBeGreaterThan(0);
	expect(refusedCount).toBe(0);
	expect(replay.log.digest()).toBe(kernel.log.digest());
});

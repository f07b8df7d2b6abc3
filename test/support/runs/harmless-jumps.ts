/** Tests the Clock tool's claim that a jump of some clocks changes nothing, by running a lab with and without it. */
import { createHash } from "node:crypto";
import { expect } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { registry, serviceProfiles } from "../../../src/os/registry.ts";
import { formatCommand } from "../../../src/shared/command/command-grammar.ts";
import { kindId, recordKindWord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { mayReadTimeOfDay } from "../../../src/shared/service/time-of-day.ts";

const commandKindIds = new Set([kindId("commandApplied"), kindId("clockStepped")]);
/** Neighbours jump differently, so that comparing their clocks would show. */
const jumpsUs = [3_000_000, -7_000_000, 3_600_000_000];

/** Only a watchdog ends these handlers of `misbehaving`, and this run has none. */
const runawayRequests = ["loop", "allocate"];

/** Presses each of the lab's buttons once, spread over the run. */
function run(plan: Plan, jumps: readonly string[], nodes: readonly number[]) {
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const checks = new CheckSet(plan, registry);
	const hash = createHash("sha256");
	let stepCount = 0;
	kernel.log.observe(checks);
	kernel.log.observe({
		onEvent(words, start) {
			const kind = words[start + recordKindWord] as number;
			if (kind === kindId("clockStepped")) stepCount++;
			if (commandKindIds.has(kind)) return;
			hash.update(words.subarray(start, start + (words[start + recordLengthWord] as number)));
		},
	});
	for (const line of jumps) kernel.command(line);
	const actions = (plan.freePlay?.actions ?? []).filter(({ request }) => !runawayRequests.includes(request));
	for (const [
		index,
		{
			nodes: [node = 0],
			request,
		},
	] of actions.entries()) {
		const atUs = Math.floor((plan.untilUs * (index + 1)) / (actions.length + 2));
		kernel.command(formatCommand({ kind: "ask", node, line: request }, plan), atUs);
	}
	kernel.advance({ untilUs: plan.untilUs });
	const readers = nodes.filter((node) => kernel.inspectNode(node)?.wallReads).map((node) => plan.nodes[node]?.name);
	const results = checks.verdicts(plan.untilUs).map(({ id, result }) => `${id} ${result}`);
	kernel.close();
	return { outcome: { events: hash.digest("hex"), results }, readers, stepCount };
}

/** @returns the number of clocks that jumped */
export function expectHarmlessJumps(plan: Plan): number {
	const nodes = [...plan.nodes.entries()].flatMap(([node, each]) =>
		mayReadTimeOfDay(each, serviceProfiles) ? [] : [node],
	);
	if (nodes.length === 0) return 0;
	const jumps = jumpsUs.flatMap((deltaUs, turn) => {
		const share = nodes.filter((_, index) => index % jumpsUs.length === turn);
		return share.length === 0 ? [] : [formatCommand({ kind: "clockStep", nodes: share, deltaUs }, plan)];
	});
	const [plain, jumped] = [run(plan, [], nodes), run(plan, jumps, nodes)];
	expect(jumped.stepCount - plain.stepCount).toBe(nodes.length);
	expect(jumped.readers).toEqual([]);
	expect(jumped.outcome).toEqual(plain.outcome);
	return nodes.length;
}

import { expect, test } from "vitest";
import { EventList } from "../../../../test/support/kernel/event-list.ts";
import { registryOf, tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { copiesFound } from "../fact-names.ts";
import { blocksDefinition } from "./block-server.ts";

const registry = registryOf(blocksDefinition);

/** Whether the node reports an empty drive at each start. */
function emptyAtStarts(story: readonly (readonly [number, string])[]): readonly boolean[] {
	const plan = tinyPlan(
		{ nodes: { m1: { services: ["files-blocks"] }, m2: { services: ["files-blocks"] } }, story, untilUs: 300_000 },
		registry,
	);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	const inventories = events
		.of("factStated")
		.filter(({ node, fields }) => node === "m1" && fields.name === copiesFound);
	return inventories.map(({ body }) => (body as FactValue<typeof copiesFound>).wiped[0] === true);
}

test("a drive is known after the first start, and empty after it was wiped", () => {
	const restart = [100_000, "restart m1"] as const;
	expect(emptyAtStarts([restart])).toEqual([true, false]);
	expect(emptyAtStarts([[90_000, "crash m1"], [90_000, "wipe m1"], restart])).toEqual([true, true]);
});

test("a crash during the start does not hide that the drive was wiped", () => {
	for (let crashUs = 110_000; crashUs < 116_000; crashUs += 100) {
		const [, ...after] = emptyAtStarts([
			[90_000, "crash m1"],
			[90_000, "wipe m1"],
			[100_000, "restart m1"],
			[crashUs, "restart m1"],
		]);
		expect(after, `crash at ${crashUs} us`).toContain(true);
	}
});

import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { BandFold } from "../../../src/drawing/bands.ts";
import { decodeRecord } from "../../../src/shared/events/event-record.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { registryOf, service, tinyPlan } from "../../support/kernel/tiny-plan.ts";

const sender = service("sender", ["word", "sender.next"], (ctx) => ({
	boot: () => void ctx.every(1_000, "sender.next", () => ctx.send("b", "word", null)),
}));
const listener = service("listener", ["word"], () => ({ on: { word: () => {} } }));
const registry = registryOf(sender, listener);

/** Runs a sender and a listener under the given scenario. */
function run(...story: readonly (readonly [atUs: number, line: string])[]) {
	const jitter = { kind: "exponential", meanUs: 1 } as const;
	const nodes = { a: { services: ["sender"] }, b: { services: ["listener"] } };
	const plan = tinyPlan({ nodes, physics: { floorUs: 50, lossRatio: 0, jitter }, story, untilUs: 100_000 }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	const bands = new BandFold(plan);
	let index = 0;
	kernel.log.observe(events);
	kernel.log.observe({
		onEvent(words, start) {
			const event = decodeRecord(words, start);
			if (typeof event !== "string") bands.take(event, index++);
		},
	});
	kernel.advance({ untilUs: plan.untilUs });
	const arrivals = events.of("messageDelivered", "b").map(({ atUs }) => atUs);
	const openBands = bands.bands.filter(({ toUs }) => toUs === undefined || toUs === null);
	return { events, arrivals, openBands };
}

test.each(["heal all", "heal a b"])("%s restores the properties changed by set link", (heal) => {
	const changes = ["lossRatio 1", "floorUs 5ms", "jitterUs 1ms", "bitsPerSecond 1kbit/s", "duplicateRatio 0.5"];
	const { events, arrivals, openBands } = run(...changes.map((change) => [30_000, `set link a b ${change}`] as const), [
		60_000,
		heal,
	]);
	const baseline = run().arrivals;
	expect(arrivals).toEqual(baseline.filter((atUs) => atUs < 30_000 || atUs > 60_000));
	const healed = events.of("linkChanged").filter(({ atUs }) => atUs === 60_000);
	expect(healed).toHaveLength(changes.length);
	expect(openBands).toEqual([]);
});

test("healing one direction leaves the other unchanged", () => {
	expect(run([30_000, "set link a b lossRatio 1"], [60_000, "heal b -> a"]).arrivals.at(-1)).toBeLessThan(30_100);
	expect(run([30_000, "set link a b lossRatio 1"], [60_000, "heal a -> b"]).arrivals.at(-1)).toBeGreaterThan(90_000);
});

test("healing an unmodified link logs no linkChanged event", () => {
	expect(run([30_000, "cut a b"], [60_000, "heal all"]).events.of("linkChanged")).toEqual([]);
});

import { describe, expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import type { InFlightSummary } from "../../core/network/network.ts";
import { RecentLosses } from "./recent-losses.ts";

const plan = frontPlan();
const firstLink = plan.links[0] as (typeof plan.links)[number];

function collectLosses(build: (log: LogBuilder) => void): RecentLosses {
	const log = new LogBuilder();
	build(log);
	const losses = new RecentLosses(plan);
	log.feed(losses);
	return losses;
}

const logDrop = (
	log: LogBuilder,
	atUs: number,
	overrides: { readonly [field: string]: number } = {},
	node = firstLink.a,
): number =>
	log.add(
		"messageDropped",
		{ atUs, node },
		{ sequence: 7, copy: 0, to: firstLink.b, name: 1, link: 0, reason: "cut", ...overrides },
	);
const makeFlight = (overrides: Partial<InFlightSummary> = {}): InFlightSummary => ({
	from: firstLink.a,
	to: firstLink.b,
	link: 0,
	direction: "forward",
	enteredUs: 100,
	arrivesUs: 300,
	sequence: 7,
	copy: 0,
	name: 1,
	isReply: false,
	...overrides,
});

describe("a recently lost message", () => {
	test("keeps its last seen flight times, or uses the loss time if it was never seen", () => {
		expect(collectLosses((log) => logDrop(log, 200)).pruneAndList(0, [makeFlight()])).toMatchObject([
			{ enteredUs: 100, arrivesUs: 300, lostUs: 200, link: 0 },
		]);
		expect(collectLosses((log) => logDrop(log, 200)).pruneAndList(0, [])).toMatchObject([
			{ enteredUs: 200, arrivesUs: 200, lostUs: 200 },
		]);
		// A different copy, message and link.
		const others = [makeFlight({ copy: 1 }), makeFlight({ sequence: 8 }), makeFlight({ link: 1 })];
		expect(collectLosses((log) => logDrop(log, 200)).pruneAndList(0, others)).toMatchObject([
			{ enteredUs: 200, arrivesUs: 200 },
		]);
	});

	test("that was held on a link keeps its direction and uses the loss time as its arrival time", () => {
		const [lost] = collectLosses((log) => logDrop(log, 200, { to: firstLink.a }, firstLink.b)).pruneAndList(0, [
			makeFlight({ from: firstLink.b, to: firstLink.a, direction: "backward", arrivesUs: Number.POSITIVE_INFINITY }),
		]);
		expect(lost).toMatchObject({ enteredUs: 100, arrivesUs: 200, lostUs: 200, direction: "backward" });
	});

	test("disappears when its link, or the whole network, is healed", () => {
		const lossTimesAfter = (heal: (log: LogBuilder) => void): readonly number[] =>
			collectLosses((log) => {
				logDrop(log, 1);
				logDrop(log, 2, { link: 1 });
				heal(log);
				logDrop(log, 4, { link: 1 });
			})
				.pruneAndList(0, [])
				.map(({ lostUs }) => lostUs);
		expect(lossTimesAfter((log) => log.add("linkHealed", { atUs: 3 }, { link: 0, direction: "both" }))).toEqual([2, 4]);
		expect(lossTimesAfter((log) => log.add("networkHealed", { atUs: 3 }, {}))).toEqual([4]);
	});

	test("gets its direction from the link's ends, or its link from the route if it was lost at the receiver", () => {
		const losses = collectLosses((log) => {
			logDrop(log, 1);
			logDrop(log, 2, { to: firstLink.a }, firstLink.b);
			log.add("messageDropped", { atUs: 3, node: firstLink.b }, { to: firstLink.a, link: -1, reason: "nodeDown" });
		}).pruneAndList(0, []);
		expect(losses.map(({ link, direction }) => [link, direction])).toEqual([
			[0, "forward"],
			[0, "backward"],
			[0, "backward"],
		]);
	});

	test("is pruned for good once it is too old, and only the latest 64 are retained", () => {
		const losses = collectLosses((log) => {
			for (let i = 0; i < 1_000; i++) logDrop(log, i, { sequence: i });
		});
		expect(losses.pruneAndList(990, []).map(({ sequence }) => sequence)).toEqual([
			990, 991, 992, 993, 994, 995, 996, 997, 998, 999,
		]);
		expect(losses.pruneAndList(0, [])).toHaveLength(10);
		const cappedLosses = collectLosses((log) => {
			for (let i = 0; i < 1_000; i++) logDrop(log, i, { sequence: i });
		}).pruneAndList(0, []);
		expect([cappedLosses.length, cappedLosses.at(-1)?.sequence]).toEqual([64, 999]);
	});

	test("is matched with a flight only once", () => {
		const losses = collectLosses((log) => logDrop(log, 200));
		const first = losses.pruneAndList(0, [makeFlight()]);
		expect(losses.pruneAndList(0, [makeFlight({ enteredUs: 1 })])).toEqual(first);
	});
});

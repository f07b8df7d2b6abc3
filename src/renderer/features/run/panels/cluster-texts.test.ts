import { expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../../../../test/support/kernel/tiny-plan.ts";
import { withDisplayWords } from "../../../../shared/command/command-verbs.ts";
import type { LinkView, ProjectionSnapshot } from "../../../../shared/events/snapshot.ts";
import type { LinkPlan } from "../../../../shared/plan/plan.ts";
import { directionStateText, latencyText, linkRemark, ratePeriodText, summariseGroup } from "./cluster-texts.ts";
import { listLinkItems } from "./inspect/link-items.ts";

const plan = tinyPlan(
	{ nodes: { a: { services: [] }, b: { services: [] } }, physics: { floorUs: 1_000 } },
	registryOf(),
);
const link = plan.links[0] as LinkPlan;
const healthy: LinkView = { name: "a-b", forward: "up", backward: "up", dropped: 0, changes: [] };

test("a rate covers the last whole second", () => {
	expect([999_999, 1_000_000, 6_400_000].map(ratePeriodText)).toEqual([null, "0 s to 1 s", "5 s to 6 s"]);
});

test("a link shows the current values of each direction", () => {
	const view = { ...healthy, overrides: { forward: {}, backward: { floorUs: 100_000, lossRatio: 0.5 } } };
	expect([latencyText(link, healthy), latencyText(link, view)]).toEqual(["1 ms", "1 ms /\n100 ms"]);
	expect(listLinkItems(link, view, "backward")).toContainEqual({ key: "Loss", value: "50% (lab: none)" });
	expect(listLinkItems(link, view, "forward")).toContainEqual({ key: "Loss", value: "none" });
});

test("a link lists a rare property only while it is in use", () => {
	const view = { ...healthy, overrides: { forward: {}, backward: { duplicateRatio: 0.5 } } };
	const count = (side: "forward" | "backward"): number => listLinkItems(link, view, side).length;
	expect([count("forward"), count("backward")]).toEqual([5, 6]);
});

test("a link names the direction that works, and both causes of a double fault", () => {
	expect(linkRemark(plan, link, { ...healthy, forward: "clogged" })).toBe("b → a works");
	const underPartition = { forward: "cut", backward: "up" } as const;
	const view: LinkView = { ...healthy, forward: "cut", backward: "blocked", underPartition };
	expect(directionStateText(view, "forward")).toBe("cut, blocked by the partition");
	expect(directionStateText(view, "backward")).toBe("blocked by the partition");
});

test("a group's load leaves out members that are down, and a partition splits or blocks it", () => {
	const up = { status: "up", hasRates: true, utilisationRatio: 0.6 };
	const down = { status: "down", hasRates: false, utilisationRatio: 0 };
	const view = { nodes: [up, down, up, up], partition: [[0, 1], [2]] } as unknown as ProjectionSnapshot;
	expect(summariseGroup(view, [0, 1])).toEqual({ upCount: 1, loadRatio: 0.6, partition: "blocked" });
	expect(summariseGroup(view, [1])).toMatchObject({ upCount: 0, loadRatio: null });
	expect([[1, 2], [3]].map((group) => summariseGroup(view, group).partition)).toEqual(["split", "none"]);
});

test("a command is confirmed in the words of the menus", () => {
	const lines = ["set link a b floorUs 5ms", "clog a -> b", "every 1s 3 times clog a b for 10ms", 'ask a "a clog b"'];
	expect(lines.map((line) => withDisplayWords(line, plan))).toEqual([
		"set link a b latency 5ms",
		"hold a -> b",
		"every 1s 3 times hold a b for 10ms",
		'ask a "a clog b"',
	]);
});

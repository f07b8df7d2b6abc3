import { expect, test } from "vitest";
import type { LinkView, NodeView } from "../shared/events/snapshot.ts";
import { linkStateOf, loadTone, nodeStateOf, shapeForRole } from "./node-state.ts";

const up = { status: "up", factorMilli: 1_000 } as NodeView;
const noRoles = { isLeader: false, isSuspected: false };
const link: LinkView = { name: "a-b", forward: "up", backward: "up", dropped: 0, changes: [] };

test("the state with the highest priority is shown", () => {
	expect(nodeStateOf(up, noRoles)).toBe("up");
	expect(nodeStateOf(up, { ...noRoles, isLeader: true })).toBe("leader");
	expect(nodeStateOf({ ...up, factorMilli: 4_000 }, { ...noRoles, isLeader: true })).toBe("slow");
	expect(nodeStateOf({ ...up, factorMilli: 4_000 }, { isLeader: true, isSuspected: true })).toBe("suspected");
	expect(nodeStateOf({ ...up, status: "down", factorMilli: 4_000 }, { isLeader: true, isSuspected: true })).toBe(
		"down",
	);
	expect(nodeStateOf({ ...up, factorMilli: 4_000, drain: "drained" }, noRoles)).toBe("drained");
	expect(nodeStateOf({ ...up, status: "paused", drain: "draining" }, noRoles)).toBe("paused");
});

test("a one-way cut is distinguished from a full cut", () => {
	expect(linkStateOf(link)).toBe("up");
	expect(linkStateOf({ ...link, forward: "cut" })).toBe("oneWay");
	expect(linkStateOf({ ...link, forward: "cut", backward: "cut" })).toBe("cut");
	expect(linkStateOf({ ...link, backward: "clogged" })).toBe("clogged");
	expect(linkStateOf({ ...link, changes: ["lossRatio 0.1"] })).toBe("changed");
});

test("load is red above 80 percent, but not at 80 percent", () => {
	expect([0.2, 0.7, 0.8, 0.81].map(loadTone)).toEqual(["good", "warning", "warning", "bad"]);
});

test("a node's role selects its shape", () => {
	expect(["client", "balancer", "web", "storage", "whatever"].map(shapeForRole)).toEqual([
		"circle",
		"diamond",
		"square",
		"square",
		"square",
	]);
});

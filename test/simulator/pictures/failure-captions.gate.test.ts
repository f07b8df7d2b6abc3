/** Captions that say why a node is down or cannot serve. */
import { expect, test } from "vitest";
import { readCaptions } from "../../../src/drawing/run-captions.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { type Props, start } from "../../browser/window/view-run.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const stepUs = 200_000;

function listFailures(props: Props): readonly string[] {
	const { byNode, whileStopped = [] } = readCaptions(props, captionsByName);
	return [...byNode, ...whileStopped]
		.filter(([node, { tone }]) => tone === "bad" && props.plan.nodes[node]?.role !== "client")
		.map(([node, { text }]) => `${props.plan.nodes[node]?.name}: ${text}`);
}

test("a node names its program's error only while that error keeps it down", () => {
	const run = start(labPlan("misbehaving", { freePlay: true }));
	run(stepUs);
	expect(listFailures(run(stepUs, 'ask bad "throw"'))).toEqual(["bad: program error"]);
	expect(listFailures(run(stepUs, "restart bad"))).toEqual([]);
	expect(listFailures(run(stepUs, "crash bad"))).toEqual([]);
});

test.each([
	["off", ["store-5: cart-1: no quorum"]],
	["on", []],
])("the last of three replicas has no quorum, unless it is sloppy: %s", (sloppy, expected) => {
	const run = start(labPlan("leaderless", { parameters: { sloppy } }));
	run(stepUs);
	expect(listFailures(run(stepUs, "crash store-2"))).toEqual([]);
	expect(listFailures(run(stepUs, "crash store-4"))).toEqual(expected);
	expect(listFailures(run(stepUs, "restart store-4"))).toEqual([]);
});

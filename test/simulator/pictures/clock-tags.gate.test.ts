/** The tags with the nodes' times: what they say, and that they cover nothing and move nothing. */
import { describe, expect, test } from "vitest";
import { overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { required } from "../../../src/shared/errors.ts";
import { flowCanvases, layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const isTime = (text: string): boolean => /^\d\d:\d\d:\d\d\.\d/.test(text);

function draw(lab: string, commands: readonly string[], size: keyof typeof flowCanvases = "1280x720") {
	const plan = labPlan(lab, { freePlay: true });
	const { scene } = required(snapshotsOf(plan, commands, [2_250_000])[0], "a snapshot");
	const picture = paintScene(layOutRun(plan, flowCanvases[size]), scene);
	return { ...picture, scene, words: picture.texts.map(({ text }) => text) };
}

test("no time is drawn while all clocks are right", () => {
	expect(draw("split-brain", []).words.filter(isTime)).toEqual([]);
});

test("one wrong clock shows every time, and its offset instead of an alert", () => {
	const { words, scene } = draw("split-brain", ["1s clock server-2 +2s"]);
	expect(words.filter(isTime).sort()).toEqual(["12:00:02.2", "12:00:02.2", "12:00:02.2", "12:00:04.2"]);
	expect(words.filter((word) => word === "+2 s")).toHaveLength(1);
	expect(scene.nodes.flatMap(({ faults = [] }) => faults)).toEqual([]);
});

test("a drift shows before it has moved the clock, and then as an offset", () => {
	expect(draw("split-brain", ["2s drift server-2 200ppm"]).words).toContain("fast");
	expect(draw("split-brain", ["1250ms drift server-2 -50%"]).words).toEqual(
		expect.arrayContaining(["12:00:01.7", "−500 ms"]),
	);
});

test("a folded group shows the range of its clocks", () => {
	const customer = labPlan("split-brain").nodes.find(({ role }) => role === "client")?.name;
	expect(draw("split-brain", [`1s clock ${customer} +2s`]).words).toContain("12:00:02.2–04.2");
});

test.each(["17", "18", "19", "20", "22"])("the wiring of %s servers shows each one's offset", (servers) => {
	const plan = labPlan("front-door", { parameters: { servers } });
	for (const { name } of plan.nodes.filter(({ role }) => role === "web")) {
		const { scene } = required(snapshotsOf(plan, [`1ms clock ${name} +2s`], [2_000])[0], "a snapshot");
		for (const size of Object.values(flowCanvases)) {
			const { texts } = paintScene(layOutRun(plan, size, { showsWiring: true }), scene);
			expect(texts.map(({ text }) => text).join(), `${name} at ${size.width}`).toContain("+2 s");
		}
	}
});

describe.each([
	["split-brain", "server-1"],
	["leader-election", "server-2"],
	["failure-detectors", "node-3"],
	["web-shop", "shop-1"],
	["one-computer", "a1"],
])("in %s", (lab, node) => {
	test.each(["1280x720", "1024x768"] as const)("at %s the times cover no text, and move no node", (size) => {
		const { texts, symbols, words } = draw(lab, [`1s clock ${node} -1s`], size);
		expect(words.join(" ")).toContain("−1 s");
		const covered = texts
			.filter(({ text }) => isTime(text))
			.flatMap((time) => texts.filter((other) => other !== time && overlapArea(time.box, other.box) > 1));
		expect(covered).toEqual([]);
		expect(symbols).toEqual(draw(lab, [], size).symbols);
	});
});

/** What the painter makes of shelves and arrows, whichever service declares them. */
import { expect, test } from "vitest";
import { contains, inflate, type Size } from "../../../src/drawing/geometry/boxes.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { drawnArrows } from "../../../src/drawing/topology/flow-painter/arrow-routes.ts";
import { flowKey } from "../../../src/drawing/topology/flow-painter/flow-key.ts";
import { describeWork } from "../../../src/drawing/topology/flow-painter/flow-scene.ts";
import { drawnShelves, drawnTokens } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import { describeStartingScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { required } from "../../../src/shared/errors.ts";
import type { ShelfPlace, Token } from "../../../src/shared/view/shelves.ts";
import { flowCanvases, layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const plan = labPlan("ping");
const healthy = describeStartingScene(plan, "up");

function layOut(look: Partial<ShelfPlace> = {}, size: Size = flowCanvases["1280x720"]) {
	const shelves = [0, 1].map(
		(node): ShelfPlace => ({
			id: `${node}`,
			owner: "node",
			nodes: [node],
			slots: 4,
			sample: "99",
			noun: ["key", "keys"],
			...look,
		}),
	);
	return layOutRun(plan, size, { outline: { ...outlineLab(plan, new Map()), shelves } });
}

/** One text for each node, with a token for each letter. Capitals are bad. */
function sceneWith(...contents: readonly string[]): TopologyScene {
	const tokenOf = (text: string, slot: number): Token => {
		const state = text === text.toUpperCase() ? "bad" : "held";
		return { slot, text, state, legend: `${state} key`, description: `key ${text}`, event: slot };
	};
	return {
		...healthy,
		shelves: contents.map((letters, node) => ({ place: `${node}`, tokens: [...letters].map(tokenOf) })),
	};
}

function paintedWords(scene: TopologyScene, layout = layOut()): string {
	const texts = paintScene(layout, scene).texts.filter(({ text }) => !plan.nodes.some(({ name }) => name === text));
	return texts
		.sort((a, b) => a.box.left - b.box.left)
		.map(({ text }) => text)
		.join(" ");
}

test.each([
	["abcd", "a b c d"],
	["abcde", "a b c +2"],
	["abcdeFg", "a b F +4"],
	["abCdEF", "E F C +3"],
	["ABCDE", "A B C +2"],
])("a shelf with four slots shows %s as: %s", (letters, words) => {
	expect(paintedWords(sceneWith(letters))).toBe(words);
});

test("a full shelf with one slot keeps its token, or else says what it counts", () => {
	expect(paintedWords(sceneWith("ab"), layOut({ slots: 1, sample: "pepper" }))).toBe("a +1");
	expect(paintedWords(sceneWith("ab"), layOut({ slots: 1, sample: "WWWWWWWWWWWW" }))).toBe("2 keys");
});

test("a shelf without room becomes a bar with its count", () => {
	const layout = layOut({ slots: 60, sample: "pepper" }, { width: 400, height: 200 });
	expect(paintedWords(sceneWith("abcde"), layout)).toBe("5 keys");
});

test("tokens are out of reach once all their holders have stopped, but damage stays red", () => {
	const nodes = healthy.nodes.map((look, node) => (node === 0 ? { ...look, state: "down" as const } : look));
	const scene = { ...sceneWith("aB"), nodes };
	const keyOf = (look: Partial<ShelfPlace>) => flowKey(layOut(look), scene).map(({ text }) => text);
	expect(keyOf({})).toEqual(["bad key", "out of reach"]);
	expect(keyOf({ owner: "group", nodes: [0, 1] })).toEqual(["held key", "bad key"]);
});

test("a screen reader gets each shelf as text", () => {
	expect(describeWork(layOut(), sceneWith("abcde", ""))).toEqual([
		"client-1: key a; key b; key c; 2 more",
		"server-1: 0 keys",
	]);
});

test("an arrow runs from its token to the other, also after their node was dragged", () => {
	const arrow = {
		from: { place: "0", slot: 1 },
		to: { place: "1", slot: 2 },
		kind: "transfer",
		legend: "copy",
		description: "",
	} as const;
	const scene = { ...sceneWith("abc", "def"), arrows: [arrow] };
	for (const layout of [layOut(), layOut().withPinned(new Map([[1, { x: 0.7, y: 0 }]]))]) {
		const tokens = drawnTokens(layout, scene);
		const { points } = required(drawnArrows(layout, scene, drawnShelves(layout, scene))[0], "an arrow");
		const ends = [0, -1].map((end) => required(points.at(end), "an end"));
		expect(ends.map((end) => tokens.find(({ box }) => contains(inflate(box, 1), end))?.text)).toEqual(["b", "f"]);
		expect(ends.map((end) => layout.items.find(({ label }) => contains(label, end))?.name)).toEqual([
			"client-1",
			"server-1",
		]);
	}
});

test("a node says for ten seconds that it has restarted", () => {
	const tickets = labPlan("tickets", { freePlay: true });
	const layout = layOutRun(tickets, flowCanvases["1280x720"]);
	const snapshots = snapshotsOf(tickets, ["2s crash server for 1s"], [1_000_000, 2_500_000, 5_000_000, 15_000_000]);
	expect(snapshots.map(({ scene }) => paintedWords(scene, layout).includes("restarted"))).toEqual([
		false,
		false,
		true,
		false,
	]);
});

test("a flow whose rate could answer a question is drawn without it", () => {
	const flows = [{ from: 0, to: 1, count: 45, servedCount: 45, failedCount: 0, isFailing: false }];
	const hidden = { ...healthy, flows, hidesRates: true };
	expect(paintedWords({ ...healthy, flows })).toBe("45 a second");
	expect([paintedWords(hidden), describeWork(layOut(), hidden)]).toEqual(["", []]);
	expect(flowKey(layOut(), hidden)).toHaveLength(1);
});

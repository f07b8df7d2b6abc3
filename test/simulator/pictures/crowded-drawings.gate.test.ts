// Also runs under Wine.
/** Drawings of real runs that have more to show than room for it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Box } from "../../../src/drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../src/drawing/geometry/points.ts";
import { drawnShelves, placedShelves } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { outlineForLesson } from "../../../src/os/database/view/lesson.ts";
import { withOnlyStoredFiles } from "../../../src/os/shell/view/shelves.ts";
import { layOutLesson, withoutContents } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const lessonRoom = { width: 644, height: 560 };
const sceneAt = (plan: Plan, seconds: number, commands: readonly string[] = []): TopologyScene =>
	required(snapshotsOf(plan, commands, [seconds * usPerSecond])[0], "a snapshot").scene;
const textsOf = (layout: TopologyLayout, scene: TopologyScene, pattern: RegExp): readonly string[] =>
	paintScene(layout, scene).texts.flatMap(({ text }) => (pattern.test(text) ? text : []));

test.each([
	[["a.txt"], "a.txt"],
	[["a.txt", "b.txt"], "+2 more"],
])("every server still shows budget.pdf after a student saves %j", (names, second) => {
	const plan = labPlan("budget-pdf", { variant: "no-faults" });
	const scene = sceneAt(
		plan,
		6,
		names.map((name) => `3s ask laptop "save ${name} 8KB"`),
	);
	const layout = layOutLesson(plan, { width: 843, height: 260 }, { outlineForLesson: withOnlyStoredFiles });
	const shelf = ["budget.pdf", second];
	expect(
		textsOf(
			layout,
			{ ...scene, nodes: scene.nodes.map((look) => ({ ...look, caption: undefined })) },
			/\.pdf|\.txt|more/,
		),
	).toEqual([...shelf, ...shelf, ...shelf]);
});

test("a server's only file stands at its name, on whichever side the name is", () => {
	const plan = labPlan("budget-pdf", { variant: "no-faults" });
	const layout = layOutLesson(plan, { width: 843, height: 260 }, { outlineForLesson: withOnlyStoredFiles });
	const shelves = drawnShelves(layout, sceneAt(plan, 6));
	expect(shelves.map(({ room }) => room.alignment)).toContain(1);
	for (const { room, tokens } of shelves) {
		const anchorOf = ({ left, right }: Box): number => left + (right - left) * room.alignment;
		expect(Math.abs(anchorOf(required(tokens[0], "the file").box) - anchorOf(room.box))).toBeLessThan(4);
	}
});

const shop = labPlan("shopping-cart", { freePlay: true, parameters: { carts: "memory", shoppers: "9" } });

test("bars count every lost item, and each server's carts once", () => {
	const scene = sceneAt(shop, 9, ["4s crash web-1"]);
	const layout = layOutRun(shop, { width: 590, height: 380 });
	const large = layOutRun(shop, { width: 926, height: 529 });
	const lostCount = textsOf(large, scene, /\d lost$/).reduce((sum, text) => sum + Number(text.split(" ").at(-2)), 0);
	expect(lostCount).toBeGreaterThan(4);
	expect(textsOf(layout, scene, /lost item/)).toEqual([`${lostCount} lost items`]);
	expect(textsOf(layout, scene, /\d cart/)).toHaveLength(3);
});

test("a drawing gives up its tokens rather than shrink to half its size", () => {
	expect(layOutRun(shop, { width: 460, height: 225 }).size.height).toBeLessThan(225 * 1.5);
});

test("a lost write says which later write its event acknowledged", () => {
	const lost = sceneAt(labPlan("github-2018"), 11).shelves?.find(({ place }) => place === "lost-writes");
	const { tokens, unlistedCount = 0 } = required(lost, "the lost writes");
	expect(unlistedCount).toBeGreaterThan(0);
	expect(tokens[0]?.eventNote).toContain(`acknowledged entry ${Number(tokens.at(-1)?.text) + unlistedCount},`);
});

test("the keys of neighbouring shards stand apart", () => {
	const layout = layOutLesson(labPlan("shards", { parameters: { copies: "1" } }), lessonRoom, { outlineForLesson });
	const [a, b] = placedShelves(layout).map(({ box }) => box);
	expect(required(b, "shard B").left - required(a, "shard A").right).toBeGreaterThan(17);
});

test("the links that introduce a queue make no detours", () => {
	const text = readFileSync(new URL("../../../resources/lessons/queues/payments.yaml", import.meta.url), "utf8");
	const plan = labPlan("payments", {}, text);
	const layout = layOutLesson(plan, lessonRoom, { outlineForLesson: withoutContents });
	for (const link of plan.links.keys()) {
		const route = layout.routeOf(link);
		const lengthPx = route.slice(1).reduce((sum, point, index) => sum + distance(point, route[index] as Point), 0);
		expect(lengthPx / distance(route[0] as Point, route.at(-1) as Point)).toBeLessThan(1.05);
	}
});

// Also runs under Wine.
/** The lesson drawings of carts, calls, logs, replicas and queues, compared with the events of their runs. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readCaptions } from "../../../src/drawing/run-captions.ts";
import { drawnArrows } from "../../../src/drawing/topology/flow-painter/arrow-routes.ts";
import { drawnFlows } from "../../../src/drawing/topology/flow-painter/flow-scene.ts";
import { drawnShelves } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { entriesDropped, writeAcknowledged } from "../../../src/os/database/fact-names.ts";
import * as database from "../../../src/os/database/view/lesson.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { workerStepped } from "../../../src/os/queue/fact-names.ts";
import * as queue from "../../../src/os/queue/view/lesson.ts";
import { versionsStored } from "../../../src/os/quorum-store/fact-names.ts";
import { captionCart } from "../../../src/os/quorum-store/view/lesson-captions.ts";
import { outlineForLesson as outlineCart } from "../../../src/os/quorum-store/view/outline.ts";
import { layOutLesson } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { describeLessonScene, type LessonSceneSource } from "../../../src/renderer/views/drawing/lesson-scene.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { noNodeRoles } from "../../../src/shared/projection/node-roles.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { Shelf } from "../../../src/shared/view/shelves.ts";
import type { Captions } from "../../../src/shared/view/view.ts";
import { type Props, start } from "../../browser/window/view-run.ts";
import { paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

/** The drawing's room in a window of 1024x768. */
const room = { width: 615, height: 500 };

function lessonPlan(lesson: string, lab: string, parameters: { readonly [name: string]: string } = {}): Plan {
	const text = readFileSync(new URL(`../../../resources/lessons/${lesson}/${lab}.yaml`, import.meta.url), "utf8");
	return labPlan(lab, { parameters }, text);
}

function record(plan: Plan) {
	const events = new EventList(plan);
	return { events, run: start(plan, [events]) };
}

function sceneOf(props: Props, options: Partial<LessonSceneSource> = {}): TopologyScene {
	return describeLessonScene({
		plan: props.plan,
		shown: { view: props.cluster, flights: [], flightsOmitted: 0, clocks: [], checks: [] },
		nodeRoles: noNodeRoles,
		selection: null,
		selectedToken: undefined,
		highlight: [],
		labCaptions: readCaptions(props, captionsByName),
		...options,
	});
}

const nodeOf = (plan: Plan, name: string): number => required(planIndexOf(plan).nodesMatching(name)[0], name);
const captionOf = ({ byNode }: Captions, plan: Plan, name: string): string | undefined =>
	byNode.get(nodeOf(plan, name))?.text;
const shelfOf = ({ shelves }: Captions, place: string): Shelf =>
	required(
		shelves?.find((shelf) => shelf.place === place),
		place,
	);

test.each([
	["fail requests stock 100%", "returns errors"],
	["fill disk stock", "disk full"],
	["slow disk stock 10x", "slow disk"],
])("“%s” is written on its node, even without traffic", (line, label) => {
	const plan = lessonPlan("service-calls", "three-layers");
	const scene = sceneOf(start(plan)(3 * usPerSecond, line));
	expect(scene.nodes.filter(({ faults }) => faults !== undefined).map(({ name }) => name)).toEqual(["stock"]);
	expect(paintScene(layOutLesson(plan, room), scene).texts.map(({ text }) => text)).toContain(label);
});

test("an open breaker is drawn as a switch in place of the flow, until the calls succeed again", () => {
	const plan = lessonPlan("service-calls", "product-page", { pool: "4", breaker: "on" });
	const layout = layOutLesson(plan, room);
	const timesUs = [2, 8, 11].map((seconds) => seconds * usPerSecond);
	const drawn = snapshotsOf(plan, ["3020ms slow reviews 100x", "8020ms slow reviews 1x"], timesUs).map(({ scene }) => [
		...drawnFlows(layout, scene).map(({ lane }) => `flow to ${lane.to.name}`),
		...drawnArrows(layout, scene, []).map(({ kind }) => kind),
	]);
	const healthy = ["flow to shop", "flow to reviews"];
	expect(drawn).toEqual([healthy, ["flow to shop", "open"], healthy]);
});

test("a highlighted cart is marked both where it was lost and where it began again", () => {
	const run = start(labPlan("shopping-cart", { parameters: { carts: "memory", shoppers: "9" } }));
	run(5 * usPerSecond);
	const props = run(4 * usPerSecond, "crash web-2");
	const tokensOf = ({ shelves = [] }: TopologyScene) => shelves.flatMap(({ tokens }) => tokens);
	const cart = required(tokensOf(sceneOf(props)).find(({ state }) => state === "bad")?.key, "an incomplete cart");
	const marked = tokensOf(sceneOf(props, { highlight: [cart] })).filter(({ isMarked }) => isMarked);
	expect(marked.map(({ state }) => state).sort()).toEqual(["bad", "missing"]);
	for (const { text } of marked) expect(text).toContain(`cart ${cart.replace("shoppers-", "")}:`);
});

describe("the logs of a database", () => {
	const planWith = (acknowledge: string): Plan =>
		labPlan("primary-replicas", { parameters: { acknowledge, latency: "200ms" } });

	test("show Ann's latest write on the primary, before the replicas have it", () => {
		const plan = planWith("primary");
		const { events, run } = record(plan);
		const captions = database.readForLesson(run(3_050_000));
		const writes = events.facts(writeAcknowledged, "ann");
		const holders = ["db-1", "db-2", "db-3"].map((name) =>
			shelfOf(captions, `db-log:${nodeOf(plan, name)}`).tokens.filter(({ text }) => text === `#${writes.length}`),
		);
		const entry = expect.stringContaining(`entry ${writes.at(-1)?.body.index} of`);
		expect(holders).toMatchObject([[{ state: "new", description: entry }], [], []]);
		expect(captionOf(captions, plan, "ann")).toContain(`#${writes.length}`);
		expect([...captions.byNode].filter(([, { text }]) => text.includes("in sync"))).toEqual([
			[nodeOf(plan, "monitor"), expect.anything()],
		]);
	});

	test("count a write as lost only once the old primary has dropped it", () => {
		const { events, run } = record(planWith("primary"));
		const noteOf = (props: Props) => shelfOf(database.readForLesson(props), "lost-writes").note?.texts.at(-1);
		run(3_050_000);
		expect(noteOf(run(6 * usPerSecond, "partition {db-1 shop} {*}"))).toBe("none yet");
		expect(events.facts(entriesDropped)).toEqual([]);
		const note = noteOf(run(3 * usPerSecond, "heal partition"));
		expect(note).toBe(`${events.facts(entriesDropped, "db-1")[0]?.body.count} lost`);
	});

	test.each(["in-sync", "primary"])("name the replicas that are in sync under the monitor, with %s", (acknowledge) => {
		const plan = planWith(acknowledge);
		const run = start(plan);
		const listAfter = (...lines: readonly string[]) =>
			captionOf(database.readForLesson(run(3 * usPerSecond, ...lines)), plan, "monitor")?.match(/db-\d/g);
		expect([listAfter(), listAfter("crash db-3")]).toEqual([["db-2", "db-3"], ["db-2"]]);
	});
});

test("the boxes of a cart's replica and its count of earlier items add up to the items that it stores", () => {
	const plan = labPlan("leaderless", { variant: "one-cart", parameters: { read: "1", write: "1" } });
	const layout = layOutLesson(plan, room, { hide: ["store-1", "store-3"], outlineForLesson: outlineCart });
	const { events, run } = record(plan);
	for (const lines of [[], ["partition {bob store-5} {*}"], ["heal partition"]]) {
		const props = run(5 * usPerSecond, ...lines);
		const shelves = drawnShelves(layout, sceneOf(props, { captions: captionCart(props) }));
		expect(shelves).toHaveLength(3);
		for (const { room: shelfRoom, tokens, omittedCount } of shelves) {
			const name = plan.nodes[shelfRoom.place.nodes[0] ?? -1]?.name;
			const { versions } = required(events.facts(versionsStored, name).at(-1), "a stored cart").body;
			const heldCount = tokens.filter(({ state }) => state === "held").length;
			expect(heldCount + omittedCount, name).toBe(new Set(versions.flatMap(({ items }) => items)).size);
		}
	}
});

test("the shop's queue shows each order, and calls its effect a payment", () => {
	const plan = { ...lessonPlan("queues", "payments"), labId: "a-teachers-copy" };
	const layout = layOutLesson(plan, room, { outlineForLesson: queue.outlineForLesson });
	const { events, run } = record(plan);
	const textsOf = (props: Props): readonly string[] =>
		paintScene(layout, sceneOf(props, { captions: queue.readForLesson(props) })).texts.map(({ text }) => text);
	const busy = run(1_900_000);
	expect(textsOf(busy)).toEqual(expect.arrayContaining(["#6", "#1 paid", "4 waiting", "Payments"]));
	expect(captionOf(queue.readForLesson(busy), plan, "worker-1")).toBe("not acknowledged");
	const texts = textsOf(run(7 * usPerSecond, "crash worker-1"));
	const repeat = events.facts(workerStepped).find(({ body }) => body.times === 2);
	expect(texts.filter((text) => text.includes("×"))).toEqual([`#${repeat?.body.number} ×2`]);
	expect(texts).toContain(`down, had #${repeat?.body.number}`);
});

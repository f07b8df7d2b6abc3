/** Every walkthrough of the built-in lessons, over several seeds: against the event log, and as it is drawn. */

import { expect, test } from "vitest";
import { type Box, boxAround, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { placedShelves } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import { layOutWalkthrough } from "../../../src/drawing/topology/story/walkthrough-layout.ts";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { captionsOfView } from "../../../src/os/profiles.ts";
import {
	describeMoment,
	listMessageEnds,
	uninvolvedNames,
} from "../../../src/renderer/features/lessons/walkthrough/scene.ts";
import { layOutLesson, withoutContents } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { assert } from "../../../src/shared/errors.ts";
import { defaultLessonSeed } from "../../../src/teaching/lesson/progress/simulation.ts";
import { resolveWalkthrough } from "../../../src/teaching/lesson/walkthrough/resolve.ts";
import { firstSeeds } from "../../support/depth.ts";
import { pathLessonIds } from "../../support/teaching/lesson-ids.ts";
import { expectTrueWalkthrough, type WalkedRun } from "./walkthrough-oracle.ts";

/** The drawing's size in windows of 1024x768 and 1280x720. */
const stageSizes = [
	{ width: 615, height: 590 },
	{ width: 843, height: 540 },
];
/** The part of a label that may cover a node or another label. */
const coveredRatioMax = 0.1;

const lessons = pathLessonIds()
	.map((id) => readLesson(id))
	.filter(({ lesson }) => lesson.steps.some(({ blocks }) => blocks.some(({ kind }) => kind === "walkthrough")));

/** Over the cluster. A service's own drawing is laid out by the browser. */
function listCoveredLabels({ block, plan, found: { moments } }: WalkedRun): readonly string[] {
	const hide = block.drawsOnlyInvolved ? uninvolvedNames(plan, moments) : block.hide;
	const messages = listMessageEnds(moments);
	const outlineForLesson = block.view === "topology" ? withoutContents : captionsOfView(block.view)?.outlineForLesson;
	return stageSizes.flatMap((size) => {
		const layout = layOutLesson(plan, size, { hide, messages, outlineForLesson });
		const { vertices } = layout;
		const nodes = new Map(
			[...vertices.entries()].flatMap(([node, vertex]): readonly [number, Box][] =>
				vertex ? [[node, boxAround(vertex, { width: vertex.radius * 2.3, height: vertex.radius * 2.3 })]] : [],
			),
		);
		const obstacles = [
			...vertices.flatMap((vertex) => vertex?.label ?? []),
			...placedShelves(layout).map(({ box }) => box),
		];
		const nodeBoxes = [...nodes.values(), ...obstacles];
		return moments.flatMap((_, index) => {
			const scene = describeMoment(moments, index);
			const { arrows, labels } = layOutWalkthrough(
				{ size: layout.size, nodes, obstacles, walls: [], fontPx: 15 },
				scene,
			);
			expect(arrows, `${block.title}: every message has an arrow`).toHaveLength(scene.arrows.length);
			return labels
				.filter(({ box }) => {
					const others = [...nodeBoxes, ...labels.map((label) => label.box).filter((other) => other !== box)];
					return others.some((other) => overlapArea(box, other) > coveredRatioMax * overlapArea(box, box));
				})
				.map(({ owner }) => `${block.title}, sentence ${index + 1}, width ${size.width}: ${owner.label}`);
		});
	});
}

test("the lessons about an exchange of messages have a walkthrough", () => {
	expect(lessons.map(({ lesson }) => lesson.id)).toEqual(
		expect.arrayContaining([
			"which-event-came-first",
			"slowest-answer",
			"quorum",
			"film-goes-on",
			"gossip",
			"causal-order",
			"snapshot",
			"mutual-exclusion",
			"elections",
			"raft",
			"commit",
		]),
	);
});

test.each(lessons)("the walkthroughs of $lesson.id show real events of every seed's run", (parsed) => {
	const planOf = createPlanCache();
	for (const seed of [defaultLessonSeed, ...firstSeeds(2, 12)]) {
		const findings = walkLesson(engineContext, parsed, {
			seed,
			planOf,
			onStep({ blocks }, simulate) {
				for (const progress of blocks) {
					const { block, walked: point } = progress;
					if (block.kind !== "walkthrough" || point === null) continue;
					const found = simulate(resolveWalkthrough(progress));
					assert(typeof found !== "string", `seed ${seed}: ${found}`);
					const walked = { block, point, found, plan: planOf(point.setup) };
					expectTrueWalkthrough(walked);
					expect(found.sentences.filter((sentence) => /\$[a-z]|(?<!\\)\{|…/.test(sentence))).toEqual([]);
					if (seed === defaultLessonSeed) expect(listCoveredLabels(walked)).toEqual([]);
				}
			},
		});
		expect(findings, `seed ${seed}`).toEqual([]);
	}
});

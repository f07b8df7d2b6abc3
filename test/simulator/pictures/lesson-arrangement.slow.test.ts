/** A lesson's drawing keeps its arrangement while the controls of a task take some of its height. */
import { expect, test } from "vitest";
import type { Size } from "../../../src/drawing/geometry/boxes.ts";
import { layOutLesson } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { layOutSteadily, roomInTask } from "../../../src/renderer/views/drawing/steady-layout.ts";
import { sample } from "../../support/depth.ts";
import { findTurnedPairs } from "../../support/drawing/arrangement.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";

/** Above a terminal at 1280x720, and below a summary at 1024x768. */
const rooms = [
	{ width: 843, height: 340 },
	{ width: 644, height: 460 },
];
const labs = sample(labIds, ["budget-pdf", "front-door", "leader-election", "tickets"]);

function listRearranged(choose: typeof layOutSteadily): readonly string[] {
	return labs.flatMap((lab) => {
		const plan = labPlan(lab);
		return rooms.flatMap((first) => {
			const placesIn = (room: Size) => {
				const { items } = choose((size) => layOutLesson(plan, size), { room, reference: roomInTask(first) });
				return new Map(items.filter(({ kind }) => kind !== "switch").map((item) => [item.name, item]));
			};
			const turned = findTurnedPairs(placesIn(first), placesIn({ ...first, height: first.height - 100 }));
			return turned.map((pair) => `${lab}, width ${first.width}: ${pair}`);
		});
	});
}

test("the layout alone rearranges some labs when a task begins", () => {
	expect(listRearranged((layOut, { room }) => layOut(room))).not.toEqual([]);
});

test("a lesson rearranges none", () => {
	expect(listRearranged(layOutSteadily)).toEqual([]);
});

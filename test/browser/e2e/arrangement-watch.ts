/** Notices when a lesson's drawing is rearranged as a task begins or ends. */
import type { Page } from "playwright-core";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { findTurnedPairs } from "../../support/drawing/arrangement.ts";

interface Stage {
	/** The kinds of its figures. */
	readonly figures: string;
	/** A task can start another lab with as many nodes. */
	readonly linkCount: number;
	readonly isTask: boolean;
	readonly nodes: readonly [string, Point][];
}

const readStage = `({
	figures: [...document.querySelectorAll(".stage-view, .lesson-stage figure")].map(({ className }) => className).join(),
	linkCount: document.querySelectorAll(".lesson-drawing path[aria-label]").length,
	isTask: document.querySelector(".lesson-acts") !== null,
	nodes: [...document.querySelectorAll(".lesson-drawing rect[data-nodes]")].map((anchor) => {
		const { x, y, width, height } = anchor.getBoundingClientRect();
		return [anchor.dataset.nodes, { x: x + width / 2, y: y + height / 2 }];
	}),
})`;

/** @returns a function to call in each state of the lesson, which lists the problems since its last call */
export function watchArrangement(page: Page): () => Promise<readonly string[]> {
	let latest: Stage | undefined;
	return async () => {
		const before = latest;
		latest = await page.evaluate<Stage>(readStage);
		if (before?.figures !== latest.figures || before.linkCount !== latest.linkCount) return [];
		if (!before.isTask && !latest.isTask) return [];
		return findTurnedPairs(new Map(before.nodes), new Map(latest.nodes)).map((pair) => `nodes ${pair} were rearranged`);
	};
}

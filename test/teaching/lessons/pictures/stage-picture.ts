/** Renders a lesson's stage without a browser, and tells what a student can see on it. */
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import type { AppController } from "../../../../src/renderer/app/app-controller.ts";
import { LessonContext } from "../../../../src/renderer/features/lessons/context.ts";
import { InvitingStage } from "../../../../src/renderer/features/lessons/invitation/InvitingStage.tsx";
import type { LessonController } from "../../../../src/renderer/features/lessons/state/lesson-controller.ts";
import type { LessonRun } from "../../../../src/renderer/features/lessons/state/lesson-run.ts";
import { AppContext } from "../../../../src/renderer/parts/context.ts";
import type { StateSnapshot } from "../../../../src/renderer/state/contract-types.ts";
import { Store, until } from "../../../../src/renderer/state/store.ts";
import { required } from "../../../../src/shared/errors.ts";
import type { NodeView } from "../../../../src/shared/events/snapshot.ts";
import { renderLoaded, renderNow } from "./loading-hooks.ts";

const app = { store: new Store({ lacks: [] }) } as unknown as AppController;

const renderMarkup = (lesson: LessonController): string =>
	renderToStaticMarkup(
		createElement(
			AppContext,
			{ value: app },
			createElement(LessonContext, { value: lesson }, createElement(InvitingStage)),
		),
	);

/** Without the headings and the request for a click, which are no picture, and without hidden texts and tooltips. */
function visiblePart(markup: string): string {
	return markup
		.replaceAll(/<header class="stage-head">.*?<\/header>/gs, "")
		.replace(/<p class="lesson-invitation.*?<\/p>/s, "")
		.replaceAll(/<(\w+) class="hidden-visually".*?<\/\1>/gs, "")
		.replaceAll(/ (aria-[a-z]+|title)="[^"]*"/g, "");
}

export const displayedRuns = ({ state }: LessonController): readonly LessonRun[] =>
	[state.run, state.compared].filter((run) => run !== null);

/** Resolves when the run shows the time that the lesson has asked for. */
export function waitUntilShown({ controller, point }: LessonRun): Promise<void> {
	return until([controller.store], () => {
		const { shown, cursorUs } = controller.state;
		return shown !== null && Math.abs(shown.view.virtualUs - (cursorUs ?? point.atUs)) <= 1;
	});
}

export async function renderStage(lesson: LessonController): Promise<string> {
	await Promise.all(displayedRuns(lesson).map(waitUntilShown));
	return renderLoaded(() => renderMarkup(lesson));
}

/** Whether the picture has the node's name. One of many small nodes has room only for its number. */
export function drawsNode(markup: string, name: string): boolean {
	const texts = [...visiblePart(markup).matchAll(/>([^<]+)</g)].map(([, text = ""]) => text);
	if (texts.some((text) => text.split(/[^\w-]+/).includes(name))) return true;
	return markup.includes(` aria-label="${name},`) && texts.includes(/\d+$/.exec(name)?.[0] ?? name);
}

/** The step would ask for a click, but its drawing has no such target. */
export const lacksClickTarget = (markup: string): boolean =>
	markup.includes("lesson-invitation") && !markup.includes("is-invited");

function withHealthyNode(snapshot: StateSnapshot, node: number): StateSnapshot {
	const { view, clocks } = snapshot;
	const { faults: _faults, hardware: _hardware, downSinceUs: _since, ...rest } = view.nodes[node] as NodeView;
	return {
		...snapshot,
		view: { ...view, nodes: view.nodes.with(node, { ...rest, status: "up", factorMilli: 1_000 }) },
		clocks: clocks.map((clock, index) => (index === node ? { wallUs: view.virtualUs, skewUs: 0 } : clock)),
	};
}

/** Those of the nodes whose fault cannot be seen: the stage would look the same if that one node were healthy. */
export async function findUnmarked(
	lesson: LessonController,
	{ controller }: LessonRun,
	nodes: readonly number[],
): Promise<readonly number[]> {
	// The run's own marks are refreshed only now and then.
	const request = { runId: controller.id, fromUs: 0, toUs: controller.state.run.untilUs, buckets: 1, nodes: [0] };
	const { faults: marks } = await controller.client.call("log.density", request);
	await renderStage(lesson);
	const shown = required(controller.state.shown ?? undefined, "the displayed state");
	const renderWith = (snapshot: StateSnapshot, shownMarks: typeof marks): string => {
		controller.store.set({ shown: snapshot, listed: snapshot, marks: shownMarks });
		return visiblePart(renderNow(() => renderMarkup(lesson)));
	};
	const healthyPictures = nodes.map((node) =>
		renderWith(
			withHealthyNode(shown, node),
			marks.filter((mark) => mark.node !== node),
		),
	);
	const picture = renderWith(shown, marks);
	return nodes.filter((_, index) => healthyPictures[index] === picture);
}

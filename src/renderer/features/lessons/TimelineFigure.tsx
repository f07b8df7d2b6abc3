/** The timeline below a lesson's drawing. In a walkthrough, it grows with the sentences. */
import { type ReactElement, useMemo } from "react";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { strings } from "../../strings.ts";
import { SpaceTimeDiagram, timelineQuery } from "../../views/drawing/SpaceTimeDiagram.tsx";
import { useLogQuery } from "../../views/drawing/use-log-query.ts";
import { lessonPartsByName } from "../../views/registry.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { type Walk, walkTimeUs } from "./state/walk.ts";
import { selectLatest, selectWalked } from "./timeline-contents.ts";
import "./timeline-figure.css";

const labels = strings.lesson.timeline;

interface TimelineFigureProps extends Pick<BlockOf<"show">, "view" | "hide"> {
	readonly run: RunController;
	readonly walk?: Walk;
}

export function TimelineFigure({ run, view, hide, walk }: TimelineFigureProps): ReactElement {
	const fromUs = walk?.startUs ?? 0;
	const endUs = walk?.moments.at(-1)?.atUs;
	const query = useMemo(
		() => timelineQuery(lessonPartsByName.get(view)?.listTimelineNotes ?? (() => []), { fromUs, endUs }),
		[view, fromUs, endUs],
	);
	const { arrows = [], notes = [], shownUs = 0 } = useLogQuery(run, query) ?? {};
	const { plan } = run;
	const hidden = new Set(hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern)));
	const nodes = [...plan.nodes.keys()].filter((node) => !hidden.has(node));
	const visible = {
		arrows: arrows.filter(({ from, to }) => !hidden.has(from) && !hidden.has(to)),
		notes: notes.filter(({ node }) => !hidden.has(node)),
	};
	const timeline =
		walk === undefined
			? { plan, nodes, shownUs, ...selectLatest(visible, plan.names) }
			: { plan, nodes, shownUs: walk.index < 0 ? -1 : walkTimeUs(walk), ...selectWalked(visible, walk) };
	const hasCut = timeline.notes.some(({ isOnCut, atUs }) => isOnCut && atUs <= timeline.shownUs);
	return (
		<figure className="stage-timeline">
			<SpaceTimeDiagram timeline={timeline} />
			<figcaption className="lesson-legend">
				{labels.key} {hasCut && labels.cut}
			</figcaption>
		</figure>
	);
}

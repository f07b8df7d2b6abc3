/** Lesson drawing of a store: the cluster with the value at each replica, above the history of its clients. */

import { type ReactElement, useRef } from "react";
import { historyCallText, layOutHistory, paintHistory } from "../../../drawing/call-history.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { versionsStored } from "../../../os/quorum-store/fact-names.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { captionEach, plain } from "../../../shared/view/captions.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { useStore } from "../../state/store.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import { withOnlyNodes } from "../drawing/lesson-layout.ts";
import { useDrawingSize } from "../drawing/use-drawing-size.ts";
import { useFactHistory } from "../drawing/use-fact-history.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { readHistory } from "./drawing-model.ts";
import { historyStrings as labels } from "./lesson-strings.ts";
import "./history-drawing.css";

const replicaFacts = [versionsStored];
/** The bars are the subject here, not the background of a conflict. */
const palette = { ...pagePalette, faint: pagePalette.ink, soft: pagePalette.ink };

/** The links between peers are straight, which suits nodes that the lab has placed itself. */
function outlineForHistory(outline: LabOutline, { nodes }: Plan): LabOutline {
	const placed = nodes.flatMap(({ position }, node) => (position === undefined ? [] : [node]));
	return { ...withOnlyNodes(outline), peers: [...outline.peers, placed] };
}

export function HistoryDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, replicaFacts);
	const facts = useFactHistory(props.run)?.facts ?? [];
	const conflict = useStore(props.run.store, ({ shown }) => shown?.checks.find((check) => check.history)?.history);
	const history = readHistory({ ...viewProps, facts }, props.showsVerdicts ? conflict : undefined);
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const layout = size && layOutHistory(history, size.width);
	const byNode = captionEach(selectFacts(viewProps, versionsStored), ({ value: { key, versions } }) =>
		plain(labels.holds(key, versions.flatMap(({ value }) => value ?? []).join(", "))),
	);
	const label = `${labels.title}: ${history.calls.map((call) => historyCallText(call)).join(". ")}`;
	return (
		<div className="history-drawing">
			<div>
				<ClusterDrawing
					{...props}
					legendList={null}
					captions={{ byNode, arrows: [] }}
					outlineForLesson={outlineForHistory}
					hidesLoad
				/>
			</div>
			<div ref={containerRef} data-solid>
				{layout && (
					<svg viewBox={`0 0 ${layout.widthPx} ${layout.heightPx}`} role="img" aria-label={label}>
						<Painted paint={(surface) => paintHistory(surface, layout, palette)} />
					</svg>
				)}
			</div>
		</div>
	);
}

/** Lesson drawing of a wait-for graph: an arrow from each waiting node to the lock holder, and the progress. */
import type { ReactElement } from "react";
import {
	deadlockFacts,
	hasLastingCycle,
	readDeadlockMembers,
	readDetectedCycles,
} from "../../../os/deadlock/view/model.ts";
import { drawLocks } from "../../../os/deadlock/view/shelves.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import { lessonDeadlockStrings as labels } from "./lesson-strings.ts";

/** A cycle is marked only after this time, so that students can first look for it and predict what it does. */
const markedAfterUs = 2_000_000;

export function DeadlockDrawing(props: DrawingProps): ReactElement {
	const { run } = props;
	const viewProps = useViewProps(run, deadlockFacts);
	const graph = readDeadlockMembers(viewProps);
	const marksCycles = hasLastingCycle(graph, viewProps.atUs - markedAfterUs);
	const members = marksCycles ? graph : graph.map((member) => ({ ...member, isInCycle: false }));
	// Transfers are the only spans of this service, and none ends with an error.
	const finishedCount = useRunTotal(run, "count spanFinished");
	const gaveUpCount = readDetectedCycles(viewProps).count;
	const summary = (
		<>
			<Badge tone={finishedCount > 0 ? "good" : "quiet"} icon="check" text={labels.finished(finishedCount)} />
			{gaveUpCount > 0 && <Badge tone="warning" icon="ban" text={labels.gaveUp(gaveUpCount)} />}
		</>
	);
	const captions = { byNode: new Map(), ...drawLocks(members) };
	return (
		<SummarisedCluster {...props} captions={captions} hidesLoad>
			{summary}
		</SummarisedCluster>
	);
}

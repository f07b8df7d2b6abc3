/** The cluster with each message of its queues. Rates say nothing about a few messages, so it has no flows. */
import type { ReactElement } from "react";
import { outlineForLesson, readForLesson } from "../../../os/queue/view/lesson.ts";
import { queueFacts } from "../../../os/queue/view/model.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";

export function QueuesDrawing(props: DrawingProps): ReactElement {
	const captions = readForLesson(useViewProps(props.run, queueFacts));
	return <SummarisedCluster {...props} captions={captions} outlineForLesson={outlineForLesson} hidesLoad />;
}

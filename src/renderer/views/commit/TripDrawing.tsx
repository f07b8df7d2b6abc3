/** Lesson drawing of atomic commit. It has no flows, which would cover the single votes and the participants' waits. */
import type { ReactElement } from "react";
import { readForLesson } from "../../../os/commit/view/lesson-captions.ts";
import { commitFacts } from "../../../os/commit/view/model.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";

export function TripDrawing(props: DrawingProps): ReactElement {
	const captions = readForLesson(useViewProps(props.run, commitFacts));
	return (
		<SummarisedCluster {...props} captions={captions} hidesLoad>
			{null}
		</SummarisedCluster>
	);
}

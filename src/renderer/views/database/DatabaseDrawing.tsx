/** The cluster with its logs or keys. Logs have no flows, which would call a replica that redirects a read "failing". */
import type { ReactElement } from "react";
import { lessonFacts, outlineForLesson, readForLesson } from "../../../os/database/view/lesson.ts";
import { hasSeveralShards } from "../../../os/database/view/shard-model.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";

export function DatabaseDrawing(props: DrawingProps): ReactElement {
	const captions = readForLesson(useViewProps(props.run, lessonFacts));
	const hidesLoad = !hasSeveralShards(props.run.plan);
	return (
		<SummarisedCluster {...props} captions={captions} outlineForLesson={outlineForLesson} hidesLoad={hidesLoad}>
			{null}
		</SummarisedCluster>
	);
}

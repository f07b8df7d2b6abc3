/** The cluster with its logs or keys. Logs have no flows, which would call a replica that redirects a read "failing". */
import type { ReactElement } from "react";
import { lessonFacts, outlineForLesson, readForLesson } from "../../../os/database/view/lesson.ts";
import { hasSeveralShards } from "../../../os/database/view/shard-model.ts";
import { useStore } from "../../state/store.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";

export function DatabaseDrawing(props: DrawingProps): ReactElement {
	const captions = readForLesson(useViewProps(props.run, lessonFacts));
	const hidesLoad = !hasSeveralShards(props.run.plan);
	// The wall and the logs that differ already fill the picture and its key.
	const isSplit = useStore(props.run.store, ({ shown }) => Boolean(shown?.view.partition));
	return (
		<SummarisedCluster
			{...props}
			captions={captions}
			outlineForLesson={outlineForLesson}
			hidesLoad={hidesLoad}
			hidesMessages={hidesLoad && isSplit}
		>
			{null}
		</SummarisedCluster>
	);
}

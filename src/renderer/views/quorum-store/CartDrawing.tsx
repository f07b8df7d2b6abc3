/** Lesson drawing of the quorum store: the quorum sizes, the replicas of one cart, and its shoppers. */

import type { ReactElement } from "react";
import { captionCart, cartFacts } from "../../../os/quorum-store/view/lesson-captions.ts";
import { lessonLeaderlessStrings as labels } from "../../../os/quorum-store/view/lesson-strings.ts";
import { readQuorums } from "../../../os/quorum-store/view/model.ts";
import { outlineForLesson } from "../../../os/quorum-store/view/outline.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";

export function CartDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, cartFacts);
	const { read, write } = readQuorums(viewProps.plan);
	return (
		<SummarisedCluster {...props} captions={captionCart(viewProps)} outlineForLesson={outlineForLesson} hidesLoad>
			{labels.quorums(read, write)}
		</SummarisedCluster>
	);
}

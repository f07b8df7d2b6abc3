/** Lesson drawing of mutual exclusion: the state of the printer, and whose consent each node still needs. */

import type { ReactElement } from "react";
import { captionContenders, captionPrinter } from "../../../os/mutual-exclusion/view/lesson-captions.ts";
import { mutexFacts, readContenders } from "../../../os/mutual-exclusion/view/model.ts";
import { drawPermissions } from "../../../os/mutual-exclusion/view/shelves.ts";
import { withoutLabShelves } from "../../../shared/view/node-shelves.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";

const printerBadges = {
	plain: { tone: "quiet", icon: "empty" },
	good: { tone: "good", icon: "lock" },
	bad: { tone: "bad", icon: "warning" },
} as const;

export function PrinterDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, mutexFacts);
	const contenders = readContenders(viewProps);
	const { text, tone } = captionPrinter(contenders, viewProps.atUs);
	const captions = { ...captionContenders(contenders), ...drawPermissions(viewProps, contenders) };
	return (
		<SummarisedCluster {...props} captions={captions} outlineForLesson={withoutLabShelves} hidesLoad>
			<Badge {...printerBadges[tone]} text={text} />
		</SummarisedCluster>
	);
}

/** The cluster, below the counts of its caches. Without a look-aside cache, the view's name means those of a CDN. */
import type { ReactElement } from "react";
import { cacheFacts, readCaches } from "../../../os/cache/view/model.ts";
import { listShelvedItems } from "../../../os/cache/view/shelves.ts";
import { cacheStrings as labels } from "../../../os/cache/view/strings.ts";
import type { ClusterDrawingProps } from "../drawing/ClusterDrawing.tsx";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import { EdgeCacheDrawing } from "../web/WebDrawings.tsx";

/** With few items the subject is their versions, so loads, roles and timeouts are left out. */
const onlyVersions: Partial<ClusterDrawingProps> = {
	captions: { byNode: new Map(), leaders: new Set() },
	outlineForLesson: (outline) => ({ ...outline, places: [] }),
	hidesVisitors: true,
};

export function CacheDrawing(props: DrawingProps): ReactElement {
	const caches = readCaches(useViewProps(props.run, cacheFacts));
	if (caches.length === 0) return <EdgeCacheDrawing {...props} />;
	const total = (field: "hits" | "misses" | "refused"): number =>
		caches.reduce((sum, { contents }) => sum + (contents?.[field] ?? 0), 0);
	return (
		<SummarisedCluster {...props} {...(listShelvedItems(props.run.plan).length > 0 && onlyVersions)}>
			<b>{labels.lookups({ hits: total("hits"), misses: total("misses") })}</b>
			{total("refused") > 0 && <Badge tone="warning" icon="ban" text={labels.refusedCount(total("refused"))} />}
		</SummarisedCluster>
	);
}

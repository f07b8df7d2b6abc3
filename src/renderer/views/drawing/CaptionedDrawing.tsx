/** The shared drawing for a service's view: as on the run screen, unless the service has other words for lessons. */
import { type ReactElement, useMemo } from "react";
import type { CaptionSource } from "../../../shared/view/view.ts";
import type { DrawingProps } from "../service-view.ts";
import { ClusterDrawing } from "./ClusterDrawing.tsx";
import { useViewProps } from "./use-view-props.ts";

const noFactNames: readonly string[] = [];

export function CaptionedDrawing({
	source,
	...props
}: DrawingProps & { readonly source: CaptionSource }): ReactElement {
	const { run, showsVerdicts } = props;
	const viewProps = useViewProps(run, source.readForLesson ? source.factNames : noFactNames);
	const captions = useMemo(
		() => source.readForLesson?.({ ...viewProps, showsVerdicts }),
		[source, viewProps, showsVerdicts],
	);
	return <ClusterDrawing {...props} captions={captions} outlineForLesson={source.outlineForLesson} />;
}

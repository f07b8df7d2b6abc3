/** The shared drawing for a service's view: as on the run screen, unless the service has other words for lessons. */
import { type ReactElement, useMemo } from "react";
import type { CaptionSource } from "../../../shared/view/view.ts";
import type { DrawingProps } from "../service-view.ts";
import { ClusterDrawing } from "./ClusterDrawing.tsx";
import { useCaptionProps } from "./use-caption-props.ts";

export function CaptionedDrawing({
	source,
	...props
}: DrawingProps & { readonly source: CaptionSource }): ReactElement {
	const { run, showsVerdicts } = props;
	const captionProps = useCaptionProps(run, source);
	const captions = useMemo(
		() => source.readForLesson?.({ ...captionProps, showsVerdicts }),
		[source, captionProps, showsVerdicts],
	);
	return <ClusterDrawing {...props} captions={captions} outlineForLesson={source.outlineForLesson} />;
}

/** The cluster drawing with a caption for each node at the displayed time. */
import { type ReactElement, useMemo } from "react";
import type { CaptionProps, CaptionSource } from "../../../shared/view/view.ts";
import { shownUs } from "../../features/explore/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import type { DrawingProps } from "../service-view.ts";
import { ClusterDrawing } from "./ClusterDrawing.tsx";
import { useRunFacts } from "./use-run-facts.ts";

/** Update step for captions that show a duration. */
const timeStepUs = 100_000;

function captionPropsOf(
	{ plan }: DrawingProps["run"],
	state: Pick<CaptionProps, "atUs" | "facts" | "cluster">,
): CaptionProps {
	return {
		...state,
		plan,
		statusOf: (node) => state.cluster?.nodes[node]?.status ?? "down",
		nameOf: ({ name }) => plan.names[name] ?? "",
	};
}

export function CaptionedDrawing({
	source,
	...props
}: DrawingProps & { readonly source: CaptionSource }): ReactElement {
	const { run } = props;
	const facts = useRunFacts(run, source.factNames);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const stepUs = props.isWalkthrough ? 1 : timeStepUs;
	const atUs = useStore(run.store, (state) => Math.floor(shownUs(state) / stepUs) * stepUs);
	const captions = useMemo(
		() => (source.readForLesson ?? source.read)(captionPropsOf(run, { atUs, facts, cluster })),
		[source, run, atUs, facts, cluster],
	);
	return <ClusterDrawing {...props} captions={captions} />;
}

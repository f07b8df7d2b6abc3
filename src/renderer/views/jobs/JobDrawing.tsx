/** Lesson drawing of a job: the cluster, above the terminal of the user who waits for the answer. */
import { type ReactElement, useMemo } from "react";
import { outlineForLesson, readJobCaptions } from "../../../os/jobs/view/lesson.ts";
import { ClusterWithFooter } from "../drawing/ClusterWithFooter.tsx";
import { exactHistoryQuery, useFactHistory } from "../drawing/use-fact-history.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { Terminal } from "../shell/Terminal.tsx";

const noFactNames: readonly string[] = [];

export function JobDrawing(props: DrawingProps): ReactElement {
	const { run } = props;
	const viewProps = useViewProps(run, noFactNames);
	const history = useFactHistory(run, exactHistoryQuery);
	const captions = useMemo(() => readJobCaptions({ ...viewProps, ...history }), [viewProps, history]);
	return (
		<ClusterWithFooter {...props} captions={captions} hidesLoad outlineForLesson={outlineForLesson}>
			<Terminal run={run} input={run.terminal.input} send={null} />
		</ClusterWithFooter>
	);
}

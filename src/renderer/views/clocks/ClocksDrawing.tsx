/** Lesson drawing of each node's clock and text, above the writes; the one with the latest timestamp wins. */
import { ArrowDown, Check, X } from "lucide-react";
import type { ReactElement } from "react";
import { outlineForLesson, readForLesson, usesLamportClocks } from "../../../os/logical-clocks/view/lesson.ts";
import { captionsOfView } from "../../../os/profiles.ts";
import { required } from "../../../shared/errors.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { formatRunningTime } from "../../../shared/time-text.ts";
import { runsAny } from "../../../shared/view/plan-nodes.ts";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { useCaptionProps } from "../drawing/use-caption-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { listWrites, type WriteModel } from "./drawing-model.ts";
import { lessonClocksStrings as labels } from "./lesson-strings.ts";
import { SyncDrawing } from "./SyncDrawing.tsx";
import "./clocks-drawing.css";

const source = required(captionsOfView("clocks"), "the captions of clocks");

export function ClocksDrawing(props: DrawingProps): ReactElement {
	return runsAny(props.run.plan, "time-sync") ? <SyncDrawing {...props} /> : <ClocksWithWrites {...props} />;
}

function ClocksWithWrites(props: DrawingProps): ReactElement {
	const captionProps = useCaptionProps(props.run, source);
	const { plan, facts } = captionProps;
	const hidden = new Set(props.hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern)));
	const writes = listWrites({ plan, facts, isHidden: (node) => hidden.has(node) });
	const columns = labels.columns(usesLamportClocks(plan));
	return (
		<ClusterWithTable
			{...props}
			className="clocks-drawing"
			captions={readForLesson(captionProps)}
			outlineForLesson={outlineForLesson}
			title={labels.writesTitle}
			columns={columns}
		>
			{writes.length === 0 && (
				<tr>
					<td colSpan={columns.length} className="soft">
						{labels.noWrites}
					</td>
				</tr>
			)}
			{writes.map((write) => (
				<WriteRow key={write.eventIndex} {...write} />
			))}
		</ClusterWithTable>
	);
}

const outcomeLooks = {
	kept: { Icon: Check, tone: "tone-good" },
	keptByWriter: { Icon: Check, tone: "tone-good" },
	replaced: { Icon: ArrowDown, tone: "soft" },
	lost: { Icon: X, tone: "tone-bad" },
} as const;

function WriteRow({ text, writer, atUs, readTexts, timestamp, outcome }: WriteModel): ReactElement {
	const { Icon, tone } = outcomeLooks[outcome];
	return (
		<tr className={`clocks-write is-${outcome}`}>
			<th scope="row">{text}</th>
			<td className="clocks-origin">
				{labels.writtenBy(writer, formatRunningTime(atUs))} {readTexts.length > 0 && labels.afterReading(readTexts)}
			</td>
			<td>{"time" in timestamp ? timestamp.time : timestamp.number}</td>
			<td className={tone}>
				<Icon strokeWidth={3} aria-hidden="true" /> {labels.outcome[outcome](writer)}
			</td>
		</tr>
	);
}

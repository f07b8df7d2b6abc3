/** Lesson drawing of the bank: each branch's coins, and the latest count beside the true amounts. */

import type { ReactElement } from "react";
import { lessonBankStrings as labels } from "../../../os/snapshot/view/lesson-strings.ts";
import { snapshotFacts } from "../../../os/snapshot/view/model.ts";
import { readFinishedParts } from "../../../os/snapshot/view/shelves.ts";
import { formatRunningTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { plain } from "../../../shared/view/captions.ts";
import { withoutLabShelves } from "../../../shared/view/node-shelves.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { withOnlyNodes } from "../drawing/lesson-layout.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { type BankModel, buildBankModel } from "./drawing-model.ts";
import "./snapshot.css";

/** More branches leave no room for their parts above the table. */
const partsMax = 5;

function withOnlyParts(outline: LabOutline): LabOutline {
	const { shelves } = withoutLabShelves(outline);
	return { ...outline, places: [], shelves: shelves.length > partsMax ? [] : shelves };
}

export function BankDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, snapshotFacts);
	const bank = buildBankModel(viewProps);
	const captions = {
		byNode: new Map([...bank.balances].map(([node, coins]) => [node, plain(labels.balance(coins))])),
		shelves: readFinishedParts(viewProps),
	};
	const cluster = { ...props, captions, outlineForLesson: props.isWalkthrough ? withOnlyNodes : withOnlyParts };
	// Before the run, the column of the coins in transit would give away what a count misses.
	// A walkthrough needs the room for its arrows.
	if (viewProps.atUs === 0 || props.isWalkthrough) return <ClusterDrawing {...cluster} />;
	return (
		<ClusterWithTable {...cluster} title={labels.title} columns={labels.columns}>
			<CurrentRow {...bank} />
			<CountRow {...bank} />
		</ClusterWithTable>
	);
}

function CurrentRow({ inBranches, inTransit }: BankModel): ReactElement {
	return (
		<tr>
			<th scope="row">{labels.now}</th>
			<td>{formatThousands(inBranches)}</td>
			{inTransit === null ? (
				<td colSpan={2} className="soft">
					{labels.unknown}
				</td>
			) : (
				<>
					<td>{formatThousands(inTransit)}</td>
					<td>{formatThousands(inBranches + inTransit)}</td>
				</>
			)}
		</tr>
	);
}

function CountRow({ count, branchCount }: BankModel): ReactElement {
	if (count === null)
		return (
			<tr className="bank-count">
				<td colSpan={labels.columns.length} className="soft">
					{labels.noCount}
				</td>
			</tr>
		);
	const { begunUs, usesMarkers, unfinished, result } = count;
	const header = (
		<th scope="row">
			{usesMarkers ? labels.snapshot : labels.count}
			<span className="soft">{labels.begun(formatRunningTime(begunUs))}</span>
		</th>
	);
	if (result === null)
		return (
			<tr className="bank-count">
				{header}
				<td colSpan={labels.columns.length - 1}>{labels.unfinished(unfinished, branchCount)}</td>
			</tr>
		);
	const total = result.balances + result.inFlight;
	const isCorrect = total === result.expectedTotal;
	return (
		<tr className="bank-count">
			{header}
			<td>{formatThousands(result.balances)}</td>
			<td className={usesMarkers ? "" : "tone-bad"}>
				{usesMarkers ? formatThousands(result.inFlight) : labels.notCounted}
				{usesMarkers && <span className="soft">{labels.markers(result.markers)}</span>}
			</td>
			<td className={isCorrect ? "tone-good" : "tone-bad"}>
				<strong>{formatThousands(total)}</strong>
				<span>{isCorrect ? labels.correct : labels.difference(total - result.expectedTotal)}</span>
			</td>
		</tr>
	);
}

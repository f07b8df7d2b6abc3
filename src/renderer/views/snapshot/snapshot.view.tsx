/** Snapshot view: the money in flight, and the totals that each snapshot recorded. */

import type { ReactElement } from "react";
import { snapshotStrings as labels } from "../../../os/snapshot/view/strings.ts";
import { formatThousands } from "../../../shared/units.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { BankDrawing } from "./BankDrawing.tsx";
import { listTimelineNotes } from "./timeline-notes.ts";
import "./snapshot.css";
import {
	type Bank,
	checkSnapshot,
	readBank,
	readSnapshots,
	type SnapshotRow,
	snapshotFacts,
} from "../../../os/snapshot/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const snapshotsMax = 5;

const formatMoney = (amount: number): string => formatThousands(Math.round(amount));

function SnapshotView(props: ViewProps): ReactElement {
	const bank = readBank(props);
	const snapshots = readSnapshots(props);
	const lastCompleted = snapshots.find((snapshot) => checkSnapshot(snapshot) !== "open");
	if (bank.openingTotal === 0) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary bank={bank} snapshots={snapshots} />
			<Section title={labels.accounts}>
				<Accounts bank={bank} />
			</Section>
			{snapshots.length > 0 && (
				<Section title={labels.snapshots}>
					<Snapshots snapshots={snapshots.slice(0, snapshotsMax)} />
				</Section>
			)}
			{lastCompleted !== undefined && (
				<FormulaComparison
					title={labels.markers(lastCompleted.snapshot)}
					sourceEvents={lastCompleted.eventIndexes}
					measured={lastCompleted.markers}
					formula={labels.formula}
					expected={lastCompleted.markersExpected}
				/>
			)}
		</div>
	);
}

function StatusSummary({
	bank,
	snapshots,
}: {
	readonly bank: Bank;
	readonly snapshots: readonly SnapshotRow[];
}): ReactElement {
	const completed = snapshots.filter((snapshot) => checkSnapshot(snapshot) !== "open");
	const wrong = completed.filter((snapshot) => checkSnapshot(snapshot) === "wrong").map(({ snapshot }) => snapshot);
	return (
		<StatusLine>
			{wrong.length > 0 && <Badge tone="bad" icon="cross" text={labels.someWrong(wrong)} />}
			{wrong.length === 0 && completed.length > 0 && (
				<Badge tone="good" icon="check" text={labels.allCorrect(completed.length)} />
			)}
			{completed.length === 0 && <Badge tone="quiet" icon="wait" text={labels.noSnapshots} />}
			<span className="soft">{labels.totalMoney(formatMoney(bank.openingTotal))}</span>
		</StatusLine>
	);
}

function Accounts({ bank: { accounts, inFlight, totalBalance } }: { readonly bank: Bank }): ReactElement {
	if (inFlight === null) return <p className="soft">{labels.unknownInFlight}</p>;
	return (
		<p className="bank-sum number">
			<FactLink sourceEvents={accounts.map(({ eventIndex }) => eventIndex)} className="view-link">
				{formatMoney(totalBalance)} {labels.inAccounts}
			</FactLink>{" "}
			+ {formatMoney(inFlight)} {labels.inFlight} = <strong>{formatMoney(totalBalance + inFlight)}</strong>
		</p>
	);
}

function Snapshots({ snapshots }: { readonly snapshots: readonly SnapshotRow[] }): ReactElement {
	return (
		<Grid
			label={labels.snapshots}
			rowHeaderTitle={labels.snapshotColumn}
			columns={[
				{ id: "result", title: labels.columns.result, isWide: true },
				{ id: "accounts", title: labels.columns.accounts, isNumber: true },
				{ id: "inFlight", title: labels.columns.inFlight, isNumber: true },
				{ id: "sum", title: labels.columns.sum, isNumber: true },
			]}
			rows={snapshots.map((row) => ({
				id: String(row.snapshot),
				title: row.snapshot,
				cells: {
					result: <ResultBadge row={row} />,
					accounts: formatMoney(row.balances),
					inFlight: formatMoney(row.inFlight),
					sum: formatMoney(row.balances + row.inFlight),
				},
				...(checkSnapshot(row) === "wrong" ? { variant: "bad" as const } : {}),
				sourceEvents: row.eventIndexes,
			}))}
		/>
	);
}

function ResultBadge({ row }: { readonly row: SnapshotRow }): ReactElement {
	const result = checkSnapshot(row);
	if (result === "open")
		return <Badge tone="quiet" icon="wait" text={labels.incomplete(row.reportCount, row.memberCount)} />;
	if (result === "right") return <Badge tone="good" icon="check" text={labels.correct} />;
	const surplus = row.balances + row.inFlight - row.expectedTotal;
	return (
		<Badge
			tone="bad"
			icon="cross"
			text={surplus > 0 ? labels.surplus(formatMoney(surplus)) : labels.missing(formatMoney(-surplus))}
		/>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: snapshotFacts,
	Component: SnapshotView,
	LessonDrawing: BankDrawing,
	listTimelineNotes,
};

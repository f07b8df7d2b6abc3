/** Snapshot view: bank accounts, money in flight, and the totals that each snapshot recorded. */
import type { CSSProperties, ReactElement } from "react";
import { formatThousands } from "../../../shared/units.ts";
import { snapshotStrings as labels } from "../../strings/views/snapshot.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { litClass, Stated, useLit } from "../parts/FactLink.tsx";
import { AgainstBook } from "../parts/FormulaComparison.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import "./snapshot.css";
import { Verdicts } from "../parts/Verdicts.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { type Bank, bankOf, type SnapshotRow, snapshotFacts, snapshotsOf, verdictOf } from "./model.ts";

const snapshotsMax = 5;
const hueCount = 6;

const formatMoney = (amount: number): string => formatThousands(Math.round(amount));

function SnapshotView(props: ViewProps): ReactElement {
	const bank = bankOf(props);
	const snapshots = snapshotsOf(props);
	const done = snapshots.find((snapshot) => verdictOf(snapshot) !== "open");
	if (bank.opening === 0) return <EmptyView />;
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
			{done !== undefined && (
				<AgainstBook title={labels.markers(done.snapshot)} by={done.indexes} counted={done.markers} formula={labels.formula} expected={done.markersExpected} />
			)}
		</div>
	);
}

function StatusSummary({ bank, snapshots }: { readonly bank: Bank; readonly snapshots: readonly SnapshotRow[] }): ReactElement {
	const done = snapshots.filter((snapshot) => verdictOf(snapshot) !== "open");
	const wrong = done.filter((snapshot) => verdictOf(snapshot) === "wrong").map(({ snapshot }) => snapshot);
	return (
		<Verdicts>
			{wrong.length > 0 && <Badge tone="bad" icon="cross" text={labels.someWrong(wrong)} />}
			{wrong.length === 0 && done.length > 0 && <Badge tone="good" icon="check" text={labels.allRight(done.length)} />}
			{done.length === 0 && <Badge tone="quiet" icon="wait" text={labels.none} />}
			<span className="soft">{labels.all(formatMoney(bank.opening))}</span>
		</Verdicts>
	);
}

/** A stacked bar with one segment per account and a hatched one for money in flight, followed by the amounts. */
function Accounts({ bank: { accounts, underway, held, opening } }: { readonly bank: Bank }): ReactElement {
	const styleFor = (amount: number): CSSProperties => ({ "--share": Math.max(0, amount) / Math.max(1, opening) }) as CSSProperties;
	return (
		<>
			<div className="bank-bar" aria-hidden="true">
				{accounts.map(({ node, balance, index }, position) => (
					<Segment key={node} index={index} look={`hue-${position % hueCount}`} share={styleFor(balance)}>
						{balance / opening > 0.06 ? formatMoney(balance) : ""}
					</Segment>
				))}
				<span className="bank-piece is-underway" style={styleFor(underway)} />
			</div>
			<ul className="bank-accounts">
				{accounts.map(({ node, name, status, balance, index }, position) => (
					<li key={node}>
						<span className={`bank-key hue-${position % hueCount}`} aria-hidden="true" />
						<Stated by={index} className="view-link">
							{name}
						</Stated>
						{status === "up" ? <span className="number">{formatMoney(balance)}</span> : <StatusBadge status={status} />}
					</li>
				))}
				<li>
					<span className="bank-key is-underway" aria-hidden="true" />
					{labels.underway}
					<span className="number">{formatMoney(underway)}</span>
				</li>
			</ul>
			<p className="bank-sum number">
				{formatMoney(held)} {labels.held} + {formatMoney(underway)} {labels.underway} = <strong>{formatMoney(held + underway)}</strong>
			</p>
		</>
	);
}

interface SegmentProps {
	readonly index: number;
	readonly look: string;
	readonly share: CSSProperties;
	readonly children: string;
}

/** A bar segment, highlighted like its account in the list. */
function Segment({ index, look, share, children }: SegmentProps): ReactElement {
	return (
		<span className={`bank-piece ${look} ${litClass(useLit(index))}`} style={share}>
			{children}
		</span>
	);
}

function Snapshots({ snapshots }: { readonly snapshots: readonly SnapshotRow[] }): ReactElement {
	return (
		<Grid
			label={labels.snapshots}
			head={labels.snapshot}
			columns={[
				{ id: "verdict", title: labels.columns.verdict, isWide: true },
				{ id: "accounts", title: labels.columns.accounts, isNumber: true },
				{ id: "underway", title: labels.columns.underway, isNumber: true },
				{ id: "sum", title: labels.columns.sum, isNumber: true },
			]}
			rows={snapshots.map((row) => ({
				id: String(row.snapshot),
				title: row.snapshot,
				cells: {
					verdict: <ResultBadge row={row} />,
					accounts: formatMoney(row.balances),
					underway: formatMoney(row.underway),
					sum: formatMoney(row.balances + row.underway),
				},
				...(verdictOf(row) === "wrong" ? { look: "bad" as const } : {}),
				by: row.indexes,
			}))}
		/>
	);
}

function ResultBadge({ row }: { readonly row: SnapshotRow }): ReactElement {
	const result = verdictOf(row);
	if (result === "open") return <Badge tone="quiet" icon="wait" text={labels.open(row.parts, row.members)} />;
	if (result === "right") return <Badge tone="good" icon="check" text={labels.right} />;
	const surplus = row.balances + row.underway - row.total;
	return <Badge tone="bad" icon="cross" text={surplus > 0 ? labels.surplus(formatMoney(surplus)) : labels.missing(formatMoney(-surplus))} />;
}

export const view: ServiceView = { services: ["snapshot"], title: labels.title, explains: labels.explains, facts: snapshotFacts, Component: SnapshotView };

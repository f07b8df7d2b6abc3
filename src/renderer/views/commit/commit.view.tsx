/** Atomic commit view: each member's state in each transaction, with blocked members marked. */

import type { ReactElement } from "react";
import { commitStrings as labels } from "../../../os/commit/view/strings.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import "./commit.css";
import {
	type CommitCell,
	type CommitModel,
	type CommitState,
	commitFacts,
	readCommit,
	summariseCommit,
} from "../../../os/commit/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, type BadgeProps, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const transactionsMax = 9;
const membersMax = 12;

function CommitView(props: ViewProps): ReactElement {
	const model = readCommit(props);
	if (model.transactions.length === 0) return <EmptyView />;
	const lastCompleted = model.transactions.find(({ messageCount }) => messageCount !== null);
	return (
		<div className="view">
			<StatusSummary model={model} />
			<Section
				title={labels.transactions}
				aside={<span className="soft">{labels.protocols[model.protocol] ?? ""}</span>}
			>
				<div className="view-matrix">
					<Table model={model} />
				</div>
				<div className="commit-legend">
					<Legend items={buildLegend(model)} />
				</div>
			</Section>
			{lastCompleted !== undefined && (
				<FormulaComparison
					title={labels.messages(lastCompleted.number)}
					sourceEvents={lastCompleted.doneEventIndex}
					measured={lastCompleted.messageCount}
					formula={labels.formulas[model.protocol] ?? ""}
					expected={lastCompleted.expectedMessages}
				/>
			)}
		</div>
	);
}

function StatusSummary({ model }: { readonly model: CommitModel }): ReactElement {
	const { blockedCount, blockedUs, nonAtomic, committed, aborted } = summariseCommit(model);
	const [coordinator] = model.members;
	const [absent, ...otherAbsent] = model.absentMembers;
	return (
		<StatusLine isHeldUp={absent !== undefined}>
			{nonAtomic.length > 0 && <Badge tone="bad" icon="warning" text={labels.notAtomic(nonAtomic)} />}
			{blockedCount > 0 && coordinator !== undefined && (
				<Badge
					tone="warning"
					icon="lock"
					text={labels.blocked(
						blockedCount,
						formatShortDuration(blockedUs),
						labels.blockedReasons[coordinator.status](coordinator.name),
					)}
				/>
			)}
			{blockedCount === 0 && absent !== undefined && (
				<Badge
					tone="warning"
					icon="warning"
					text={labels.absent(absent.name, labels.absences[absent.status], otherAbsent.length)}
				/>
			)}
			{nonAtomic.length === 0 && blockedCount === 0 && <Badge tone="good" icon="check" text={labels.allAtomic} />}
			<span className="soft">{labels.outcomeCounts(committed, aborted)}</span>
		</StatusLine>
	);
}

function Table({ model: { members, transactions } }: { readonly model: CommitModel }): ReactElement {
	const visibleMembers = members.slice(0, membersMax);
	return (
		<table className="commit-table" aria-label={labels.transactions}>
			<thead>
				<tr>
					<th scope="col">{labels.transactionColumn}</th>
					{visibleMembers.map(({ node, name, status }) => (
						<th key={node} scope="col">
							<span>
								{name}
								{status !== "up" && <StatusBadge status={status} />}
							</span>
						</th>
					))}
				</tr>
			</thead>
			<tbody>
				{transactions.slice(0, transactionsMax).map(({ number, cells, violatesAtomicity }) => (
					<tr key={number} className={violatesAtomicity ? "is-torn" : ""}>
						<th scope="row">{labels.transactionId(number)}</th>
						{visibleMembers.map(({ node }, memberIndex) => (
							<td key={node}>
								<Cell {...toCellProps(cells[memberIndex])} />
							</td>
						))}
					</tr>
				))}
			</tbody>
		</table>
	);
}

const stateBadges: { readonly [state in CommitState]: Pick<BadgeProps, "tone" | "icon"> } = {
	none: { tone: "quiet", icon: "empty" },
	asking: { tone: "quiet", icon: "vote" },
	votedYes: { tone: "warning", icon: "wait" },
	votedNo: { tone: "bad", icon: "ban" },
	precommitted: { tone: "accent", icon: "guarded" },
	commit: { tone: "good", icon: "check" },
	abort: { tone: "bad", icon: "cross" },
};

function badgeOf({ state, isBlocked }: Pick<CommitCell, "state" | "isBlocked">): BadgeProps {
	if (isBlocked) return { tone: "warning", icon: "lock", text: labels.blockedState };
	return { ...stateBadges[state], text: labels.states[state] };
}

/** The states in the table, for a view so narrow that its cells show only icons. */
function buildLegend({ transactions }: CommitModel): readonly LegendItem[] {
	const cells = transactions.slice(0, transactionsMax).flatMap((transaction) => transaction.cells);
	const badges = new Map(
		cells
			.filter(({ state }) => state !== "none")
			.map(badgeOf)
			.map((badge) => [badge.text, badge]),
	);
	return [...badges]
		.sort(([a], [b]) => a.localeCompare(b))
		.map(([text, badge]) => ({ id: text, symbol: <Badge {...badge} text="" />, text }));
}

interface CellProps extends Pick<CommitCell, "state" | "isBlocked" | "eventIndex"> {
	/** Time in doubt, preformatted so that the cell re-renders only when the text changes. Null if not in doubt. */
	readonly inDoubtText: string | null;
}

const emptyCell: CellProps = { state: "none", isBlocked: false, eventIndex: -1, inDoubtText: null };

function toCellProps(cell: CommitCell | undefined): CellProps {
	if (cell === undefined) return emptyCell;
	const { state, isBlocked, eventIndex, inDoubtUs } = cell;
	return { state, isBlocked, eventIndex, inDoubtText: inDoubtUs === null ? null : formatShortDuration(inDoubtUs) };
}

const Cell = memoRow(function Cell({ state, isBlocked, eventIndex, inDoubtText }: CellProps): ReactElement {
	if (state === "none") return <span className="commit-cell is-none">{labels.states.none}</span>;
	const hint = inDoubtText === null ? labels.states[state] : labels.inDoubt(labels.states[state], inDoubtText);
	return (
		<FactLink
			sourceEvents={eventIndex}
			className={`commit-cell is-${state} ${isBlocked ? "is-blocked" : ""}`}
			title={hint}
		>
			<Badge {...badgeOf({ state, isBlocked })} />
		</FactLink>
	);
});

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: commitFacts,
	Component: CommitView,
};

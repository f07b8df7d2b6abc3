/** Atomic commit view: each member's state in each transaction, with blocked members marked. */
import type { ReactElement } from "react";
import { shortDuration } from "../../../shared/drawing/time-scale.ts";
import { commitStrings as labels } from "../../strings/views/commit.ts";
import "./commit.css";
import { Badge, type BadgeProps, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { Stated } from "../parts/FactLink.tsx";
import { AgainstBook } from "../parts/FormulaComparison.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { Verdicts } from "../parts/Verdicts.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { type CommitCell, type CommitModel, type CommitState, commitFacts, commitSummary, readCommit } from "./model.ts";

const transactionsMax = 9;
const membersMax = 12;

function CommitView(props: ViewProps): ReactElement {
	const model = readCommit(props);
	if (model.transactions.length === 0) return <EmptyView />;
	const done = model.transactions.find(({ messages }) => messages !== null);
	return (
		<div className="view">
			<StatusSummary board={model} />
			<Section title={labels.transactions} aside={<span className="soft">{labels.protocols[model.protocol] ?? ""}</span>}>
				<div className="commit-scroll">
					<Table board={model} />
				</div>
			</Section>
			{done !== undefined && (
				<AgainstBook
					title={labels.messages(done.number)}
					by={done.doneIndex}
					counted={done.messages}
					formula={labels.formulas[model.protocol] ?? ""}
					expected={done.expected}
				/>
			)}
		</div>
	);
}

function StatusSummary({ board: model }: { readonly board: CommitModel }): ReactElement {
	const { blocked, blockedUs, torn, committed, aborted } = commitSummary(model);
	return (
		<Verdicts>
			{torn.length > 0 && <Badge tone="bad" icon="warning" text={labels.torn(torn)} />}
			{blocked > 0 && <Badge tone="warning" icon="lock" text={labels.blocked(blocked, model.members[0]?.name ?? "", shortDuration(blockedUs))} />}
			{torn.length === 0 && blocked === 0 && <Badge tone="good" icon="check" text={labels.fine} />}
			<span className="soft">{labels.counts(committed, aborted)}</span>
		</Verdicts>
	);
}

function Table({ board: { members, transactions } }: { readonly board: CommitModel }): ReactElement {
	const shown = members.slice(0, membersMax);
	return (
		<table className="commit-table" aria-label={labels.transactions}>
			<thead>
				<tr>
					<th scope="col">{labels.transaction}</th>
					{shown.map(({ node, name, status }) => (
						<th key={node} scope="col">
							{name}
							{status !== "up" && <StatusBadge status={status} />}
						</th>
					))}
				</tr>
			</thead>
			<tbody>
				{transactions.slice(0, transactionsMax).map(({ number, cells, isTorn }) => (
					<tr key={number} className={isTorn ? "is-torn" : ""}>
						<th scope="row">{labels.number(number)}</th>
						{shown.map(({ node }, memberIndex) => (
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

interface CellProps extends Pick<CommitCell, "state" | "isBlocked" | "index"> {
	/** Time in doubt, preformatted so that the cell re-renders only when the text changes. Null if not in doubt. */
	readonly doubt: string | null;
}

const emptyCell: CellProps = { state: "none", isBlocked: false, index: -1, doubt: null };

function toCellProps(cell: CommitCell | undefined): CellProps {
	if (cell === undefined) return emptyCell;
	const { state, isBlocked, index, inDoubtUs } = cell;
	return { state, isBlocked, index, doubt: inDoubtUs === null ? null : shortDuration(inDoubtUs) };
}

const Cell = memoRow(function Cell({ state, isBlocked, index, doubt }: CellProps): ReactElement {
	if (state === "none") return <span className="commit-cell is-none">{labels.states.none}</span>;
	const text = isBlocked ? labels.blockedNow : labels.states[state];
	const badge = isBlocked ? { tone: "warning" as const, icon: "lock" as const } : stateBadges[state];
	const hint = doubt === null ? labels.states[state] : labels.doubt(labels.states[state], doubt);
	return (
		<Stated by={index} className={`commit-cell is-${state} ${isBlocked ? "is-blocked" : ""}`} title={hint}>
			<Badge {...badge} text={text} />
		</Stated>
	);
});

export const view: ServiceView = { services: ["commit"], title: labels.title, explains: labels.explains, facts: commitFacts, Component: CommitView };

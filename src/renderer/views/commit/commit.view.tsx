/** Atomic commit view: the outcomes so far, and a transaction's messages compared with the textbook formula. */

import type { ReactElement } from "react";
import { type CommitModel, commitFacts, readCommit, summariseCommit } from "../../../os/commit/view/model.ts";
import { commitStrings as labels } from "../../../os/commit/view/strings.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";
import { TripDrawing } from "./TripDrawing.tsx";

function CommitView(props: ViewProps): ReactElement {
	const model = readCommit(props);
	if (model.transactions.length === 0) return <EmptyView />;
	const lastCompleted = model.transactions.find(({ messageCount }) => messageCount !== null);
	return (
		<div className="view">
			<StatusSummary model={model} />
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
			<span className="soft">{labels.protocols[model.protocol] ?? ""}</span>
		</StatusLine>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: commitFacts,
	Component: CommitView,
	LessonDrawing: TripDrawing,
};

/**
 * Mutual exclusion view: the critical section, its queue, and messages per entry compared with the textbook formula.
 */

import type { ReactElement } from "react";
import { mutexStrings as labels } from "../../../os/mutual-exclusion/view/strings.ts";
import { PrinterDrawing } from "./PrinterDrawing.tsx";
import "./mutual-exclusion.css";
import {
	type Contender,
	computeMessageCost,
	listMissingVoters,
	mutexFacts,
	readContenders,
	waitingQueue,
} from "../../../os/mutual-exclusion/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const queueMax = 12;

interface ContendersProps {
	readonly contenders: readonly Contender[];
}

function MutexView(props: ViewProps): ReactElement {
	const contenders = readContenders(props);
	if (contenders.every(({ eventIndex }) => eventIndex < 0)) return <EmptyView />;
	const cost = computeMessageCost(props, contenders);
	return (
		<div className="view">
			<StatusLine>
				<Occupant contenders={contenders} />
				{listMissingVoters(contenders).map((name) => (
					<Badge key={name} tone="bad" icon="down" text={labels.down(name)} />
				))}
				<span className="soft">{labels.algorithms[cost.algorithm] ?? ""}</span>
			</StatusLine>
			<Section title={labels.queue} aside={<span className="soft">{labels.entries(cost.entryCount)}</span>}>
				<Queue contenders={contenders} />
			</Section>
			<FormulaComparison
				title={labels.messages}
				sourceEvents={cost.eventIndexes}
				measured={cost.meanMessages}
				formula={labels.formulas[cost.algorithm] ?? ""}
				expected={cost.expectedMessages}
			/>
		</div>
	);
}

function Occupant({ contenders }: ContendersProps): ReactElement {
	const inside = contenders.filter(({ state, isAlive }) => state === "inside" && isAlive);
	const names = inside.map(({ name }) => name);
	if (names[0] === undefined) return <Badge tone="quiet" icon="empty" text={labels.empty} />;
	return (
		<FactLink sourceEvents={inside.map(({ eventIndex }) => eventIndex)} className="view-link">
			{names.length > 1 ? (
				<Badge tone="bad" icon="warning" text={labels.multipleInside(names)} />
			) : (
				<Badge tone="accent" icon="lock" text={labels.inside(names[0])} />
			)}
		</FactLink>
	);
}

function Queue({ contenders }: ContendersProps): ReactElement {
	const queue = waitingQueue(contenders).slice(0, queueMax);
	return (
		<ol className="mutex-queue">
			{queue.map(({ node, name, eventIndex }) => (
				<li key={node}>
					<FactLink sourceEvents={eventIndex}>{name}</FactLink>
				</li>
			))}
			{queue.length === 0 && <li className="is-none">{labels.emptyQueue}</li>}
		</ol>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: mutexFacts,
	Component: MutexView,
	LessonDrawing: PrinterDrawing,
};

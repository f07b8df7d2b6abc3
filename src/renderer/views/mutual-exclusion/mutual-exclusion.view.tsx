/**
 * Mutual exclusion view: the critical section, its queue, and messages per entry compared with the textbook formula.
 */

import type { ReactElement } from "react";
import { mutexStrings as labels } from "../../../os/mutual-exclusion/view/strings.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { shortName } from "../../../shared/view/node-shelves.ts";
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
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Grid, type GridRow } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const queueMax = 12;
/** Up to this many voters get a chip each; beyond it, only a few that have not consented do. */
const chipsMax = 12;
const truncatedChipsMax = 4;

function MutexView(props: ViewProps): ReactElement {
	const contenders = readContenders(props);
	if (contenders.every(({ eventIndex }) => eventIndex < 0)) return <EmptyView />;
	const cost = computeMessageCost(props, contenders);
	return (
		<div className="view mutex">
			<StatusLine>
				<Occupant contenders={contenders} />
				{listMissingVoters(contenders).map((name) => (
					<Badge key={name} tone="bad" icon="down" text={labels.consents.down(name)} />
				))}
				<span className="soft">{labels.algorithms[cost.algorithm] ?? ""}</span>
			</StatusLine>
			<Section title={labels.queue}>
				<Queue contenders={contenders} />
			</Section>
			<FormulaComparison
				title={labels.messages}
				sourceEvents={cost.eventIndexes}
				measured={cost.meanMessages}
				formula={labels.formulas[cost.algorithm] ?? ""}
				expected={cost.expectedMessages}
			/>
			<Section title={labels.members} aside={<span className="soft">{labels.entries(cost.entryCount)}</span>}>
				<Members contenders={contenders} algorithm={cost.algorithm} atUs={props.atUs} />
			</Section>
		</div>
	);
}

function Occupant({ contenders }: Pick<MembersProps, "contenders">): ReactElement {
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

function Queue({ contenders }: Pick<MembersProps, "contenders">): ReactElement {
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

interface MembersProps {
	readonly contenders: readonly Contender[];
	readonly algorithm: string;
	readonly atUs: number;
}

function Members({ contenders, algorithm, atUs }: MembersProps): ReactElement {
	const names = contenders.map(({ name }) => name);
	const down = new Set(contenders.filter(({ isAlive }) => !isAlive).map(({ name }) => name));
	return (
		<Grid
			label={labels.members}
			rowHeaderTitle={labels.node}
			columns={[
				{ id: "state", title: labels.columns.state },
				{ id: "for", title: labels.columns.permissions, isWide: true },
				{ id: "entries", title: labels.columns.entries, isNumber: true },
				{ id: "last", title: labels.columns.lastMessages, isNumber: true },
			]}
			rows={contenders.map(
				(contender): GridRow => ({
					id: contender.name,
					title: contender.name,
					cells: {
						state: (
							<StateBadge
								status={contender.status}
								state={contender.state}
								waitText={
									contender.state === "waiting" ? formatShortDuration(Math.max(0, atUs - contender.sinceUs)) : ""
								}
							/>
						),
						for:
							contender.state === "outside" ? (
								""
							) : (
								<Consents contender={contender} algorithm={algorithm} down={down} names={names} />
							),
						entries: contender.entryCount,
						last: contender.entryCount === 0 ? "" : contender.lastMessages,
					},
					...(contender.isAlive
						? contender.state === "inside"
							? { variant: "lit" as const }
							: {}
						: { variant: "dim" as const }),
					sourceEvents: contender.eventIndexes,
				}),
			)}
		/>
	);
}

interface ConsentsProps {
	readonly contender: Contender;
	readonly algorithm: string;
	readonly down: ReadonlySet<string>;
	/** Names of all members. */
	readonly names: readonly string[];
}

/** The consent of each voter, or a count if there are too many. */
function Consents({ contender: { voters, state }, algorithm, down, names }: ConsentsProps): ReactElement {
	if (algorithm === "token-ring") return <>{state === "inside" ? labels.hasToken : labels.waitingForToken}</>;
	if (voters.length === 0) return <>{labels.noPermissionNeeded}</>;
	// A recalled vote counts until it is returned.
	const grantedCount = voters.filter(({ consent }) => consent === "given" || consent === "asked-back").length;
	const visibleVoters =
		voters.length <= chipsMax
			? voters
			: voters.filter(({ name, consent }) => consent !== "given" || down.has(name)).slice(0, truncatedChipsMax);
	return (
		<div className="mutex-asks">
			{/* Visually redundant when all chips are shown. */}
			<span className={visibleVoters.length === voters.length ? "hidden-visually" : "mutex-given"}>
				{labels.grantCount(grantedCount, voters.length)}
			</span>
			<ul className="mutex-chips">
				{visibleVoters.map(({ name, consent, eventIndex }) => (
					<Chip
						key={name}
						name={name}
						eventIndex={eventIndex}
						shortLabel={shortName(name, names)}
						consent={down.has(name) && consent === "none" ? "down" : consent}
					/>
				))}
			</ul>
		</div>
	);
}

const consentSymbols = {
	given: "✓",
	refused: "✗",
	"asked-back": "?",
	"given-back": "↩",
	none: "…",
	down: "†",
} as const;

interface ChipProps {
	readonly name: string;
	readonly shortLabel: string;
	readonly consent: keyof typeof consentSymbols;
	readonly eventIndex: number;
}

function Chip({ name, shortLabel, consent, eventIndex }: ChipProps): ReactElement {
	return (
		<li>
			<FactLink
				sourceEvents={eventIndex}
				className={`mutex-chip is-${consent}`}
				title={labels.consents[consent](name)}
				label={labels.consents[consent](name)}
			>
				{consentSymbols[consent]}
				{shortLabel}
			</FactLink>
		</li>
	);
}

/** @param waitText preformatted, so that the row re-renders only when the text changes */
function StateBadge({
	status,
	state,
	waitText,
}: Pick<Contender, "status" | "state"> & { readonly waitText: string }): ReactElement {
	if (status !== "up") return <StatusBadge status={status} />;
	if (state === "inside") return <Badge tone="accent" icon="lock" text={labels.states.inside} />;
	if (state === "waiting") return <Badge tone="warning" icon="wait" text={labels.states.waiting(waitText)} />;
	return <Badge tone="quiet" icon="empty" text={labels.states.outside} />;
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: mutexFacts,
	Component: MutexView,
	LessonDrawing: PrinterDrawing,
};

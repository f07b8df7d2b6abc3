/**
 * Quorum store view: the replicas of each key with one chip per version, so that concurrent writes appear side by side;
 * stale replicas; hinted handoffs; and items lost to last-writer-wins.
 */

import type { ReactElement } from "react";
import { quorumStrings as labels } from "../../../os/quorum-store/view/strings.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { CartDrawing } from "./CartDrawing.tsx";
import "./quorum-store.css";
import {
	type Hint,
	type KeyReplicas,
	type Loss,
	type QuorumModel,
	quorumFacts,
	type Replica,
	readQuorum,
} from "../../../os/quorum-store/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** Display limits; a store can hold thousands of keys. */
const keysMax = 12;
const lossesMax = 12;
const hintsMax = 8;

function QuorumView(props: ViewProps): ReactElement {
	const model = readQuorum(props);
	if (model.keys.length === 0) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary model={model} />
			{model.keys.slice(0, keysMax).map((key) => (
				<Replicas key={key.key} entry={key} replicaCount={model.replicaCount} />
			))}
			{model.hints.length > 0 && <Hints hints={model.hints.slice(-hintsMax)} />}
			{model.losses.length > 0 && <Losses losses={model.losses.slice(-lossesMax)} />}
		</div>
	);
}

function StatusSummary({ model: { keys, losses, replicaCount } }: { readonly model: QuorumModel }): ReactElement {
	const incompleteKeys = keys.filter(({ availableCount }) => availableCount < replicaCount).length;
	const divergentKeys = keys.filter(({ areEqual }) => !areEqual).length;
	return (
		<StatusLine>
			{incompleteKeys > 0 && <Badge tone="warning" icon="warning" text={labels.incompleteKeys(incompleteKeys)} />}
			{divergentKeys > 0 && <Badge tone="warning" icon="copy" text={labels.divergentKeys(divergentKeys)} />}
			{incompleteKeys + divergentKeys === 0 && <Badge tone="good" icon="check" text={labels.allInSync} />}
			{losses.length > 0 && <Badge tone="bad" icon="cross" text={labels.lost(losses.length)} />}
		</StatusLine>
	);
}

interface ReplicasProps {
	readonly entry: KeyReplicas;
	readonly replicaCount: number;
}

function Replicas({ entry: { key, replicas, availableCount }, replicaCount }: ReplicasProps): ReactElement {
	const { columns } = labels;
	return (
		<Section
			title={labels.replicasTitle(key)}
			aside={<span className="soft">{labels.available(availableCount, replicaCount)}</span>}
		>
			<Grid
				label={labels.replicasTitle(key)}
				isStackable
				rowHeaderTitle={columns.node}
				columns={[
					{ id: "state", title: columns.state },
					{ id: "versions", title: columns.versions, isWide: true },
					{ id: "items", title: columns.items, isNumber: true },
				]}
				rows={replicas.map((replica) => ({
					id: String(replica.node),
					title: replica.name,
					...(replica.status === "down" ? { variant: "dim" as const } : {}),
					sourceEvents: replica.eventIndex,
					cells: {
						versions: <Versions replica={replica} />,
						items: new Set(replica.versions.flatMap(({ items }) => items)).size,
						state: <StateBadge replica={replica} />,
					},
				}))}
			/>
		</Section>
	);
}

function Versions({ replica: { versions } }: { readonly replica: Replica }): ReactElement {
	return (
		<span className={`quorum-versions ${versions.length > 1 ? "are-many" : ""}`}>
			{versions.map(({ writer, items, vector }) => (
				<span
					key={`${writer} ${vector}`}
					className="quorum-version number"
					title={labels.versionHint(writer, items.length, vector)}
				>
					{labels.version(writer, items.length)}
				</span>
			))}
		</span>
	);
}

function StateBadge({ replica }: { readonly replica: Replica }): ReactElement {
	if (replica.status !== "up") return <StatusBadge status={replica.status} />;
	const { standing } = replica;
	if (standing === "behind") return <Badge tone="warning" icon="clock" text={labels.behind(replica.missingCount)} />;
	if (standing === "alone" || standing === "different")
		return <Badge tone="warning" icon="warning" text={labels.standings[standing]} />;
	if (replica.versions.length > 1)
		return <Badge tone="accent" icon="copy" text={labels.siblings(replica.versions.length)} />;
	return <Badge tone="good" icon="check" text={labels.standings[standing]} />;
}

function Hints({ hints }: { readonly hints: readonly Hint[] }): ReactElement {
	return (
		<Section title={labels.hints}>
			<ul className="quorum-list">
				{hints.map(({ node, key, owner, itemCount, eventIndex }) => (
					<li key={`${node} ${owner} ${key}`}>
						<FactLink sourceEvents={eventIndex} className="view-link">
							{node}
						</FactLink>
						<Badge tone="accent" icon="disk" text={labels.hint(key, owner, itemCount)} />
					</li>
				))}
			</ul>
		</Section>
	);
}

function Losses({ losses }: { readonly losses: readonly Loss[] }): ReactElement {
	return (
		<Section title={labels.losses}>
			<ul className="quorum-list">
				{losses.map(({ item, key, winner, wasAcknowledged, eventIndexes }) => (
					<li key={`${key} ${item}`}>
						<FactLink sourceEvents={eventIndexes} className="view-link quorum-lost">
							{item}
						</FactLink>
						<span>{labels.loss(key, winner)}</span>
						{wasAcknowledged && <Badge tone="bad" icon="warning" text={labels.acknowledged} />}
					</li>
				))}
			</ul>
		</Section>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: quorumFacts,
	Component: QuorumView,
	LessonDrawing: CartDrawing,
};

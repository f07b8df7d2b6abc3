/**
 * Quorum store view: the replicas of each key with one chip per version, so that concurrent writes appear side by side; stale
 * replicas; hinted handoffs; and items lost to last-writer-wins.
 */

import type { ReactElement } from "react";
import { quorumStrings as labels } from "../../strings/views/quorum-store.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { quorumStoreCaptions } from "./captions.ts";
import "./quorum-store.css";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { type Hint, type KeyReplicas, type Loss, type QuorumModel, quorumFacts, type Replica, readQuorum } from "./model.ts";

/** Display limits; a store can hold thousands of keys. */
const keysMax = 12;
const lossesMax = 12;
const hintsMax = 8;

function QuorumView(props: ViewProps): ReactElement {
	const model = readQuorum(props);
	if (model.keys.length === 0) return <EmptyView />;
	return (
		<div className="view quorum">
			<StatusSummary model={model} />
			{model.keys.slice(0, keysMax).map((key) => (
				<Replicas key={key.key} entry={key} />
			))}
			{model.hints.length > 0 && <Hints hints={model.hints.slice(-hintsMax)} />}
			{model.losses.length > 0 && <Losses losses={model.losses.slice(-lossesMax)} />}
		</div>
	);
}

function StatusSummary({ model: { keys, losses } }: { readonly model: QuorumModel }): ReactElement {
	const divergentKeys = keys.filter(({ copies }) => copies.some(({ isLikeOthers }) => !isLikeOthers)).length;
	return (
		<StatusLine>
			{divergentKeys === 0 ? (
				<Badge tone="good" icon="check" text={labels.equal} />
			) : (
				<Badge tone="warning" icon="copy" text={labels.different(divergentKeys)} />
			)}
			{losses.length > 0 && <Badge tone="bad" icon="cross" text={labels.lost(losses.length)} />}
		</StatusLine>
	);
}

function Replicas({ entry: { key, copies } }: { readonly entry: KeyReplicas }): ReactElement {
	const { columns } = labels;
	return (
		<Section title={labels.copies(key)}>
			<Grid
				label={labels.copies(key)}
				head={columns.node}
				columns={[
					{ id: "versions", title: columns.versions, isWide: true },
					{ id: "items", title: columns.items, isNumber: true },
					{ id: "state", title: columns.state },
				]}
				rows={copies.map((replica) => ({
					id: String(replica.node),
					title: replica.name,
					...(replica.status === "down" ? { look: "dim" as const } : {}),
					by: replica.index,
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
			{versions.map(({ by, items, vector }) => (
				<span key={`${by} ${vector}`} className="quorum-version number" title={labels.versionHint(by, items.length, vector)}>
					{labels.version(by, items.length)}
				</span>
			))}
		</span>
	);
}

function StateBadge({ replica }: { readonly replica: Replica }): ReactElement {
	if (replica.status !== "up") return <StatusBadge status={replica.status} />;
	if (!replica.isLikeOthers) return <Badge tone="warning" icon="clock" text={labels.behind(replica.missing)} />;
	if (replica.versions.length > 1) return <Badge tone="accent" icon="copy" text={labels.siblings(replica.versions.length)} />;
	return <Badge tone="good" icon="check" text={labels.same} />;
}

function Hints({ hints }: { readonly hints: readonly Hint[] }): ReactElement {
	return (
		<Section title={labels.hints}>
			<ul className="quorum-list">
				{hints.map(({ node, key, owner, items, index }) => (
					<li key={`${node} ${owner} ${key}`}>
						<FactLink by={index} className="view-link">
							{node}
						</FactLink>
						<Badge tone="accent" icon="disk" text={labels.hint(key, owner, items)} />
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
				{losses.map(({ item, of, winner, wasAcknowledged, indexes }) => (
					<li key={`${of} ${item}`}>
						<FactLink by={indexes} className="view-link quorum-lost">
							{item}
						</FactLink>
						<span>{labels.loss(of, winner)}</span>
						{wasAcknowledged && <Badge tone="bad" icon="warning" text={labels.acknowledged} />}
					</li>
				))}
			</ul>
		</Section>
	);
}

export const view: ServiceView = {
	services: ["quorum-store"],
	title: labels.title,
	description: labels.description,
	factNames: quorumFacts,
	Component: QuorumView,
	lessonCaptions: quorumStoreCaptions,
};

/** The shards of a database with their servers and keys, and the ring. The run screen and lessons share it. */
import type { ReactElement } from "react";
import {
	type KeyMap,
	type PlacedKey,
	readKeyMap,
	type Shard,
	type ShardServer,
} from "../../../os/database/view/shard-model.ts";
import { shardStrings as labels } from "../../../os/database/view/shard-strings.ts";
import { hashCount } from "../../../shared/hashing/key-placement.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { Bar } from "../parts/Bar.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { HashRing, type RingArc, type RingMark } from "../parts/HashRing.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import "./keys.css";

interface PictureProps extends CaptionProps {
	/** A lesson has no links to events, and no drawing of the servers beside this picture. */
	readonly isLesson?: boolean;
	/** Makes the servers buttons. */
	readonly selection?: { readonly node: number | null; select(node: number): void } | undefined;
}

/** With more than these, there are only counts, or only ticks on the ring. */
const namedKeysMax = 32;
const namedPointsMax = 48;
const hues = ["var(--hue-0)", "var(--hue-1)", "var(--hue-2)", "var(--hue-3)", "var(--hue-4)", "var(--hue-5)"];

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const colourOf = ({ shards }: KeyMap, shard: string): string =>
	hues[shards.findIndex(({ name }) => name === shard) % hues.length] as string;
const namedKeys = ({ keys }: KeyMap): readonly PlacedKey[] => (keys === null || keys.length > namedKeysMax ? [] : keys);

function listArcs(map: KeyMap): readonly (RingArc & { readonly shard: string })[] {
	const { points, inUse } = map;
	const isLabelled = points.length > inUse.length && points.length <= namedPointsMax;
	return points.map(({ at, node: shard }, index) => ({
		shard,
		fromRatio: (points.at(index - 1)?.at ?? at) / hashCount - (index === 0 ? 1 : 0),
		ratio: at / hashCount,
		colour: colourOf(map, shard),
		label: isLabelled ? shard : undefined,
	}));
}

function listMarks(map: KeyMap): readonly RingMark[] {
	const points = map.points.length === map.inUse.length ? map.points : [];
	return [
		...namedKeys(map).map(({ key, hash, shard, state }): RingMark => {
			const mark = { ratio: hash / hashCount, kind: "key", text: key, note: shard } as const;
			return state === "lost" ? { ...mark, note: labels.keyNotes.lost, tone: "bad" } : mark;
		}),
		...points.map(({ at, node }): RingMark => ({ ratio: at / hashCount, kind: "point", text: labels.point(node, at) })),
	];
}

export function KeysPicture(props: PictureProps): ReactElement {
	const map = readKeyMap(props);
	if (map === null) return <EmptyView />;
	const { shards, inUse, points, keys, isMoving, movedCount, unavailableCount: unavailable } = map;
	const arcs = listArcs(map);
	const wiped = sum(shards.flatMap((shard) => shard.wiped.map(({ count }) => count)));
	const lost = keys?.filter(({ state }) => state === "lost").length ?? wiped;
	const describeShare = ({ name, count }: Shard): string => {
		if (!inUse.includes(name)) return count === 0 ? labels.spare : labels.beingRemoved;
		if (arcs.length === 0) return labels.remainder(inUse.indexOf(name));
		return labels.ringShare(sum(arcs.map(({ shard, fromRatio, ratio }) => (shard === name ? ratio - fromRatio : 0))));
	};
	return (
		<div className="view keys">
			<StatusLine>
				{lost > 0 && <Badge tone="bad" icon="cross" text={keys === null ? labels.wiped(lost) : labels.lost(lost)} />}
				{unavailable > 0 && <Badge tone="bad" icon="down" text={labels.unavailable(unavailable)} />}
				<Badge tone="quiet" icon="disk" text={labels.inUse(inUse.length)} />
				{isMoving && <Badge tone="warning" icon="working" text={labels.moving} />}
				{movedCount > 0 && <Badge tone="quiet" icon="copy" text={labels.moved(movedCount)} />}
			</StatusLine>
			<ul className="keys-shards">
				{shards.map((shard) => (
					<ShardRow key={shard.name} {...props} map={map} shard={shard} share={describeShare(shard)} />
				))}
			</ul>
			{arcs.length > 0 && (
				<HashRing marks={listMarks(map)} arcs={arcs} legend={labels.pointsEach(points.length / inUse.length)} />
			)}
		</div>
	);
}

type RowProps = PictureProps & { readonly map: KeyMap; readonly shard: Shard; readonly share: string };

function ShardRow({ map, shard, share, cluster, isLesson, selection }: RowProps): ReactElement {
	const { name, servers, state, count } = shard;
	const isIdle = count === 0 && !map.inUse.includes(name);
	const loads = servers.flatMap(({ node }) => cluster?.nodes[node] ?? []).filter(({ hasRates }) => hasRates);
	const load = Math.max(0, ...loads.map(({ utilisationRatio }) => utilisationRatio));
	const keys = namedKeys(map).filter((key) => key.shard === name);
	return (
		<li className={`keys-shard is-${isIdle ? "idle" : state}`} style={{ borderInlineStartColor: colourOf(map, name) }}>
			<strong>
				{isLesson ? labels.shard(name) : <FactLink sourceEvents={shard.events}>{labels.shard(name)}</FactLink>}
			</strong>
			{isLesson &&
				servers.map((server) => (
					<Server
						key={server.node}
						{...server}
						isPrimary={server.isPrimary && servers.length > 1}
						selection={selection}
					/>
				))}
			<span className="soft">{isIdle ? share : `${labels.keys(count)}, ${share}`}</span>
			{state !== "up" && !isIdle && <Badge tone="bad" icon="ban" text={labels.shardStates[state]} />}
			{loads.length > 0 && !isIdle && <Bar label={name} ratio={load} tone="accent" text={labels.load(load)} />}
			<p>
				{keys.map(({ key, hash, state: keyState, other }) => (
					<span key={key} className={`keys-key is-${keyState}`}>
						{key} <span className="soft">{map.points.length > 0 ? hash : labels.division(hash, map.inUse.length)}</span>{" "}
						<strong>
							{labels.keyNotes[keyState]} {other}
						</strong>
					</span>
				))}
			</p>
		</li>
	);
}

function Server({
	node,
	name,
	status,
	isPrimary,
	selection,
}: ShardServer & Pick<PictureProps, "selection">): ReactElement {
	const Tag = selection === undefined ? "span" : "button";
	const button = selection && { "aria-pressed": selection.node === node, onClick: () => selection.select(node) };
	return (
		<Tag className={selection ? "keys-server button" : "keys-server"} data-nodes={node} {...button}>
			{name}{" "}
			{status !== "up" ? <StatusBadge status={status} /> : isPrimary && <span className="soft">{labels.primary}</span>}
		</Tag>
	);
}

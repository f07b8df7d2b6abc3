/** View model for streaming: players, edge caches, name servers and audiences. Covers only each player's current film. Pure. */
import { audienceStated, cacheStated, filmStalled, playerStated, segmentLoaded, serverChecked } from "../../../os/edge/fact-names.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { entriesOf } from "../parts/members.ts";
import { listIn, numberIn, type TypedEntry, textIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const streamingFacts = [playerStated, segmentLoaded, filmStalled, cacheStated, serverChecked, audienceStated];

export interface LoadedSegment {
	readonly segment: number;
	readonly from: string;
	readonly tries: number;
	/** Duration of the successful attempt. */
	readonly tryUs: number;
	/** The edge that answered, its cache result, and the time at the edge and origin; "" and 0 where not involved. */
	readonly edge: string;
	readonly did: string;
	readonly edgeUs: number;
	readonly originUs: number;
	/** The origin that served the segment; "" on a cache hit. */
	readonly origin: string;
	/** Quality level; 0 is the best. */
	readonly rendition: number;
	/** Bit rate; 0 if not published. */
	readonly kilobitsPerSecond: number;
	readonly index: number;
}

/** A node on a segment's route, with its self time, which excludes later hops. */
export interface Hop {
	readonly at: string;
	/** "road" (network time, on the player), "passed" (forwarded), a cache result, or "read" (from the origin's disk). */
	readonly did: string;
	/** Null for a forwarding node, whose time is counted as network time. */
	readonly selfUs: number | null;
}

export interface Stall {
	/** Index of the source event. */
	readonly index: number;
	readonly positionUs: number;
	readonly us: number;
}

export interface PlayerState {
	readonly node: number;
	readonly name: string;
	readonly film: string;
	readonly phase: string;
	readonly positionUs: number;
	readonly bufferedUs: number;
	readonly bufferMaxUs: number;
	readonly lengthUs: number;
	readonly stalls: number;
	readonly stalledUs: number;
	readonly server: string;
	readonly index: number;
	/** In playback order. */
	readonly segments: readonly LoadedSegment[];
	readonly stallsAt: readonly Stall[];
	/** In order of first use. */
	readonly servers: readonly string[];
}

export interface CacheState {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	readonly policy: string;
	readonly bytes: number;
	readonly capacityBytes: number;
	readonly hits: number;
	/** Requests that waited for a pending fetch of the same segment. */
	readonly joined: number;
	readonly misses: number;
	/** Share of requests that did not reach the origin; null before the first request. */
	readonly ratio: number | null;
	readonly index: number;
}

export interface ServerHealth {
	readonly server: string;
	/** Name servers that report the server as healthy or unhealthy. */
	readonly healthy: readonly string[];
	readonly unhealthy: readonly string[];
	/** Indexes of the source events. */
	readonly healthyIndexes: readonly number[];
	readonly unhealthyIndexes: readonly number[];
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

export function playersOf(props: ModelInput): readonly PlayerState[] {
	const segments = entriesOf(props, segmentLoaded);
	const stalls = entriesOf(props, filmStalled);
	return entriesOf(props, playerStated)
		.map((state) => readPlayer(state, { segments, stalls, name: props.plan.nodes[state.node]?.name ?? "" }))
		.sort((a, b) => a.node - b.node);
}

interface PlayerFacts {
	readonly segments: readonly TypedEntry<typeof segmentLoaded>[];
	readonly stalls: readonly TypedEntry<typeof filmStalled>[];
	readonly name: string;
}

function readPlayer({ node, value, index }: TypedEntry<typeof playerStated>, facts: PlayerFacts): PlayerState {
	const playbackId = textIn(value, "play");
	const isOfCurrentPlay = (entry: TypedEntry<typeof segmentLoaded | typeof filmStalled>): boolean =>
		entry.node === node && textIn(entry.value, "play") === playbackId;
	const segments = facts.segments
		.filter(isOfCurrentPlay)
		.map(toSegment)
		.sort((a, b) => a.segment - b.segment);
	return {
		node,
		name: facts.name,
		film: textIn(value, "film"),
		phase: textIn(value, "phase"),
		positionUs: numberIn(value, "positionUs"),
		bufferedUs: numberIn(value, "bufferedUs"),
		bufferMaxUs: numberIn(value, "bufferMaxUs"),
		lengthUs: numberIn(value, "lengthUs"),
		stalls: numberIn(value, "stalls"),
		stalledUs: numberIn(value, "stalledUs"),
		server: textIn(value, "server"),
		index,
		segments,
		stallsAt: facts.stalls
			.filter(isOfCurrentPlay)
			.map((stall): Stall => ({ index: stall.index, positionUs: numberIn(stall.value, "positionUs"), us: numberIn(stall.value, "us") })),
		servers: [...new Set(segments.map(({ from }) => from))],
	};
}

function toSegment({ value, index }: TypedEntry<typeof segmentLoaded>): LoadedSegment {
	const [edge, origin] = listIn(value, "hops");
	const isOrigin = (hop: PlainValue | undefined): boolean => textIn(hop, "did") === "read";
	return {
		segment: numberIn(value, "segment"),
		from: textIn(value, "from"),
		tries: numberIn(value, "tries"),
		tryUs: numberIn(value, "tryUs"),
		edge: isOrigin(edge) ? "" : textIn(edge, "at"),
		did: isOrigin(edge) ? "" : textIn(edge, "did"),
		edgeUs: isOrigin(edge) ? 0 : numberIn(edge, "us"),
		originUs: isOrigin(edge) ? numberIn(edge, "us") : numberIn(origin, "us"),
		origin: textIn(isOrigin(edge) ? edge : origin, "at"),
		rendition: numberIn(value, "rendition"),
		kilobitsPerSecond: numberIn(value, "kilobitsPerSecond"),
		index,
	};
}

/** The published route from the player to the node that had the segment. */
export function hopsOf({ from, edge, did, tryUs, edgeUs, originUs, origin }: LoadedSegment, player: string): readonly Hop[] {
	const frontDoor: readonly Hop[] = from === edge || from === origin ? [] : [{ at: from, did: "passed", selfUs: null }];
	return [
		{ at: player, did: "road", selfUs: Math.max(0, tryUs - Math.max(edgeUs, originUs)) },
		...frontDoor,
		...(edge === "" ? [] : [{ at: edge, did, selfUs: Math.max(0, edgeUs - originUs) }]),
		...(origin === "" ? [] : [{ at: origin, did: "read", selfUs: originUs }]),
	];
}

export function cachesOf(props: ModelInput): readonly CacheState[] {
	return entriesOf(props, cacheStated)
		.map(({ node, value, index }): CacheState => {
			const [hits, joined, misses] = [numberIn(value, "hits"), numberIn(value, "joined"), numberIn(value, "misses")];
			const requests = hits + joined + misses;
			const common = { node, name: props.plan.nodes[node]?.name ?? "", status: props.statusOf(node), policy: textIn(value, "policy") };
			const usage = { bytes: numberIn(value, "bytes"), capacityBytes: numberIn(value, "capacityBytes") };
			return { ...common, ...usage, index, hits, joined, misses, ratio: requests === 0 ? null : (hits + joined) / requests };
		})
		.sort((a, b) => a.node - b.node);
}

export function serverHealthOf(props: ModelInput): readonly ServerHealth[] {
	const reports = entriesOf(props, serverChecked).filter(({ node }) => props.statusOf(node) === "up");
	const servers = [...new Set(reports.map(({ key }) => key))].sort();
	const reportsFor = (server: string, isHealthy: boolean): readonly FactEntry[] =>
		reports.filter(({ key, value }) => key === server && (textIn(value, "state") === "up") === isHealthy);
	const namesOf = (entries: readonly FactEntry[]): readonly string[] => entries.map(({ node }) => props.plan.nodes[node]?.name ?? "");
	const indexesOf = (entries: readonly FactEntry[]): readonly number[] => entries.map(({ index }) => index);
	return servers.map((server): ServerHealth => {
		const [healthyReports, unhealthyReports] = [reportsFor(server, true), reportsFor(server, false)];
		return {
			server,
			healthy: namesOf(healthyReports),
			unhealthy: namesOf(unhealthyReports),
			healthyIndexes: indexesOf(healthyReports),
			unhealthyIndexes: indexesOf(unhealthyReports),
		};
	});
}

export interface AudienceState {
	readonly name: string;
	readonly viewers: number;
	readonly playing: number;
	readonly stalled: number;
	readonly finished: number;
	readonly stalls: number;
	readonly index: number;
}

export function audiencesOf(props: ModelInput): readonly AudienceState[] {
	return entriesOf(props, audienceStated).map(
		({ node, value, index }): AudienceState => ({
			name: props.plan.nodes[node]?.name ?? "",
			viewers: numberIn(value, "viewers"),
			playing: numberIn(value, "playing"),
			stalled: numberIn(value, "stalled"),
			finished: numberIn(value, "finished"),
			stalls: numberIn(value, "stalls"),
			index,
		}),
	);
}

/** UI strings for the video streaming view. */

import type { FactValue } from "../../../shared/fact.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatMilliseconds, formatRunningTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { formatPosition } from "../../../shared/view/film-screen.ts";
import type { audienceStated, cacheStated } from "../fact-names.ts";
import type { CacheState, Hop, PlayerState } from "./model.ts";

export const filmTimelineStrings = {
	buffer: (us: number) => `Buffer: ${formatRunningTime(us)}`,
	empty: "Buffer: empty",
	timelineLabel: "The film, and where it came from",
	playhead: "now",
	crash: "crash",
	stall: (us: number) => `no picture for ${formatRunningTime(us)}`,
	part: (city: string, isPlayed: boolean) => `${isPlayed ? "seen" : "loaded"}, from ${city}`,
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const streamingCaptionStrings = {
	streamingTo: (name: string) => `streaming to ${name}`,
	film: (phase: string) => (phase === "playing" || phase === "stalled" ? phase : `film ${phase}`),
	playing: (count: number) => `${formatThousands(count)} watching`,
	stalled: (count: number) => `${formatThousands(count)} stalled`,
	cached: (count: number) => `${pluralise(count, "item")} cached`,
	films: (count: number) => pluralise(count, "film"),
	/** Rounded down, so that 100% means no miss. */
	hits: ({ hits, requestCount }: Pick<CacheState, "hits" | "requestCount">) =>
		`${Math.floor((100 * hits) / requestCount)}% cache hits`,
	noCache: "no cache",
	source: ({ name, server }: { readonly name: string; readonly server: string }) =>
		`${name} gets the film from ${server}`,
	sends: "sends the film",
	fromBuffer: (name: string) => `${name} plays from its buffer`,
	hasStalled: (name: string) => `${name}’s buffer has run out`,
} as const;

export const edgeOutlineStrings = {
	names: { title: "Name service", name: "the name service" },
	viewers: { title: "Other viewers", name: "the audience" },
} as const;

export const edgeLessonStrings = {
	caches: (region: string) => `Caches in ${region}`,
	cached: (count: number) => (count === 0 ? "cache empty" : pluralise(count, "piece")),
	full: "cache full",
	nameService: "name service",
	origin: "origin server",
	door: "load balancer",
} as const;

const hopActions: { readonly [action: string]: string } = {
	road: "network",
	passed: "forwarded",
	hit: "cache hit",
	stale: "expired copy",
	miss: "cache miss",
	joined: "waited",
	read: "disk read",
};

const describeHop = ({ nodeName, action, selfUs }: Hop): string =>
	`${nodeName} (${hopActions[action]}${selfUs === null ? "" : `, ${formatMilliseconds(selfUs)}`})`;

export const edgeDetailStrings = {
	film: "Film",
	position: ({ film, positionUs, lengthUs }: PlayerState) =>
		`“${film}”, ${formatPosition(positionUs)} of ${formatPosition(lengthUs)}`,
	stalls: "Stalls",
	stalled: ({ stalls, stalledUs }: PlayerState) =>
		stalls === 0 ? "none" : `${formatThousands(stalls)}, for ${formatRunningTime(stalledUs)} in total`,
	route: (number: number) => `Route of piece ${number}`,
	hops: (hops: readonly Hop[]) => hops.map(describeHop).join(" → "),
	cache: "Cache",
	usage: ({ things, bytes, capacityBytes }: FactValue<typeof cacheStated>) =>
		`${pluralise(things, "item")}, ${Math.round((100 * bytes) / Math.max(1, capacityBytes))}% full`,
	requests: "Cache requests",
	results: ({ hits, misses, joined }: FactValue<typeof cacheStated>) =>
		`${pluralise(hits, "hit")}, ${pluralise(misses, "miss", "misses")}, ${formatThousands(joined)} waited for the same fetch`,
	health: { unknown: "not checked yet", up: "believed up", down: "believed down" },
	viewers: "Viewers",
	audience: ({ playing, stalled, finished, stalls }: FactValue<typeof audienceStated>) =>
		`${playing} watching, ${stalled} stalled, ${finished} finished; ${pluralise(stalls, "stall")} so far`,
} as const;

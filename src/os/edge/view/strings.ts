/** UI strings for the video streaming view. */

import { pluralise } from "../../../shared/plural.ts";
import { formatRunningTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";

const formatPosition = (us: number): string => {
	const wholeSeconds = Math.floor(us / 1_000_000);
	return `${Math.floor(wholeSeconds / 60)}:${String(wholeSeconds % 60).padStart(2, "0")}`;
};

export const streamingStrings = {
	/** For the lesson drawing. */
	lesson: {
		label: "The film",
		cities: "Cities with servers",
		serving: "sends the film",
		ready: "ready",
		down: "all servers crashed",
		screens: { starting: "No film yet", playing: "The film plays", stopped: "No picture", finished: "The end" },
		position: formatPosition,
		totalStall: (us: number) => `${formatRunningTime(us)} without picture`,
		buffer: (us: number) => `Buffer: ${formatRunningTime(us)}`,
		empty: "Buffer: empty",
		timelineLabel: "The film, and where it came from",
		playhead: "now",
		crash: "crash",
		stall: (us: number) => `no picture for ${formatRunningTime(us)}`,
		part: (city: string, isPlayed: boolean) => `${isPlayed ? "seen" : "loaded"}, from ${city}`,
	},
	title: "Streaming",
	withoutViewers: { title: "Caches", description: "Shows how often each cache could answer from its own copy." },
	description: "Shows which server sent each segment of the film, and the route it took.",
	phases: {
		starting: "starting",
		playing: "playing",
		stalled: "stalled",
		finished: "finished",
		failed: "failed",
		stopped: "stopped",
	} as {
		readonly [phase: string]: string;
	},
	noPlayer: "No player has started",
	filmTitle: (player: string, film: string) => `“${film}” on ${player}, by segment`,
	position: (atUs: number, lengthUs: number) => `${formatPosition(atUs)} of ${formatPosition(lengthUs)}`,
	neverStalled: "no stalls",
	stalled: (us: number, stalls: number) => `${pluralise(stalls, "stall")}, ${formatRunningTime(us)} in total`,
	from: (server: string) => `from ${server}`,
	buffer: "Buffer",
	bufferText: (us: number) => `${formatRunningTime(us)} ahead`,
	strip: "Segments of the film and their servers",
	stripSummary: (servers: readonly string[]) =>
		servers.length === 0 ? "no segments yet" : `segments from ${servers.join(", ")}`,
	servedBy: (server: string, segments: number) => `${server}: ${pluralise(segments, "segment")}`,
	notLoaded: "not loaded",
	buffered: "loaded, not played yet",
	stallAt: (us: number) => `stalled for ${formatRunningTime(us)} here`,
	bitRate: (kilobits: number, rendition: number) => `${kilobits} kbit/s${rendition > 0 ? ", lower quality" : ""}`,
	source: (from: string, kilobits: number, rendition: number) =>
		`from ${from}${kilobits > 0 ? `, ${kilobits} kbit/s` : ""}${rendition > 0 ? ", lower quality" : ""}`,
	lowQualityCount: (segments: number) => `${pluralise(segments, "segment")} in lower quality`,
	lowQuality: "lower quality",
	hops: "Route of the latest segments",
	segment: (number: number) => `segment ${number}`,
	route: (segment: number) => `Nodes on the route of segment ${segment}`,
	/** By the hop's action. `road` is network time; `joined` is a request joined with a pending fetch. */
	hop: {
		road: "network",
		passed: "forwarded",
		hit: "cache hit",
		miss: "cache miss",
		joined: "waited",
		read: "disk read",
	} as {
		readonly [action: string]: string;
	},
	latencyParts: { road: "network", here: "edge", origin: "origin" },
	cacheResults: { hit: "cache hit", miss: "cache miss", joined: "waited" } as { readonly [action: string]: string },
	attempts: (count: number) => pluralise(count, "attempt"),
	caches: "Caches",
	cacheColumns: { edge: "Edge", hits: "Hits", counts: "Hit · waited · miss", usage: "Full" },
	cacheLegend: { hit: "hit", joined: "waited for the same fetch", miss: "miss" },
	unused: "unused",
	counts: ({ hits, joined, misses }: { readonly hits: number; readonly joined: number; readonly misses: number }) =>
		`${hits} · ${joined} · ${misses}`,
	ratioText: (ratio: number) => `${Math.round(ratio * 100)}%`,
	health: "Health of the servers",
	healthy: (server: string) => `${server} is healthy`,
	wronglyHealthy: (server: string) => `${server} is not running, but still counts as healthy`,
	unhealthy: (server: string) => `${server} is not healthy`,
	reportedBy: (names: string) => `reported by ${names}`,
	audience: "Other viewers",
	watching: (playing: number, viewers: number) => `${playing} of ${pluralise(viewers, "viewer")} watching`,
	stalledViewers: (stalled: number) => `${stalled} stalled`,
	finished: (finished: number) => `${finished} finished`,
	stallCount: (stalls: number) => (stalls === 0 ? "no stalls so far" : `${pluralise(stalls, "stall")} so far`),
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const streamingCaptionStrings = {
	film: (phase: string) => `film ${phase}`,
	playing: (count: number) => `${formatThousands(count)} watching`,
	stalled: (count: number) => `${formatThousands(count)} stalled`,
	hits: (percent: number) => `${percent}% cache hits`,
	source: ({ name, server }: { readonly name: string; readonly server: string }) =>
		`${name} gets the film from ${server}`,
	fromBuffer: (name: string) => `${name} plays from its buffer`,
	hasStalled: (name: string) => `${name}’s buffer has run out`,
} as const;

export const edgeOutlineStrings = {
	names: { title: "Name service", name: "the name service" },
	viewers: { title: "Other viewers", name: "the audience" },
	legend: "film in the buffer",
	buffered: (time: string) => [`${time} in the buffer`, `${time} left`, time],
} as const;

/** What a failing run has between a fault and its harm, and its twin, the run without the fault, lacks. Pure. */

import type { Decision } from "../../../shared/narration/decision.ts";
import { importances, type Occurrence } from "../../../shared/narration/turning-point.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { backlogLevels, highestCount } from "./backlog.ts";
import { lateLimits } from "./lateness.ts";
import { type Channel, channelKey, type Exchange, never, type Trace } from "./trace.ts";
import type { TracedRun } from "./tracer.ts";

/** Two runs, and the period in which they are compared. Both ends are included. */
export interface RunPair {
	readonly failing: TracedRun;
	readonly twin: TracedRun;
	/** The nodes that stand for users. */
	readonly clients: ReadonlySet<number>;
	readonly fromUs: number;
	readonly toUs: number;
}

/** One time at which a difference showed. */
export interface Sign {
	readonly atUs: number;
	/** Log index in the failing run; null for a message that only the twin has. */
	readonly index: number | null;
}

interface Common {
	/** Differences with the same key share a sentence. */
	readonly key: string;
	/** The node whose doing it is. */
	readonly origin: number;
	/** The node that feels it. */
	readonly target: number;
	/** In order of time. Never empty. */
	readonly signs: readonly Sign[];
}

/**
 * - `lost`, `refused`, `late`: of the messages or their answers.
 * - `stale`: calls that were late on their way, which concerns their receiver too.
 * - `more`, `silent`: far more messages than in the twin, or next to none.
 */
export interface TrafficDifference extends Common {
	readonly kind: "lost" | "refused" | "late" | "stale" | "more" | "silent";
	readonly channel: Channel;
	/** Those of the signs; the twin's if it is `silent`. */
	readonly exchanges: readonly Exchange[];
}

/** Turning points with one wording. */
export interface StateDifference extends Common {
	readonly kind: "state";
	readonly occurrences: readonly Occurrence[];
	/** Of the first one among the run's turning points, because one event can have several. */
	readonly position: number;
}

/** Timeouts, retries or changes of ownership with one code. */
export interface DecisionDifference extends Common {
	readonly kind: "decision";
	readonly first: Decision;
	readonly isOfClient: boolean;
	/** It changes a state: an ownership, or one that has a turning point. */
	readonly isLasting: boolean;
}

export type Difference =
	TrafficDifference | StateDifference | DecisionDifference | (Common & { readonly kind: "overload" | "backlog" });

/** Any change to a run shifts its timing, so the twin can have the same decision this much earlier or later. */
export const shiftUs = usPerSecond / 2;
/** Smaller differences between two counts are mostly chance. */
const countRatioMin = 2;
/** In standard deviations of a Poisson count. */
const surplusMin = 1.5;
const silence = { missingMin: 2, presentRatioMax: 0.1 } as const;
const differencesPerKindMax = 1_000;
const queuedCountMin = 3;
const backlogCountMin = 10;
/** A node that is near its limit is overloaded by this much of its usual demand. */
export const demandRatioMin = 1.2;

export const exceeds = (count: number, twinCount: number): boolean => count > countRatioMin * twinCount;

export const isWithin = (atUs: number, { fromUs, toUs }: Pick<RunPair, "fromUs" | "toUs">): boolean =>
	atUs >= fromUs && atUs <= toUs;

const bySign = (a: Sign, b: Sign): number => a.atUs - b.atUs;

/** The stretch in which `many` has the most messages beyond a multiple of those of `few`; null if chance explains it. */
function findSurplus(
	many: readonly Exchange[],
	few: readonly Exchange[],
	ratio: number,
): { fromUs: number; toUs: number } | null {
	const steps = [
		...few.map(({ sentUs }) => ({ atUs: sentUs, gain: -ratio })),
		...many.map(({ sentUs }) => ({ atUs: sentUs, gain: 1 })),
	].sort((a, b) => a.atUs - b.atUs);
	let best = { sum: 0, fromUs: 0, toUs: 0 };
	let sum = 0;
	let fromUs = 0;
	for (const { atUs, gain } of steps) {
		if (sum <= 0) fromUs = atUs;
		sum = Math.max(0, sum) + gain;
		if (sum > best.sum) best = { sum, fromUs, toUs: atUs };
	}
	return best.sum >= Math.max(1, surplusMin * Math.sqrt(few.length)) ? best : null;
}

function toDifference(
	kind: TrafficDifference["kind"],
	channel: Channel,
	found: readonly (Sign & { readonly exchange: Exchange })[],
): readonly TrafficDifference[] {
	if (found.length === 0) return [];
	const { from, to, label, isCall } = channel;
	const isFeltByCaller = isCall && (kind === "lost" || kind === "refused" || kind === "late");
	const [origin, target] = isFeltByCaller ? [to, from] : [from, to];
	const signs = found.toSorted(bySign);
	const exchanges = signs.map(({ exchange }) => exchange);
	return [{ kind, key: `${kind} ${isCall} ${label}`, origin, target, signs, channel, exchanges }];
}

function troublesOf(
	channel: Channel,
	twinChannel: Channel | undefined,
	runs: RunPair,
	limitUs: number,
): readonly TrafficDifference[] {
	const overdueUs = ({ sentUs, lostUs }: Exchange, endUs: number): number =>
		lostUs === never && endUs - sentUs > limitUs ? sentUs + limitUs : never;
	const timesOf: readonly (readonly [TrafficDifference["kind"], (exchange: Exchange) => number])[] = [
		["lost", ({ lostUs }) => lostUs],
		["refused", ({ isRefused, endUs }) => (isRefused ? endUs : never)],
		["late", (exchange) => overdueUs(exchange, exchange.endUs)],
		["stale", (one) => (channel.isCall && overdueUs(one, one.arrivedUs) !== never ? one.arrivedUs : never)],
	];
	return timesOf.flatMap(([kind, timeOf]) => {
		const isHit = (exchange: Exchange): boolean => isWithin(timeOf(exchange), runs);
		const hits = channel.exchanges.filter(isHit);
		if (!exceeds(hits.length, twinChannel?.exchanges.filter(isHit).length ?? 0)) return [];
		const hasOwnEvent = kind === "lost" || kind === "refused";
		const signs = hits.map((exchange) => {
			return { atUs: timeOf(exchange), index: hasOwnEvent ? exchange.endIndex : exchange.index, exchange };
		});
		return toDifference(kind, channel, signs);
	});
}

function volumesOf(
	channel: Channel,
	twinChannel: Channel | undefined,
	runs: RunPair,
	ratio: number,
): readonly TrafficDifference[] {
	const sentIn = (exchanges: readonly Exchange[], period: Pick<RunPair, "fromUs" | "toUs"> | null): Exchange[] =>
		period === null ? [] : exchanges.filter(({ sentUs }) => isWithin(sentUs, period));
	const own = sentIn(channel.exchanges, runs);
	const usual = sentIn(twinChannel?.exchanges ?? [], runs);
	const extra = sentIn(own, findSurplus(own, usual, ratio));
	const gap = channel.isCall ? null : findSurplus(usual, own, countRatioMin);
	const missing = sentIn(usual, gap);
	const isSilent =
		missing.length >= silence.missingMin && sentIn(own, gap).length <= missing.length * silence.presentRatioMax;
	const extraSigns = extra.map((exchange) => ({ atUs: exchange.sentUs, index: exchange.index, exchange }));
	const missingSigns = missing.map((exchange) => ({ atUs: exchange.sentUs, index: null, exchange }));
	return [
		...toDifference("more", channel, extraSigns),
		...toDifference("silent", channel, isSilent ? missingSigns : []),
	];
}

/** Each channel of either run, with its twin. */
function pairChannels({ failing, twin }: RunPair): readonly (readonly [Channel, Channel | undefined])[] {
	const own = new Map(failing.channels.map((channel) => [channelKey(channel), channel]));
	const usual = new Map(twin.channels.map((channel) => [channelKey(channel), channel]));
	const unused = [...usual].flatMap(([key, channel]) => (own.has(key) ? [] : { ...channel, exchanges: [] }));
	return [...own.values(), ...unused].map((channel) => [channel, usual.get(channelKey(channel))]);
}

/** Of the nodes that answer late by themselves. Calls also pile up at one that waits for others, which says nothing new. */
function backlogsOf(troubles: readonly TrafficDifference[], runs: RunPair): readonly Difference[] {
	const waiting = new Set(
		troubles.flatMap(({ kind, channel }) => (channel.isCall && kind !== "refused" ? channel.from : [])),
	);
	const slow = new Set(troubles.flatMap(({ kind, channel }) => (channel.isCall && kind === "late" ? channel.to : [])));
	return [...slow].flatMap((node) => {
		if (waiting.has(node)) return [];
		const usualCount = highestCount(backlogLevels(runs.twin, node, runs.toUs));
		const signs = backlogLevels(runs.failing, node, runs.toUs).filter(
			({ atUs, count }) => atUs >= runs.fromUs && count >= backlogCountMin && exceeds(count, usualCount),
		);
		return signs.length === 0 ? [] : { kind: "backlog", key: "backlog", origin: node, target: node, signs };
	});
}

function overloadsOf(runs: RunPair): readonly Difference[] {
	const byNode = ({ queuedWork }: Trace): ReadonlyMap<number, Trace["queuedWork"]> =>
		Map.groupBy(
			queuedWork.filter(({ askedUs, finishedUs }) => askedUs >= runs.fromUs && finishedUs <= runs.toUs),
			({ node }) => node,
		);
	const usual = byNode(runs.twin);
	return [...byNode(runs.failing)].flatMap(([node, works]) => {
		if (works.length < queuedCountMin || !exceeds(works.length, usual.get(node)?.length ?? 0)) return [];
		const signs = works.map(({ askedUs, index }) => ({ atUs: askedUs, index })).sort(bySign);
		return { kind: "overload", key: "overload", origin: node, target: node, signs };
	});
}

/** Without its numbers, which differ between any two runs. */
const wordingOf = ({ topic, tone, commonText, text }: Occurrence): string =>
	`${topic} ${tone} ${commonText || text.replaceAll(/\d[\d.,]*/g, "0")}`;

const isState = ({ owner, tone, importance, nodes }: Occurrence): boolean =>
	owner === null && tone !== "repair" && nodes.length > 0 && (tone !== "progress" || importance > importances.minor);

/** Those that the twin lacks, or has far less often. */
function states(runs: RunPair): readonly StateDifference[] {
	const identityOf = (occurrence: Occurrence): string => `${wordingOf(occurrence)} ${occurrence.nodes}`;
	const group = (run: TracedRun, toUs: number): ReadonlyMap<string, readonly Occurrence[]> =>
		Map.groupBy(
			run.turningPoints.filter((one) => isState(one) && isWithin(one.atUs, { fromUs: runs.fromUs, toUs })),
			identityOf,
		);
	const usual = group(runs.twin, runs.toUs + shiftUs);
	return [...group(runs.failing, runs.toUs)].flatMap(([identity, all]) => {
		const twins = usual.get(identity) ?? [];
		const occurrences = all.filter(({ atUs }) => !twins.some((twin) => twin.atUs === atUs));
		const [first] = occurrences;
		if (first === undefined || !exceeds(all.length, twins.length)) return [];
		// What goes wrong at a client is the harm itself.
		if (first.tone !== "progress" && first.nodes.every((node) => runs.clients.has(node))) return [];
		const node = first.nodes[0] as number;
		const position = runs.failing.turningPoints.indexOf(first);
		return {
			kind: "state",
			key: wordingOf(first),
			origin: node,
			target: node,
			signs: occurrences,
			occurrences,
			position,
		};
	});
}

function decisions(runs: RunPair): readonly DecisionDifference[] {
	const group = (run: TracedRun, toUs: number): ReadonlyMap<string, readonly Decision[]> =>
		Map.groupBy(
			run.decisions.filter(({ atUs }) => isWithin(atUs, { fromUs: runs.fromUs, toUs })),
			({ code, node, about }) => `${code} ${node} ${about}`,
		);
	const usual = group(runs.twin, runs.toUs + shiftUs);
	return [...group(runs.failing, runs.toUs)].flatMap(([identity, signs]) => {
		const first = signs[0] as Decision;
		if (!exceeds(signs.length, usual.get(identity)?.length ?? 0)) return [];
		const { code: key, node } = first;
		const traits = { isOfClient: runs.clients.has(node), isLasting: first.kind === "ownership" };
		return { kind: "decision", key, origin: node, target: node, signs, first, ...traits };
	});
}

export const isMajor = (difference: Difference): boolean =>
	difference.kind === "state" && difference.occurrences[0]?.importance === importances.major;

/** Where a turning point and a decision tell one event, the major turning point has more detail, and else the decision. */
function actionsOf(runs: RunPair): readonly Difference[] {
	const [turningPoints, decided] = [states(runs), decisions(runs)];
	const indicesOf = (differences: readonly Difference[]): ReadonlySet<number | null> =>
		new Set(differences.flatMap(({ signs }) => signs.map(({ index }) => index)));
	const [told, decisionIndices] = [indicesOf(turningPoints), indicesOf(decided)];
	const majors = turningPoints.filter(isMajor).flatMap(({ occurrences }) => occurrences);
	const hasMajor = ({ index, atUs, about }: Decision): boolean =>
		majors.some((major) => major.index === index || (major.atUs === atUs && major.nodes.includes(about)));
	return [
		...turningPoints.filter((state) => isMajor(state) || !decisionIndices.has(state.signs[0]?.index ?? null)),
		...decided
			.filter(({ first }) => first.kind !== "ownership" || !hasMajor(first))
			.map((one) => ({ ...one, isLasting: one.isLasting || told.has(one.first.index) })),
	];
}

/** Bounds the search for a path in a cluster whose nodes all talk to each other. */
function strongest(differences: readonly Difference[]): readonly Difference[] {
	if (differences.length <= differencesPerKindMax) return differences;
	return differences.toSorted((a, b) => b.signs.length - a.signs.length).slice(0, differencesPerKindMax);
}

export function findDifferences(runs: RunPair): readonly Difference[] {
	const channels = pairChannels(runs);
	const limitUsOf = lateLimits(runs.twin);
	const troubles = channels.flatMap(([own, usual]) => troublesOf(own, usual, runs, limitUsOf(own)));
	const loads = [...overloadsOf(runs), ...backlogsOf(troubles, runs)];
	const loaded = new Set(loads.map(({ origin }) => origin));
	const volumes = channels.flatMap(([channel, twinChannel]) =>
		volumesOf(channel, twinChannel, runs, loaded.has(channel.to) ? demandRatioMin : countRatioMin),
	);
	return [actionsOf(runs), loads, troubles, volumes].flatMap(strongest);
}

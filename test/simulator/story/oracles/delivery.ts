/** The oracles of the film's delivery, the search and the distributed computation. */
import { partUnanswered, workDone } from "../../../../src/os/coupling/fact-names.ts";
import { serverChecked } from "../../../../src/os/edge/fact-names.ts";
import { arrivalUs, isAnswered, type TrueMessage } from "../run-truth.ts";
import { areSilent, arrived, bodyOf, drawn, facts, hasCrashed, isSet, sent, settingOf } from "./history.ts";
import {
	type Claims,
	counts,
	durationUsOf,
	isAmong,
	isDuration,
	numberOf,
	type Oracles,
	speaks,
	type Told,
} from "./oracle.ts";

const which = "which is (?:down|paused|out of reach)";

const staysWith = (told: Told, viewer: string, to: string): Claims => ({
	...speaks(told, viewer),
	...areSilent(told, [to]),
	"its request goes there": drawn(told, { name: "http.request", from: viewer, to }).length > 0,
});

const addressesIn = (lookup: TrueMessage | undefined): readonly unknown[] =>
	[bodyOf(lookup?.replies[0]).addresses].flat().filter(Boolean);

const answeredLookups = (told: Told, viewer: string): readonly TrueMessage[] =>
	sent(told, { name: "names.resolve", from: viewer }).filter((lookup) => isAnswered(lookup, told.atUs));

const getsWrongResult = (told: Told, node: string, got: string, expected: string): Claims => ({
	...speaks(told, node),
	"it has that result": facts(told, workDone, node).some(
		({ body }) => body.got === numberOf(got) && body.expected === numberOf(expected),
	),
});

const missesPart = (told: Told, node: string, worker: string, onSilence: string): Claims => ({
	...speaks(told, node),
	...isSet(told, "coupling-lead", "onSilence", onSilence),
	"that worker left a part unanswered": facts(told, partUnanswered, node).some(({ body }) => body.worker === worker),
});

/** All requests of the drawn query. */
function partsOf(told: Told): readonly (readonly TrueMessage[])[] {
	const { query } = bodyOf(drawn(told, { name: "search.part" })[0]);
	const requests = sent(told, { name: "search.part", from: told.node }).filter((one) => bodyOf(one).query === query);
	return [...Map.groupBy(requests, (one) => bodyOf(one).part).values()];
}

export const deliveryOracles: Oracles = {
	"edge.noFailover": {
		[`NODE stays with NODE, ${which}: it never asks for another address.`]: (told, viewer, server) => ({
			...staysWith(told, viewer, server),
			...isSet(told, told.truth.nodesOf("player").includes(viewer) ? "player" : "audience", "failover", "off"),
		}),
	},
	"edge.bufferEmpty": { [`The buffer runs out while NODE waits for NODE, ${which}.`]: staysWith },
	"edge.oldAddress": {
		[`NODE stays with NODE, ${which}: it has not been given another address.`]: (told, viewer, server) => ({
			...staysWith(told, viewer, server),
			"its last answer has that address": addressesIn(answeredLookups(told, viewer).at(-1)).includes(server),
		}),
	},
	"edge.cachedAddress": {
		[`NODE stays with NODE, ${which}: its cached address is valid for another DURATION.`]: (
			told,
			viewer,
			server,
			left,
		) => ({
			...staysWith(told, viewer, server),
			"an answer with that address lasts so long": answeredLookups(told, viewer).some(
				(lookup) =>
					addressesIn(lookup).includes(server) &&
					isDuration(left, lookup.atUs + Number(bodyOf(lookup.replies[0]).ttlUs) - told.atUs),
			),
		}),
	},
	"edge.wrongAddress": {
		"NODE sends NODE to NODE: (it makes no health checks|its health checks have not shown a fault).": (
			told,
			node,
			viewer,
			server,
			why,
		) => {
			const lookup = drawn(told, { name: "names.resolve", from: viewer, to: node }).at(-1);
			const check = facts(told, serverChecked, node).findLast(
				({ atUs, body }) => body.key === server && atUs <= (lookup?.replies[0]?.atUs ?? 0),
			);
			return {
				...speaks(told, node),
				...areSilent(told, [server], viewer),
				"it gave that address": addressesIn(lookup).includes(server),
				[why]: why.includes("makes no")
					? sent(told, { name: "http.health", from: node }).length === 0
					: check?.body.state !== "down",
			};
		},
	},
	"edge.noAddress": {
		"NODE has no address: it knows no working server for this name.": (told, node) => ({
			...speaks(told, node),
			"it gave no address": drawn(told, { name: "names.resolve", to: node }).some(
				(lookup) => lookup.replies.length > 0 && addressesIn(lookup).length === 0,
			),
		}),
	},
	"edge.noOrigin": {
		[`NODE has a cache miss: it needs NODE, ${which}.`]: (told, node, origin) => ({
			...speaks(told, node),
			...areSilent(told, [origin]),
			"it asks that origin":
				told.truth.nodesOf("origin").includes(origin) && drawn(told, { from: node, to: origin }).length > 0,
		}),
	},
	"edge.slowLink": {
		"The network is too slow for NODE: a segment from NODE spends at least DURATION in transit.": (
			told,
			viewer,
			server,
			duration,
		) => ({
			...speaks(told, viewer),
			"a drawn answer takes so long": told.drawn
				.filter(({ from, to }) => from === server && to === viewer)
				.some((one) => {
					const transitUs = (one.drops[0]?.atUs ?? arrivalUs(one)) - one.atUs;
					return transitUs >= durationUsOf(duration) || isDuration(duration, transitUs);
				}),
		}),
	},
	"edge.noCache": {
		"NODE does all the work: the edge servers have no cache.": (told, node) => ({
			...speaks(told, node),
			"it is an origin": told.truth.nodesOf("origin").includes(node),
			"no edge server caches": told.truth
				.nodesOf("edge")
				.every((edge) => settingOf(told, edge, "edge", "cache") === "off"),
		}),
	},
	"search.slowest": {
		"NODE waits for the slowest server: it needs all NUMBER parts? of the index, and the last takes DURATION.": (
			told,
			node,
			count,
			duration,
		) => {
			const parts = partsOf(told);
			const doneUs = parts.map((tries) => Math.min(...tries.flatMap(({ replies }) => replies.map(arrivalUs))));
			const tookUs = Math.max(...doneUs) - (parts[0]?.[0]?.atUs ?? 0);
			return {
				...speaks(told, node),
				...counts("the number of parts", count, parts.length),
				[`it takes ${tookUs} µs`]: isDuration(duration, tookUs),
			};
		},
	},
	"search.partMissing": {
		"NODE cannot answer: it needs all NUMBER parts? of the index, and one is missing from NODES(?:, which TEXT)?.": (
			told,
			node,
			count,
			servers,
		) => {
			const open = partsOf(told).filter((tries) => tries.every((one) => !isAnswered(one, told.atUs)));
			return {
				...speaks(told, node),
				...counts("the number of parts", count, partsOf(told).length),
				"they owe a part": open.some((tries) =>
					isAmong(
						servers,
						tries.map(({ to }) => to),
					),
				),
			};
		},
	},
	"coupling.race": {
		"NODE gets NUMBER instead of NUMBER: its threads add to one number without atomic operations.": (
			told,
			node,
			got,
			expected,
		) => ({
			...getsWrongResult(told, node, got, expected),
			...isSet(told, "coupling-box", "atomics", "off"),
		}),
	},
	"coupling.countedTwice": {
		"NODE gets NUMBER instead of NUMBER: it counts an increment again when it is repeated.": (
			told,
			node,
			got,
			expected,
		) => {
			const adds = arrived(told, { name: "coupling.add", to: node }).map(({ from, body }) =>
				JSON.stringify([from, body]),
			);
			return {
				...getsWrongResult(told, node, got, expected),
				"an increment arrived twice": new Set(adds).size < adds.length,
			};
		},
	},
	"coupling.waitsForEver": {
		"NODE waits for ever: NODE did not return one part, and no other worker gets it.": (told, node, worker) =>
			missesPart(told, node, worker, "wait"),
	},
	"coupling.startsOver": {
		"NODE starts all over: NODE did not return one part, so it discards all results.": (told, node, worker) =>
			missesPart(told, node, worker, "start-over"),
	},
	"coupling.lostInCrash": {
		"NODE cannot finish the TEXT: it crashed, and all results so far were only in its memory.": (told, node) => ({
			...speaks(told, node),
			"it crashed": hasCrashed(told, node),
		}),
	},
	"coupling.needsWorker": {
		[`NODE cannot finish the TEXT: it needs the increments of NODE, ${which}.`]: (told, node, _, worker) => ({
			...speaks(told, node),
			...areSilent(told, [worker]),
			"it asked that worker": sent(told, { name: "coupling.count", from: node, to: worker }).length > 0,
		}),
	},
};

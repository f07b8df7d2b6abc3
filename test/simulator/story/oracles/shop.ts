/** The oracles of calls between services, the cache and the queue. */

import { readBalancerConfig } from "../../../../src/os/balancer/config.ts";
import { readCacheConfig } from "../../../../src/os/cache/config.ts";
import { cacheUsed, itemWritten } from "../../../../src/os/cache/fact-names.ts";
import { dependencyChanged } from "../../../../src/os/common/fact-names.ts";
import { entryAppended, roleChanged } from "../../../../src/os/database/fact-names.ts";
import { readQueueConfig, readWorkerConfig } from "../../../../src/os/queue/config.ts";
import { queueChanged, workerStepped } from "../../../../src/os/queue/fact-names.ts";
import { readWebServerConfig } from "../../../../src/os/web-server/config.ts";
import { workersChanged } from "../../../../src/os/web-server/fact-names.ts";
import { asMap } from "../../../../src/shared/encoding/plain-value.ts";
import { usPerSecond } from "../../../../src/shared/units.ts";
import { arrivalUs, isAnswered, type TrueMessage } from "../run-truth.ts";
import { bodyOf, canAnswer, drawn, facts, hasCrashed, sent } from "./history.ts";
import {
	type Claims,
	counts,
	isAmong,
	isDuration,
	isExactly,
	namesOf,
	numberOf,
	type Oracles,
	speaks,
	type Told,
} from "./oracle.ts";

const serverConfig = ({ truth }: Told, node: string) => readWebServerConfig(truth.settingsOf(node, "web-server"));
const cacheConfig = ({ truth, node }: Told) => readCacheConfig(truth.settingsOf(node, "cache"));
const lastSecond = ({ truth, atUs }: Told): readonly TrueMessage[] =>
	truth.messages.filter((one) => one.atUs > atUs - usPerSecond && one.atUs <= atUs);
const bootsOf = ({ truth, atUs }: Told, node: string) =>
	truth.events("nodeBooted").filter((boot) => boot.node === node && boot.atUs <= atUs);

/** The oracle's patterns drop the article of "the database". */
const isKey = (key: unknown, named: string): boolean => key === named || key === `the ${named}`;

const statesOf = (told: Told, key: string) =>
	facts(told, dependencyChanged).filter(({ node, body }) => node === told.node && isKey(body.key, key));

/** That a call of the drawn request ended with this result, while its dependency was in a state that fits. */
function endClaims(
	told: Told,
	key: string,
	result: string,
	fits: (state: ReturnType<typeof statesOf>[number]["body"]) => boolean,
): Claims {
	const traces = drawn(told, { to: told.node }).map(({ trace }) => trace);
	const starts = told.truth
		.events("spanStarted")
		.filter(({ node, fields }) => node === told.node && traces.includes(`${fields.traceNode} ${fields.traceSequence}`));
	const ends = told.truth
		.events("spanFinished")
		.filter(
			({ node, fields, body, atUs }) =>
				node === told.node &&
				atUs <= told.atUs &&
				starts.some((start) => start.fields.spanSequence === fields.spanSequence) &&
				isKey(asMap(body).to, key) &&
				asMap(body).result === result,
		);
	const states = ends.flatMap((end) => statesOf(told, key).findLast(({ index }) => index < end.index) ?? []);
	return { [`a call of this request ended with ${result}, in that state`]: states.some(({ body }) => fits(body)) };
}

function workersClaims(told: Told, node: string, all: string, some: string, total: string, key: string): Claims {
	const workers = facts(told, workersChanged).findLast((fact) => fact.node === node)?.body;
	const { busy = 0, waiting = 0 } = statesOf(told, key).at(-1)?.body ?? {};
	return {
		...speaks(told, node),
		...counts("the number of workers", all || total || "1", workers?.workers ?? 0),
		...counts("the number of calls in progress", all || some || "1", busy + waiting),
		"all workers are busy": workers?.working === workers?.workers,
	};
}

function retryClaims(told: Told, node: string, key: string, attempts: string, calls: string): Claims {
	const bootUs = bootsOf(told, node).at(-1)?.atUs ?? 0;
	const states = statesOf(told, key).filter(({ atUs }) => atUs >= bootUs);
	const before = states.findLast(({ atUs }) => atUs <= told.atUs - usPerSecond)?.body;
	const growth = (field: "calls" | "attempts"): number => (states.at(-1)?.body[field] ?? 0) - (before?.[field] ?? 0);
	return {
		...speaks(told, node),
		...counts("the number of attempts", attempts, growth("attempts")),
		...counts("the number of calls", calls, growth("calls")),
		"it has retries": serverConfig(told, node).retries > 0 && numberOf(attempts) > numberOf(calls),
		"it sent that many":
			lastSecond(told).filter((one) => one.from === node && one.expectsReply).length >= numberOf(attempts),
	};
}

const isFull = (told: Told, queue: string): Claims => ({
	...speaks(told, queue),
	"it has refused a message": lastSecond(told).some((one) => one.from === queue && bodyOf(one).kind === "full"),
});

const finishedLately = (told: Told, queue: string): boolean =>
	facts(told, workerStepped).some(
		({ atUs, body }) => body.queue === queue && body.step === "finished" && atUs > told.atUs - usPerSecond,
	);

function deepCheckClaims(told: Told, _: string, servers: string, callees: string): Claims {
	const state = told.truth.inspect<{ servers: { [name: string]: { state: string } } }>(
		told.node,
		"balancer",
		told.atUs,
	);
	const down = Object.entries(state?.servers ?? {}).flatMap(([name, server]) => (server.state === "down" ? name : []));
	const [probe] = told.drawn.filter(({ from, expectsReply }) => down.includes(from) && expectsReply);
	const [check] = drawn(told, { name: "http.health", from: told.node });
	const isGood = (call: TrueMessage | undefined, limitUs: number): boolean =>
		call !== undefined &&
		isAnswered(call, call.atUs + limitUs) &&
		Number(bodyOf(call.replies[0]).status ?? 200) === 200;
	const { healthTimeoutUs } = readBalancerConfig(told.truth.settingsOf(told.node, "balancer"));
	return {
		"those servers are out": isExactly(servers, down),
		"they can answer, and their checks are deep": down.every(
			(to) => canAnswer(told, { from: told.node, to }) && serverConfig(told, to).healthCheck === "deep",
		),
		"the drawn check failed": check !== undefined && !isGood(check, healthTimeoutUs),
		"its server made the drawn call": probe?.from === check?.to && namesOf(callees).includes(probe?.to ?? ""),
		"that call is part of no visit": !sent(told, { name: "http.request", from: told.node }).some(
			({ trace }) => trace === probe?.trace,
		),
	};
}

/** The history of a stale hit, from the moment at which a newer version was saved. */
function staleHit(told: Told, version: string, item: string) {
	const uses = facts(told, cacheUsed).filter(({ node, body }) => node === told.node && body.item === item);
	const hit = uses.find(({ index }) => index === told.verdict?.evidence[0]?.index);
	const writes = facts(told, itemWritten).filter(({ body }) => body.key === item && body.version > numberOf(version));
	const since = uses.filter(({ index }) => index > (writes[0]?.index ?? 0) && index < (hit?.index ?? 0));
	const claims = {
		"it returned that version after a newer one was saved":
			hit?.body.version === numberOf(version) && writes.length > 0,
	};
	const invalidations = (from: string) =>
		sent(told, { name: "cache.invalidate", from, to: told.node }).filter(
			(one) =>
				bodyOf(one).item === item &&
				writes.some((write) => write.node === from && write.atUs === one.atUs && write.atUs <= (hit?.atUs ?? 0)),
		);
	return { claims, deeds: since.map(({ body }) => body.did).filter((did) => did !== "hit"), writes, invalidations };
}

const stepsOf = (told: Told, number: string) =>
	facts(told, workerStepped).filter(({ body }) => body.number === numberOf(number));
const changesOf = (told: Told, number: string) =>
	facts(told, queueChanged).filter(({ body }) => body.message?.number === numberOf(number));
const hasEffect = (told: Told, number: string): boolean =>
	stepsOf(told, number).some(({ body }) => body.step === "saved");

const hasEntry = (told: Told, key: string, count: number): boolean =>
	facts(told, entryAppended).some(({ body }) => body.about === key && Number(body.value) === count);

function hasLostLog(told: Told): boolean {
	const primaries = new Set(
		facts(told, roleChanged).flatMap(({ node, body }) => (body.role === "primary" ? node : [])),
	);
	return primaries.size > 1 || told.truth.events("diskWiped").length > 0;
}

/** What a worker did with each of its deliveries of a message, until the queue stopped waiting for it. */
function jobsOf(told: Told, worker: string, number: string) {
	const steps = stepsOf(told, number).filter(({ node }) => node === worker);
	return [...Map.groupBy(steps, ({ body }) => body.deliveries).values()].map((own) => {
		const fromUs = own[0]?.atUs ?? 0;
		const expiry = changesOf(told, number).find(({ body, atUs }) => body.did === "expire" && atUs >= fromUs);
		const toUs = expiry?.atUs ?? told.atUs;
		const end = own.find(({ body }) => ["finished", "failed"].includes(body.step));
		const acks = sent(told, { name: "queue.acknowledge", from: worker, sinceUs: fromUs });
		return {
			isWorkingAtExpiry:
				expiry !== undefined && (end?.atUs ?? toUs) >= toUs && !hasCrashed({ ...told, atUs: toUs }, worker, fromUs),
			hasCrashed: end === undefined && hasCrashed(told, worker, fromUs),
			hasAcknowledged: acks.some((ack) => bodyOf(ack).number === numberOf(number) && ack.atUs <= toUs),
			failure: end?.body.failure ?? null,
			queue: own[0]?.body.queue ?? "",
		};
	});
}

const failures: { readonly [clause: string]: string } = {
	"it is a poison message": "poison",
	"one of its calls fails": "call",
	"database does not answer": "database",
	"queue does not confirm its acknowledgement": "acknowledgement",
};

const unacknowledged = (
	ending: string,
	fits: (job: ReturnType<typeof jobsOf>[number], part: string, told: Told) => boolean,
): Oracles[string] => ({
	[`NODE does not acknowledge message NUMBER in time: ${ending}`]: (told, worker, number, part = "") => ({
		...speaks(told, worker),
		"one of its jobs ended so": jobsOf(told, worker, number).some((job) => fits(job, part, told)),
	}),
});

export const shopOracles: Oracles = {
	"call.silent": { "SILENCE.": (told, silence) => ({ "it is about its node": silence.includes(told.node) }) },
	"call.overloaded": {
		"NODE is overloaded: in the last second, it was sent NUMBER requests? and answered NUMBER.": (
			told,
			node,
			asked,
			answered,
		) => ({
			...speaks(told, node),
			...counts(
				"the number of requests",
				asked,
				lastSecond(told).filter((one) => one.to === node && one.expectsReply).length,
			),
			...counts(
				"the number of answers",
				answered,
				lastSecond(told).filter((one) => one.from === node && one.call).length,
			),
			"it falls behind": numberOf(asked) > numberOf(answered),
		}),
	},
	"call.slow": {
		"NODE is slow: it keeps a request of NODE waiting for DURATION.": (told, node, from, duration) => ({
			...speaks(told, node),
			"it held a request for so long": sent(told, { from, to: node }).some(
				(call) =>
					call.expectsReply &&
					isDuration(duration, Math.min(call.replies[0]?.atUs ?? told.atUs, told.atUs) - arrivalUs(call)),
			),
		}),
	},
	"call.error": {
		"NODE answers NODE with error NUMBER.": (told, node, to, status) => ({
			...speaks(told, node),
			"it sent that error": sent(told, { from: to, to: node }).some(
				({ replies }) => bodyOf(replies[0]).status === numberOf(status),
			),
		}),
	},
	"web.breakerOpen": {
		"NODE does not call TEXT: its circuit breaker is open, because too many attempts have failed.": (told, _, key) =>
			endClaims(
				told,
				key,
				"breakerOpen",
				({ breaker, failed, refused }) => breaker !== "closed" && failed + refused > 1,
			),
	},
	"web.poolFull": {
		"NODE cannot call TEXT: its pool of NUMBER connections? is full.": (told, _, key, size) =>
			endClaims(told, key, "poolFull", ({ busy, pool }) => busy === pool && pool === numberOf(size)),
	},
	"web.timeout": {
		"NODE gives up on TEXT after its timeout of DURATION.": (told, node, key, timeout) => ({
			...endClaims(told, key, "timeout", () => true),
			"that is its timeout": isDuration(timeout, serverConfig(told, node).callTimeoutUs),
		}),
	},
	"web.workersWait": {
		"NODE has no free worker: (?:its only one|all NUMBER|NUMBER of NUMBER) waits? for TEXT.": workersClaims,
	},
	"web.retries": {
		"The retries of NODE multiply the load on TEXT: (?:in the last second|so far), it made NUMBER attempts for NUMBER calls?.":
			retryClaims,
	},
	"balancer.deepCheck": {
		"TEXT has taken out NODES, although (?:it is|they are) running: (?:its|their) deep health checks depend on NODES.":
			deepCheckClaims,
	},
	"balancer.lateCheck": {
		"TEXT has taken out NODES, although (?:it is|they are) running: (?:it|they) did not answer a health check within DURATION.":
			(told, _, servers, timeout) => {
				const { node: from, truth, atUs } = told;
				const { healthTimeoutUs } = readBalancerConfig(truth.settingsOf(from, "balancer"));
				const state = truth.inspect<{ servers: { [name: string]: { state: string } } }>(from, "balancer", atUs);
				const wasLate = (to: string): boolean =>
					sent(told, { name: "http.health", from, to }).some(
						(check) => arrivalUs(check) <= atUs && !isAnswered(check, check.atUs + healthTimeoutUs),
					);
				const late = Object.entries(state?.servers ?? {})
					.filter(([to, server]) => server.state === "down" && canAnswer(told, { from, to }) && wasLate(to))
					.map(([to]) => to);
				return {
					"those servers are out, are running, and missed a check": isAmong(servers, late),
					"that is its timeout": isDuration(timeout, healthTimeoutUs),
				};
			},
	},
	"crowd.retries": {
		"The retries of NODE keep the load high: (?:so far|in the last second), NUMBER of NUMBER requests? (?:was a retry|were retries).":
			(told, node, retries, total) => {
				const requests = sent(told, { name: "http.request", from: node });
				const isRetry = (one: TrueMessage): boolean => requests.find(({ trace }) => trace === one.trace) !== one;
				// The story can end a moment after the count, when its last message has arrived.
				const endsUs = [told.atUs, ...told.drawn.map(({ atUs }) => atUs)];
				const hasCounts = (toUs: number): boolean => {
					const recent = requests.filter(({ atUs }) => atUs > toUs - usPerSecond && atUs <= toUs);
					return recent.length === numberOf(total) && recent.filter(isRetry).length === numberOf(retries);
				};
				return { ...speaks(told, node), "it sent these requests and retries": endsUs.some(hasCounts) };
			},
	},
	"cache.silent": {
		"SILENCE, so the database gets all reads of its items.": (told) => ({
			"it is a cache": told.truth.nodesOf("cache").includes(told.node),
		}),
	},
	"cache.cold": {
		"NODE (restarted|started) empty and has not filled: it holds NUMBER items?, and has missed NUMBER of NUMBER lookups?.":
			(told, node, verb, size, missed, lookups) => {
				const uses = facts(told, cacheUsed).filter((fact) => fact.node === node);
				const since = uses.slice(uses.findLastIndex(({ body }) => body.did === "start")).map(({ body }) => body);
				const count = (...deeds: readonly string[]): number => since.filter(({ did }) => deeds.includes(did)).length;
				return {
					...speaks(told, node),
					[`it ${verb} empty`]: since[0]?.size === 0 && (verb === "restarted") === hasCrashed(told, node),
					...counts("its size", size, since.at(-1)?.size ?? 0),
					...counts("the number of misses", missed, count("miss")),
					...counts("the number of lookups", lookups, count("miss", "hit")),
				};
			},
	},
	"cache.staleSet": {
		"NODE returns version NUMBER of NODE: NODE stored it after the invalidation, and leases are off.": (
			told,
			_,
			version,
			item,
			reader,
		) => {
			const { claims, deeds } = staleHit(told, version, item);
			return {
				...claims,
				"it has no leases": !cacheConfig(told).leases,
				"a store followed an invalidation":
					deeds.includes("invalidate") && deeds.lastIndexOf("store") > deeds.lastIndexOf("invalidate"),
				"that server sent the version": drawn(told, { name: "cache.set", from: reader }).some(
					(set) => bodyOf(set).version === numberOf(version),
				),
			};
		},
	},
	"cache.staleSource": {
		"NODE returns version NUMBER of NODE: NODE still had that version after the write.": (
			told,
			_,
			version,
			item,
			to,
		) => {
			const { claims, writes } = staleHit(told, version, item);
			const reads = drawn(told, { name: "db.read", to });
			return {
				...claims,
				"it was read there after the write": reads.some(({ atUs }) => atUs >= (writes[0]?.atUs ?? 0)),
			};
		},
	},
	"cache.lostInvalidation": {
		"NODE returns version NUMBER of NODE: the invalidation from NODE (was lost|has not been handled yet), and a copy lives for up to DURATION.":
			(told, _, version, item, writer, fate, ttl) => {
				const { claims, deeds, invalidations } = staleHit(told, version, item);
				const isLost = ({ drops, deliveries }: TrueMessage): boolean =>
					deliveries.length === 0 && drops.some(({ atUs }) => atUs <= told.atUs);
				return {
					...claims,
					"it has handled no invalidation": !deeds.includes("invalidate"),
					[`the invalidation ${fate}`]: invalidations(writer).some((one) => isLost(one) === (fate === "was lost")),
					"that is its TTL": isDuration(ttl, cacheConfig(told).ttlUs),
				};
			},
	},
	"cache.notInvalidated": {
		"NODE returns version NUMBER of NODE: NODE sent it no invalidation, and a copy lives for up to DURATION.": (
			told,
			_,
			version,
			item,
			writer,
		) => {
			const { claims, writes, invalidations } = staleHit(told, version, item);
			return {
				...claims,
				"it wrote, and sent none": writes.some(({ node }) => node === writer) && invalidations(writer).length === 0,
			};
		},
	},
	"cache.unansweredWrite": {
		"NODE returns version NUMBER of NODE: NODE never learned that its write was committed, and no invalidation came after it.":
			(told, _, version, item, writer) => ({
				"the database has the next version": hasEntry(told, item, numberOf(version) + 1),
				"its writer reported no write": staleHit(told, version, item).writes.every(({ node }) => node !== writer),
				"it sent no invalidation": sent(told, { name: "cache.invalidate", from: writer }).length === 0,
			}),
	},
	"queue.effectDropped": {
		"The effect of message NUMBER is lost: NODE had it in its log, but a failover or a wipe has replaced that log.": (
			told,
			number,
		) => ({
			"a server logged it": hasEntry(told, `done ${stepsOf(told, number)[0]?.body.id}`, 1),
			"there was a failover or a wipe": hasLostLog(told),
		}),
	},
	"queue.crashed": unacknowledged("it crashes first.", (job) => job.hasCrashed && !job.hasAcknowledged),
	"queue.failed": unacknowledged("it fails, because TEXT.", (job, clause) => job.failure === failures[clause]),
	"queue.lateAcknowledgement": unacknowledged(
		"it sends an acknowledgement, but the queue still has the message.",
		(job) => job.hasAcknowledged,
	),
	"queue.outlasted": unacknowledged(
		"its work outlasts the visibility timeout of DURATION.",
		(job, timeout, { truth }) =>
			job.isWorkingAtExpiry &&
			!job.hasAcknowledged &&
			isDuration(timeout, readQueueConfig(truth.settingsOf(job.queue, "queue")).visibilityUs),
	),
	"queue.notIdempotent": {
		"NODE repeats the effect: it is not idempotent.": (told, worker) => ({
			...speaks(told, worker),
			"it is not idempotent": !readWorkerConfig(told.truth.settingsOf(worker, "queue-worker")).idempotent,
			"it repeated one": facts(told, workerStepped).some(({ node, body }) => node === worker && Number(body.times) > 1),
		}),
	},
	"queue.acknowledgedFirst": {
		"NODE loses message NUMBER: it acknowledges the message before the work, and then (?:crashes|fails, because TEXT).":
			(told, worker, number, clause) => ({
				...speaks(told, worker),
				"it acknowledges first":
					readWorkerConfig(told.truth.settingsOf(worker, "queue-worker")).acknowledge === "before",
				"its job ended so": jobsOf(told, worker, number).some(
					(job) => job.hasAcknowledged && (clause === "" ? job.hasCrashed : job.failure === failures[clause]),
				),
				"the message is gone, without an effect":
					changesOf(told, number).at(-1)?.body.did === "remove" && !hasEffect(told, number),
			}),
	},
	"queue.dropped": {
		"NODE loses message NUMBER: it keeps its messages in the database, which has lost this one.": (
			told,
			queue,
			number,
		) => {
			const deeds = changesOf({ ...told, atUs: Number.POSITIVE_INFINITY }, number).map(({ body }) => body.did);
			return {
				...speaks(told, queue),
				"it was appended, and had no effect": deeds.includes("append") && !hasEffect(told, number),
				"there was a failover or a wipe": hasLostLog(told),
			};
		},
	},
	"queue.full": {
		"NODE is full: it depends on NODES, which (?:is|are) (?:down|paused|out of reach).": (told, queue, workers) => ({
			...isFull(told, queue),
			"they cannot answer": isAmong(
				workers,
				told.truth.nodesOf("queue-worker").filter((to) => !canAnswer(told, { from: queue, to })),
			),
		}),
		"NODE is full: its workers do not keep up.": (told, queue) => ({
			...isFull(told, queue),
			"they finish messages": finishedLately(told, queue),
		}),
		"NODE is full: its workers finish no message, because they need NODE.": (told, queue, callee) => ({
			...isFull(told, queue),
			"they finish none": !finishedLately(told, queue),
			"a worker has called it": told.truth
				.nodesOf("queue-worker")
				.some((from) => sent(told, { from, to: callee }).length > 0),
		}),
	},
	"queue.noWorker": {
		"NODE has no worker for message NUMBER: it depends on NODES, which (?:is|are) (?:down|paused|out of reach).": (
			told,
			queue,
			number,
			workers,
		) => ({
			...speaks(told, queue),
			"they cannot answer": isAmong(
				workers,
				told.truth.nodesOf("queue-worker").filter((to) => !canAnswer(told, { from: queue, to })),
			),
			"the message has had no effect": changesOf(told, number).length > 0 && !hasEffect(told, number),
		}),
	},
	"queue.deadLetter": {
		"NODE moves message NUMBER to the dead-letter queue.": (told, queue, number) => ({
			...speaks(told, queue),
			"it did": changesOf(told, number).at(-1)?.body.did === "deadLetter",
		}),
	},
};

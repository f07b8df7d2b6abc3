/** What the status sentence says of the services. */
import { messageDelivered } from "../../../../src/os/broadcast/fact-names.ts";
import { transactionDecided } from "../../../../src/os/commit/fact-names.ts";
import { copyMoving } from "../../../../src/os/files/fact-names.ts";
import { jobRecorded } from "../../../../src/os/jobs/fact-names.ts";
import { orderAcknowledged, recordWritten, roleChanged } from "../../../../src/os/pair/fact-names.ts";
import { partFinished } from "../../../../src/os/snapshot/fact-names.ts";
import type { Memory } from "../observed-lab.ts";
import { inMemory, type OraclesByPlace, type Question } from "../oracle.ts";
import { type Range, sizeOf, sumOf, type Truth } from "../truth.ts";
import { listKnowers, opinionsOf } from "./algorithms.ts";
import { faultOracles } from "./faults.ts";
import { votersOf } from "./replication.ts";
import { effectCounts } from "./storage.ts";
import { beliefsOf, believed, settingOf } from "./web.ts";

/** The number of nodes whose memory meets a condition. It is a range while a change waits for the disk. */
function countNodes(truth: Truth, service: string, isMet: (memory: Memory, node: string) => boolean): Range {
	const alive = truth.running(service).filter((node) => sizeOf(truth.memory(node, service)) > 0);
	const results = alive.map((node) => truth.recent(node, service).map((memory) => isMet(memory, node)));
	return {
		min: results.filter((each) => each.every(Boolean)).length,
		max: results.filter((each) => each.some(Boolean)).length,
	};
}

const totalOf = (truth: Truth, service: string, read: Parameters<typeof inMemory>[1]): Range => {
	const ranges = truth.running(service).map((node) => inMemory(service, read)({ truth, node }));
	const known = ranges.filter(({ min }) => Number.isFinite(min));
	return { min: sumOf(known.map(({ min }) => min)), max: sumOf(known.map(({ max }) => max)) };
};

const onlyBalancer = (truth: Truth): string => String(truth.running("balancer")[0]);
const dependenciesOf = (memory: Memory): readonly Memory[] => (memory.dependencies ?? []) as readonly Memory[];
const majorityOf = ({ length }: readonly unknown[]): readonly number[] => [Math.floor(length / 2) + 1, length];

/** Whether each finished snapshot found the opening total. */
function snapshotResults(truth: Truth): readonly boolean[] {
	const parts = new Map(truth.facts(partFinished).map((part) => [`${part.node} ${part.body.snapshot}`, part.body]));
	return [...Map.groupBy(parts.values(), ({ snapshot }) => snapshot).values()]
		.filter(({ length }) => length === truth.running("snapshot").length)
		.map((own) => sumOf(own.map(({ balance, underway }) => balance + underway)) === own[0]?.total);
}

const knowers = ({ truth }: Question): number => listKnowers(truth).length;
const waitsForStopped = (truth: Truth, { waitsFor }: Memory): boolean =>
	waitsFor !== null &&
	[waitsFor, truth.memory(String(waitsFor), "deadlock").resourceHeldBy].some(
		(node) => node != null && !truth.isUp(String(node)),
	);

export const statusOracles: OraclesByPlace = {
	status: {
		"# checks? failed during the run": ({ truth }) =>
			truth.lab.source.head().verdicts.filter(({ result }) => result === "failed").length,
		"the balancer uses the other # servers": ({ truth }) => believed(truth, onlyBalancer(truth), "up").length,
		"the balancer uses # of # servers": ({ truth }) => [
			believed(truth, onlyBalancer(truth), "up").length,
			// A spare that nobody has added is no server yet.
			[...beliefsOf(truth, onlyBalancer(truth)).keys()].filter((server) => truth.node(server)?.status !== "off").length,
		],
		"the balancer still believes WORD is up": ({ truth, words: [server = ""] }) =>
			believed(truth, onlyBalancer(truth), "up").includes(server) && !truth.isUp(server),
		"the balancer believes every server is down": ({ truth }) =>
			[...beliefsOf(truth, onlyBalancer(truth)).values()].every((state) => state === "down"),
		"# servers have an? (open|half-open) breaker for (.+)": ({ truth, words }) =>
			countNodes(truth, "web-server", (memory) =>
				dependenciesOf(memory).some(({ breaker, key }) => breaker === words[0] && key === words[1]),
			),
		"# servers have no free connection to (.+)": ({ truth, words }) =>
			countNodes(truth, "web-server", (memory) =>
				dependenciesOf(memory).some(({ busy, pool, key }) => busy === pool && key === words[0]),
			),
		"# servers have no free worker": ({ truth }) =>
			countNodes(truth, "web-server", ({ waiting }) => Number(waiting) > 0),
		"# queries wait for WORD": ({ truth, words }) =>
			truth.traffic.backlogs.find(({ node }) => truth.names[node] === words[0])?.length ?? 0,
		"# messages? (?:is|are) waiting": ({ truth }) => totalOf(truth, "queue", "waiting"),
		"# messages? took effect more than once": ({ truth }) =>
			truth.running("queue").flatMap((queue) => [...effectCounts(truth, queue).values()].filter((count) => count > 1))
				.length,
		"# blocks? (?:is|are) being copied again": ({ truth }) => {
			const moves = new Map(
				truth.remembered(truth.facts(copyMoving)).map(({ node, body }) => [`${node} ${body.key}`, body]),
			);
			// The blocks of a replaced file are not drawn.
			return {
				min: 1,
				max: new Set([...moves.values()].flatMap((body) => ("gone" in body ? [] : [body.key.split("/", 2).join()])))
					.size,
			};
		},
		"WORD has (?:taken over )?job #": ({ truth, words }) =>
			Number(truth.facts(jobRecorded).findLast(({ body }) => body.owner === words[0])?.body.id),
		"# shards? (?:is|are) in use": ({ truth }) =>
			inMemory("db-monitor", ({ shardsInUse }) => sizeOf(shardsInUse))({
				truth,
				node: String(truth.running("db-monitor")[0]),
			}),
		"WORD is the (?:leader|primary)": ({ truth, words: [node = ""] }) =>
			["store", "db-server", "elections"]
				.flatMap((service) => truth.recent(node, service))
				.some(({ role, leader }) => role === "primary" || leader === node),
		"# keys? (?:is|are) out of reach": ({ truth }) => {
			const shards = Map.groupBy(truth.running("db-server"), (node) =>
				settingOf({ truth, node }, "db-server", "shard"),
			);
			const stopped = [...shards.values()].filter((nodes) => nodes.every((node) => !truth.isUp(node)));
			const counts = stopped.map((nodes) => nodes.map((node) => inMemory("db-server", "keys")({ truth, node })));
			return {
				min: sumOf(counts.map((own) => Math.min(...own.map(({ min }) => min)))),
				max: sumOf(counts.map((own) => Math.max(...own.map(({ max }) => max)))),
			};
		},
		"# confirmed orders? (?:was|were) lost": ({ truth }) => {
			const database = truth.running("pair-database")[0];
			const erasures = [...truth.events("diskWiped", database), ...truth.events("driveFailed", database)];
			const kept = truth.facts(recordWritten).filter((write) => erasures.every(({ atUs }) => atUs < write.atUs));
			const orders = new Map(kept.map(({ body }) => [body.key, body.order]));
			return truth.facts(orderAcknowledged).filter(({ body }) => orders.get(body.record) !== body.key).length;
		},
		"# nodes were active at the same time": ({ truth }) => {
			const counts = truth.facts(roleChanged).map((_, position, changes) => {
				const roles = new Map(changes.slice(0, position + 1).map(({ node, body }) => [node, body.role]));
				return [...roles.values()].filter((role) => role === "active").length;
			});
			return { min: 2, max: Math.max(...counts) };
		},
		"# servers act as the primary": ({ truth }) => countNodes(truth, "db-server", ({ role }) => role === "primary"),
		"# nodes (?:act as|consider themselves) the leader": ({ truth, numbers: [count = 0] }) =>
			[
				countNodes(truth, "store", ({ role }) => role === "leader"),
				countNodes(truth, "elections", ({ leader }, node) => leader === node && truth.isUp(node)),
			].some(({ min, max }) => min <= count && count <= max),
		"(?:a leader|the database|the name service) needs # of (?:the|its) # servers": ({ truth, numbers }) =>
			truth.running("store").some((node) => {
				const quorum = Number(truth.setting(node, "store", "quorum"));
				const [majority, count] = majorityOf(votersOf(truth, node));
				return numbers[0] === (quorum || majority) && numbers[1] === count;
			}),
		"a server needs # of the # votes": ({ truth }) => {
			const voters = [...truth.running("pair"), ...truth.running("pair-witness").slice(0, 1)];
			const votes = Number(settingOf({ truth, node: String(voters[0]) }, "pair", "votes"));
			return [votes || Number(majorityOf(voters)[0]), voters.length];
		},
		"a proposal needs # of the # acceptors": ({ truth }) => majorityOf(truth.running("paxos-acceptor")),
		"a (read|write) needs # of # replicas?": ({ truth, words: [key = ""] }) =>
			[key, "replicas"].map((each) =>
				Number(settingOf({ truth, node: String(truth.running("quorum-store")[0]) }, "quorum-store", each)),
			),
		"# of # nodes knows? the rumour": (question) => [knowers(question), question.truth.running("gossip").length],
		"all # nodes know the rumour": (question) =>
			knowers(question) === question.numbers[0] && question.truth.running("gossip").length,
		"# messages? arrived in causal order": ({ truth }) =>
			new Set(truth.facts(messageDelivered).map(({ node, body }) => `${node} ${body.key}`)).size,
		"# nodes? waits? for a node that is not up": ({ truth }) =>
			countNodes(truth, "deadlock", (memory) => waitsForStopped(truth, memory)),
		"# nodes wait for each other": ({ truth }) => {
			const next = (node: string): string =>
				String(truth.memory(String(truth.memory(node, "deadlock").waitsFor), "deadlock").resourceHeldBy);
			const members = truth.running("deadlock");
			return members.filter((node) => {
				const chain = [next(node)];
				while (chain.length < members.length) chain.push(next(String(chain.at(-1))));
				return chain[0] !== node && chain.includes(node);
			}).length;
		},
		"# nodes are in the critical section": ({ truth }) =>
			countNodes(truth, "mutual-exclusion", ({ state }) => state === "inside"),
		"# snapshots? ha(?:s|ve) the correct total": ({ truth }) => snapshotResults(truth).filter(Boolean).length,
		"# snapshots? differs? from the opening total": ({ truth }) =>
			snapshotResults(truth).filter((isRight) => !isRight).length,
		"# votes? (?:is|are) blocked": ({ truth }) => ({
			min: 1,
			max: totalOf(truth, "commit", ({ inDoubt }) => sizeOf(inDoubt)).max,
		}),
		"# transactions? (?:is|are) not atomic": ({ truth }) => {
			const decisions = Map.groupBy(truth.facts(transactionDecided), ({ body }) => body.transaction);
			return [...decisions.values()].filter((own) => new Set(own.map(({ body }) => body.outcome)).size > 1).length;
		},
		"# nodes? ha(?:s|ve) not noticed WORD’s crash": ({ truth, words: [crashed = ""] }) =>
			countNodes(
				truth,
				"membership",
				(memory, node) => truth.isUp(node) && !opinionsOf(memory, "dead").includes(crashed),
			),
		"the nodes have # suspicions?": ({ truth }) =>
			sumOf(
				truth
					.running("membership")
					.filter((node) => truth.isUp(node))
					.map((node) => opinionsOf(truth.memory(node, "membership"), "suspected").length),
			),
		"# nodes are up, but considered dead": ({ truth }) => {
			const members = truth.running("membership").filter((node) => truth.isUp(node));
			const dead = members.flatMap((node) => opinionsOf(truth.memory(node, "membership"), "dead"));
			return members.filter((node) => dead.includes(node)).length;
		},
		...faultOracles,
	},
};

import { describe, expect, test } from "vitest";
import {
	type Config,
	DatabaseRun,
	type DatabaseSetup,
	nodeWith,
	safeSettings,
} from "../../../test/support/services/database-run.ts";
import { entryAppended } from "../database/fact-names.ts";
import { queueChanged, workerStepped } from "./fact-names.ts";

interface QueueSetup extends Partial<DatabaseSetup> {
	readonly queue?: Config;
	readonly worker?: Config;
	/** Ten orders a second, from 1 s on. */
	readonly orders?: number;
}

function run({ queue = {}, worker, orders, otherNodes, ...setup }: QueueSetup): DatabaseRun {
	const consumer = nodeWith("queue-worker", { queue: "q", ...worker });
	const buyers = { target: "shop", visitors: orders ?? 1, ratePerSecond: 10, shape: "uniform", idempotentRatio: 0 };
	const producers =
		orders === undefined
			? {}
			: {
					buyers: nodeWith("crowd", { ...buyers, start: "1s" }),
					shop: nodeWith("web-server", { queue: "q" }),
				};
	const nodes = { ...producers, q: nodeWith("queue", queue), w1: consumer, w2: consumer, ...otherNodes };
	return new DatabaseRun({ shards: { A: 1 }, seconds: 8, ...setup, otherNodes: nodes });
}

/** How often each message has taken effect, from the database's log and not from the workers. */
function effectsOf(ran: DatabaseRun, { isIdempotent = false } = {}): readonly number[] {
	const entries = ran.events.facts(entryAppended).filter(({ body }) => body.about?.startsWith("done "));
	const byKey = Map.groupBy(entries, ({ body }) => body.about);
	return [...byKey.values()].map((writes) =>
		isIdempotent ? 1 : Math.max(...writes.map(({ body }) => Number(body.value))),
	);
}

const changesOf = (ran: DatabaseRun): readonly string[] => ran.events.facts(queueChanged).map(({ body }) => body.did);
const lastState = (ran: DatabaseRun) => ran.events.facts(queueChanged).at(-1)?.body;
const countOf = (ran: DatabaseRun, invariant: string): number => {
	const { finding } = ran.resultOf(invariant);
	return finding?.code === "number" ? finding.value : 0;
};
const oneMessage = "1s ask q append";

test("the workers share the messages, oldest first, and each takes effect once", () => {
	const ran = run({ orders: 20, worker: { work: "300ms", idempotent: "off" } });
	const received = ran.events.facts(workerStepped).filter(({ body }) => body.step === "received");
	expect(received.map(({ body }) => body.number)).toEqual(Array.from({ length: 20 }, (_, index) => index + 1));
	expect(received.filter(({ node }) => node === "w1")).toHaveLength(10);
	expect(effectsOf(ran)).toEqual(Array(20).fill(1));
	expect(lastState(ran)).toMatchObject({ waiting: 0, delivered: 0, dead: 0 });
	expect(ran.violated).toEqual([]);
});

describe("with both workers crashing at any time of one message", () => {
	/** Includes the milliseconds in which the delivery, the effect and the acknowledgement are in transit. */
	const crashTimesMs = Array.from({ length: 36 }, (_, index) => 1_000 + 2 * index);
	const outcomesOf = (worker: Config): ReadonlySet<number> => {
		const outcomes = crashTimesMs.map((atMs) => {
			const scenario = [oneMessage, `${atMs}ms crash w1 for 100ms`, `${atMs}ms crash w2 for 100ms`];
			const ran = run({ worker: { work: "30ms", ...worker }, queue: { visibility: "1s" }, scenario, seconds: 4 });
			const [times = 0] = effectsOf(ran);
			const expected = [["queue.noLostMessage"], [], ["queue.noDuplicate"]][times];
			expect(ran.violated, `crash at ${atMs} ms`).toEqual(expected);
			return times;
		});
		return new Set(outcomes);
	};

	test("acknowledging before the work gives at most once", () => {
		expect(outcomesOf({ acknowledge: "before", idempotent: "off" })).toEqual(new Set([0, 1]));
	});

	test("acknowledging after the work gives at least once", () => {
		expect(outcomesOf({ idempotent: "off" })).toEqual(new Set([1, 2]));
	});

	test("an idempotent worker gives one effect", () => {
		expect(outcomesOf({})).toEqual(new Set([1]));
	});
});

test("a job that outlasts the visibility timeout is done again, without any fault", () => {
	const outlasting = (visibility: string): DatabaseRun =>
		run({ worker: { work: "3s", idempotent: "off" }, queue: { visibility }, scenario: [oneMessage] });
	expect(effectsOf(outlasting("2s"))).toEqual([2]);
	expect(effectsOf(outlasting("4s"))).toEqual([1]);
});

test("a message that is acknowledged first is lost if its worker cannot reach the database", () => {
	const ran = run({ worker: { acknowledge: "before" }, scenario: ["0s cut w1 a1", "0s cut w2 a1", oneMessage] });
	expect(effectsOf(ran)).toEqual([]);
	expect(ran.violated).toEqual(["queue.noLostMessage"]);
});

describe("the dead-letter queue", () => {
	const queue = { visibility: "500ms", deliveriesMax: 3 };
	const deliveriesOf = (ran: DatabaseRun): number => changesOf(ran).filter((did) => did === "deliver").length;

	test("takes a poison message after its last delivery, even if the queue restarts in between", () => {
		const ran = run({ queue, scenario: ["1s ask q poison", "1700ms crash q for 100ms", "6s crash q for 100ms"] });
		expect(deliveriesOf(ran)).toBe(3);
		expect(lastState(ran)).toMatchObject({ did: "load", waiting: 0, dead: 1 });
		expect(ran.violated).toEqual([]);
	});

	test("is not used with deliveriesMax 0", () => {
		const ran = run({ queue: { ...queue, deliveriesMax: 0 }, scenario: ["1s ask q poison"] });
		expect(deliveriesOf(ran)).toBeGreaterThan(12);
		expect(lastState(ran)?.dead).toBe(0);
	});

	test("returns its messages on request, once the called service works again", () => {
		const scenario = ["0s fail requests bank 100% for 4s", oneMessage, "5s ask q redrive"];
		const ran = run({ queue, worker: { calls: "bank" }, otherNodes: { bank: nodeWith("web-server") }, scenario });
		expect(ran.answers.at(-1)).toBe("1 dead letter returned.");
		expect(changesOf(ran).slice(-4)).toEqual(["deadLetter", "redrive", "deliver", "remove"]);
		expect(effectsOf(ran)).toEqual([1]);
	});
});

test("a full queue refuses orders", () => {
	const ran = run({ orders: 8, queue: { capacity: 5 }, scenario: ["0s crash w1", "0s crash w2"] });
	expect(ran.spans("visit").map(({ attributes }) => attributes.status)).toEqual([
		200, 200, 200, 200, 200, 503, 503, 503,
	]);
});

test.each([{ A: 1 }, { A: 1, B: 1, C: 1 }])("a restarted queue reads its messages from the shards %j", (shards) => {
	const scenario = ["0s crash w1 for 4s", "0s crash w2", "3s crash q for 100ms"];
	const ran = run({ shards, orders: 12, worker: { idempotent: "off" }, scenario });
	expect(effectsOf(ran)).toEqual(Array(12).fill(1));
	expect(ran.violated).toEqual([]);
});

describe("a failover while the primary is cut off with the queue", () => {
	const failover = (settings: Partial<DatabaseSetup>, later: readonly string[] = []) => {
		const scenario = [
			"0s crash w1 for 7s",
			"0s crash w2 for 7s",
			"2s partition {a1 q shop buyers} {*} for 3s",
			...later,
		];
		const ran = run({ shards: { A: 3 }, ...settings, orders: 30, worker: { work: "10ms" }, scenario, seconds: 12 });
		const confirmed = ran.spans("visit").filter(({ isOk }) => isOk).length;
		return { ran, confirmed, done: effectsOf(ran, { isIdempotent: true }).length };
	};

	test.each([[[]], [["6s crash q for 100ms"]]])("loses orders that only the old primary had, with %j", (later) => {
		const { ran, confirmed, done } = failover({}, later);
		expect([confirmed, done]).toEqual([30, 9]);
		expect(countOf(ran, "queue.noLostMessage")).toBe(confirmed - done);
	});

	test("loses none if the replicas in sync confirm each write", () => {
		const { ran, confirmed, done } = failover(safeSettings);
		expect(done).toBeGreaterThanOrEqual(confirmed);
		expect(ran.violated).toEqual([]);
	});
});

test.each([
	["never committed", safeSettings],
	["committed by a primary that is replaced", { server: { acknowledge: "primary" } }],
])("a removed message is lost if its only effect is %s", (_title, settings) => {
	const scenario = [oneMessage, "1300ms partition {w1 w2 a1} {*} for 4s"];
	const ran = run({ ...settings, shards: { A: 3 }, worker: { acknowledge: "before", work: "1s" }, scenario });
	expect(effectsOf(ran)).toEqual([1]);
	const { violation } = ran.resultOf("queue.noLostMessage");
	expect(violation?.description).toContain("has lost the effect of message 1");
	expect(violation?.atUs, "it is found during the run").toBeGreaterThan(1_300_000);
});

test("an effect that waits in the mailbox of a paused database is not lost", () => {
	const ran = run({ worker: { acknowledge: "before", work: "1s" }, scenario: [oneMessage, "1300ms pause a1 for 5s"] });
	expect([effectsOf(ran), ran.violated]).toEqual([[1], []]);
});

test("a removed message is lost if its effect is still not committed at the end", () => {
	const setup = {
		shards: { A: 2 },
		server: { acknowledge: "one-replica" },
		worker: { acknowledge: "before", work: "1s" },
	};
	const violationAfter = (...faults: string[]): string | undefined =>
		run({ ...setup, scenario: [oneMessage, ...faults] }).resultOf("queue.noLostMessage").violation?.description;
	expect(violationAfter("1300ms crash a2")).toContain("has not committed the effect of message 1");
	expect(violationAfter("1300ms crash a2 for 5s")).toBeUndefined();
	expect(violationAfter("1300ms crash a2", "4s crash a1 for 100ms")).toBeUndefined();
});

test("an effect is not lost if a failover replaces a primary that has restarted with a failed drive", () => {
	const scenario = [oneMessage, "2s crash a1 for 100ms", "2s fail drive a1 0", "2500ms crash a1"];
	expect(run({ shards: { A: 2 }, scenario }).violated).toEqual(["db.noLostWrite"]);
});

test("no message is lost if a compaction has restored the wiped disk of the only server", () => {
	const clients = { c1: { period: "10ms", readRatio: 0, keys: { x: 1 } } };
	const violatedAfter = (wipe: string) =>
		run({ orders: 3, clients, server: { logKept: 2 }, scenario: [wipe, "4s crash a1"], seconds: 5 }).violated;
	expect(violatedAfter("2s wipe a1")).toEqual([]);
	expect(violatedAfter("3999ms wipe a1")).toContain("queue.noLostMessage");
});

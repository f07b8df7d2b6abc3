import { describe, expect, test } from "vitest";
import { type FakeNode, type Handler, runWorkload } from "../../../test/support/programs/maelstrom-run.ts";
import { logServer, transactionServer } from "../../../test/support/programs/maelstrom-servers.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import { readClientConfig, type WorkloadName, workloadNames } from "./config.ts";

const allPassed = { validReplies: "passed", progress: "passed", consistent: "passed" };
const partition = { story: [[200_000, "partition {n0} {n1 n2} for 800ms"]] as const };
const error = (code: number) => ({ type: "error", code, text: "no" });

/** Replicates the bodies of all changes. Without `retries`, each is sent once. */
function replicated(read: (changes: readonly MaelstromBody[]) => object, retries = true): (node: FakeNode) => Handler {
	return (node) => {
		const changes = new Map<string, MaelstromBody>();
		const gossip = (entries: unknown): void =>
			node.peers.forEach((peer) => void node.send(peer, { type: "gossip", entries }));
		if (retries) node.every(200_000, () => gossip([...changes]));
		return (body, from) => {
			if (body.type === "read") return read([...changes.values()]);
			if (body.type === "topology") return {};
			const entries =
				body.type === "gossip"
					? (body.entries as [string, MaelstromBody][])
					: [[`${from} ${body.msg_id}`, body] as const];
			for (const [id, change] of entries) changes.set(id, change);
			if (body.type === "gossip") return undefined;
			gossip(entries);
			return {};
		};
	};
}

const readMessages = (changes: readonly MaelstromBody[]) => ({ messages: changes.map(({ message }) => message) });
const readElements = (changes: readonly MaelstromBody[]) => ({ value: changes.map(({ element }) => element) });
const readSum = (changes: readonly MaelstromBody[]) => ({
	value: changes.reduce((sum, { delta }) => sum + Number(delta), 0),
});

function keyValue(values = new Map<unknown, unknown>()): Handler {
	return ({ type, key, value, from, to }) => {
		if (type !== "write" && !values.has(key)) return error(20);
		if (type === "read") return { value: values.get(key) };
		if (type === "cas" && values.get(key) !== from) return error(22);
		values.set(key, type === "cas" ? to : value);
		return {};
	};
}

/** All servers share one state. */
function singleCopy(handler: Handler): (node: FakeNode) => Handler {
	return () => handler;
}

function counting(reply: (count: number, node: string) => object | string): (node: FakeNode) => Handler {
	return ({ id }) => {
		let count = 0;
		return () => reply(count++, id);
	};
}

const correct: { readonly [name in WorkloadName]: () => (node: FakeNode) => Handler } = {
	echo: () => () => (body) => ({ echo: body.echo }),
	"unique-ids": () => counting((count, node) => ({ id: [node, count] })),
	broadcast: () => replicated(readMessages),
	"g-set": () => replicated(readElements),
	"g-counter": () => replicated(readSum),
	"pn-counter": () => replicated(readSum),
	"lin-kv": () => singleCopy(keyValue()),
	kafka: () => singleCopy(logServer()),
	"txn-rw-register": () => singleCopy(transactionServer()),
	"txn-list-append": () => singleCopy(transactionServer()),
};

/** Lets `change` replace the replies of a correct server. */
function altered(
	workload: WorkloadName,
	change: (body: MaelstromBody, node: string, reply: () => ReturnType<Handler>) => ReturnType<Handler>,
) {
	const create = correct[workload]();
	return (node: FakeNode): Handler => {
		const handle = create(node);
		return (body, from) =>
			body.type === "gossip" ? handle(body, from) : change(body, node.id, () => handle(body, from));
	};
}

describe.each(workloadNames)("%s", (workload) => {
	test("passes with correct servers, also under a partition", () => {
		for (const seed of [1, 2])
			expect(runWorkload({ workload, availability: 1 }, correct[workload](), { ...partition, seed }).results).toEqual(
				allPassed,
			);
	});

	test("fails if the servers do nothing, or only return errors", () => {
		expect(runWorkload({ workload }, () => () => undefined).results.progress).toMatch(
			/request from c1 to n0 at 0 µs got no reply$/,
		);
		for (const code of [11, 13, 20])
			expect(runWorkload({ workload }, () => () => error(code)).results.progress).toContain(`got error ${code} (no)`);
	});
});

describe("a wrong server is explained:", () => {
	test.each<readonly [WorkloadName, string, (node: FakeNode) => Handler, RegExp]>([
		[
			"echo",
			"another payload",
			() => () => ({ echo: "hello" }),
			/^n0 was asked to echo "Please echo 0", but returned "hello"$/,
		],
		[
			"unique-ids",
			"a local counter",
			counting((id) => ({ id })),
			/^n\d returned the ID 0 at .*s, which n0 had already returned at .*s$/,
		],
		[
			"broadcast",
			"no retries",
			replicated(readMessages, false),
			/^n\d never got \d+, which n\d acknowledged at .*s; its final read at 1.5 s lacks \d+ of \d+ values$/,
		],
		[
			"broadcast",
			"nothing stored",
			replicated(() => ({ messages: null })),
			/^n0 does not have 0, which it acknowledged at /,
		],
		["g-set", "no retries", replicated(readElements, false), /^n\d never got \d+, which n\d acknowledged/],
		[
			"g-set",
			"elements as text",
			replicated((all) => ({ value: all.map(({ element }) => `${element}`) })),
			/returned "0" at .*, which no client had sent; the clients send only integers$/,
		],
		[
			"g-counter",
			"no retries",
			replicated(readSum, false),
			/^the final read of n\d at 1.5 s returned \d+, but the sum of the \d+ acknowledged adds is \d+$/,
		],
		["g-counter", "always 0", replicated(() => ({ value: 0 })), /returned 0, but the sum/],
		[
			"pn-counter",
			"no decrements",
			replicated((all) => readSum(all.filter(({ delta }) => Number(delta) > 0))),
			/but the sum of the \d+ acknowledged adds is -?\d+$/,
		],
		[
			"lin-kv",
			"no replication",
			() => keyValue(),
			/^the answers for key \d do not fit a single copy: the .* by c\d via n\d at .* found .*, but the .*write of \d+ by c\d via n\d was already acknowledged/,
		],
	])("%s with %s", (workload, _, create, explanation) => {
		const { results } = runWorkload({ workload }, create, partition);
		expect(results).toEqual({ ...allPassed, consistent: expect.stringMatching(explanation) });
	});

	test("a compare-and-set that does not compare, with the calls to draw", () => {
		const handle = keyValue();
		const { invariants } = runWorkload(
			{ workload: "lin-kv", keys: 1 },
			() => (body, from) => handle(body.type === "cas" ? { ...body, type: "write", value: body.to } : body, from),
		);
		const conflicting = invariants
			.flatMap(({ violation }) => violation?.history?.calls ?? [])
			.filter(({ isConflicting }) => isConflicting);
		expect(conflicting.map(({ label }) => label)).toContainEqual(expect.stringMatching(/^swap \d+ to \d+$/));
	});
});

describe.each([
	["broadcast", "broadcast"],
	["g-counter", "add"],
	["lin-kv", "write"],
	["kafka", "send"],
	["txn-list-append", "txn"],
] as const)("%s: a change that took effect", (workload, type) => {
	const withError = (code: number | null) =>
		altered(workload, (body, node, reply) => {
			const regular = reply();
			return node !== "n1" || body.type !== type ? regular : code === null ? undefined : error(code);
		});

	test.each([0, 13, 1_000, null])("may get the indefinite error %s", (code) => {
		expect(runWorkload({ workload }, withError(code)).results).toEqual(allPassed);
	});

	test.each([11, 14, 30])("must not get the definite error %s", (code) => {
		expect(runWorkload({ workload }, withError(code)).results.consistent).not.toMatch(/^(passed|undecided)$/);
	});
});

describe("replies", () => {
	test.each<readonly [WorkloadName, object | string, string]>([
		["echo", { type: "echo" }, "but its type must be echo_ok or error"],
		["echo", '{"in_reply_to":ID}', "but its type must be echo_ok or error"],
		["unique-ids", { ID: 1 }, 'but it must have the field "id"'],
		["g-set", { value: {} }, 'but it must have the field "value" with a list'],
		["g-counter", { value: "3" }, 'but it must have the field "value" with an integer'],
		["kafka", { offset: -1 }, 'but it must have the field "offset" with an integer of at least 0'],
		["kafka", { offset: 0, offsets: [] }, 'the field "offsets" with a map from keys to integers'],
		["kafka", { offset: 0, offsets: {}, msgs: { 0: [1, 2] } }, "to lists of [offset, message] pairs"],
		["txn-rw-register", { txn: [] }, 'the field "txn" with the steps [["w",'],
		["g-counter", '{"type":"read_ok","in_reply_to":ID,"value":1e999}', "its type must be add_ok"],
		[
			"unique-ids",
			`{"type":"generate_ok","in_reply_to":ID,"id":${"[".repeat(20_000)}${"]".repeat(20_000)}}`,
			"more than 200 levels",
		],
	])("%s refuses a malformed reply (%#)", (workload, reply, problem) => {
		expect(runWorkload({ workload, rate: 10 }, () => () => reply).results.validReplies).toContain(problem);
	});

	test.each(["{", "null", "[1]", '"ok"', '{"in_reply_to":{"__proto__":1}}', '{"type":"echo_ok","in_reply_to":99999}'])(
		"%s is no reply",
		(json) => {
			expect(runWorkload({ workload: "echo" }, () => () => json).results).toMatchObject({
				validReplies: "undecided",
				progress: expect.stringContaining("got no reply"),
			});
		},
	);

	test.each<readonly [string, (step: readonly unknown[]) => readonly unknown[]]>([
		["function", ([, key, value]) => ["w", key, value]],
		["key", ([kind, key, value]) => [kind, String(key), value]],
		["written value", ([kind, key, value]) => [kind, key, kind === "r" ? value : [value]]],
		["type of a read", ([kind, key, value]) => [kind, key, kind === "r" ? 1 : value]],
		["length of a step", (step) => [...step, 0]],
	])("a transaction's reply must not change the %s", (_, change) => {
		const servers = altered("txn-list-append", (_body, _node, reply) => ({
			txn: (reply() as { txn: unknown[][] }).txn.map(change),
		}));
		expect(runWorkload({ workload: "txn-list-append" }, servers).results.validReplies).toContain(
			"in which each read has null or a list",
		);
	});

	test("a forgotten in_reply_to is named", () => {
		const { progress } = runWorkload({ workload: "echo" }, () => (body) => ({
			echo: body.echo,
			in_reply_to: undefined,
		})).results;
		expect(progress).toContain("n0 sent echo_ok, but without the request's msg_id as in_reply_to");
	});

	test("a program's text is shortened and has no control characters", () => {
		const { progress } = runWorkload({ workload: "echo" }, () => () => ({
			type: "error",
			code: 13,
			text: `\u001b[2J\u009b${"x".repeat(9_000)}`,
		})).results;
		expect(progress).toMatch(/^[^\p{Cc}]{100,300}$/u);
	});

	test("64-bit IDs that differ only in their last digits are unique", () => {
		const snowflake = counting(
			(count, node) =>
				`{"type":"generate_ok","in_reply_to":ID,"id":72057594037927${node.slice(1)}${String(count).padStart(3, "0")}}`,
		);
		expect(runWorkload({ workload: "unique-ids" }, snowflake).results).toEqual(allPassed);
	});
});

describe("progress", () => {
	const withoutN2 = (workload: WorkloadName) =>
		altered(workload, (body, node, reply) => (node === "n2" && body.type !== "topology" ? error(11) : reply()));

	test("every server must answer in the end, but only one of lin-kv", () => {
		expect(runWorkload({ workload: "broadcast" }, withoutN2("broadcast")).results.progress).toBe(
			"n2 does not work at the end of the run: the read request from c3 to n2 at 1.5 s got error 11 (no)",
		);
		expect(runWorkload({ workload: "lin-kv" }, withoutN2("lin-kv")).results).toEqual(allPassed);
		expect(runWorkload({ workload: "lin-kv", finalAnswers: "every" }, withoutN2("lin-kv")).results.progress).toMatch(
			/^n2 does not work/,
		);
	});

	test("lin-kv needs compare-and-set, unless the lab asks only for reads and writes", () => {
		const withoutCas = () => altered("lin-kv", ({ type }, _, reply) => (type === "cas" ? error(10) : reply()));
		expect(runWorkload({ workload: "lin-kv" }, withoutCas()).results.progress).toMatch(
			/^no server works at the end of the run: the cas request/,
		);
		expect(
			runWorkload({ workload: "lin-kv", operations: "read-write", availability: 1 }, withoutCas()).results,
		).toEqual(allPassed);
	});

	test("availability is the share of answered requests", () => {
		expect(runWorkload({ workload: "lin-kv", availability: 0.3 }, withoutN2("lin-kv")).results.progress).toBe("passed");
		expect(runWorkload({ workload: "lin-kv", availability: 0.9 }, withoutN2("lin-kv")).results.progress).toMatch(
			/^\d+ of \d+ requests succeeded, but 90% must: /,
		);
	});

	test("a run that ends before the final requests is not decided", () => {
		expect(runWorkload({ workload: "g-set" }, correct["g-set"](), { untilUs: 1_200_000 }).results).toMatchObject({
			progress: "undecided",
			consistent: "undecided",
		});
	});
});

test("the clients together keep the rate, and stop at the time limit", () => {
	const load = runWorkload({ workload: "echo", rate: 200 }, correct.echo()).operations.filter(
		({ phase }) => phase === "load",
	);
	expect(load.length).toBeGreaterThan(160);
	expect(load.length).toBeLessThan(240);
	expect(Math.max(...load.map(({ calledUs }) => calledUs))).toBeLessThan(1_000_000);
});

describe("transactions", () => {
	test("keep the limit of their length, and the mean number of writes to a key", () => {
		const config = { workload: "txn-rw-register", rate: 300, keys: 2, transactionLength: 6, writesPerKey: 5 };
		const sent = runWorkload(config, correct["txn-rw-register"]()).operations.map(({ request }) => request.txn ?? []);
		const writes = sent.flat().filter(([kind]) => kind === "w");
		expect(new Set(sent.map(({ length }) => length))).toEqual(new Set([1, 2, 3, 4, 5, 6]));
		const writesPerKey = writes.length / new Set(writes.map(([, key]) => key)).size;
		expect(Math.abs(writesPerKey - config.writesPerKey)).toBeLessThan(1);
		expect(new Set(writes.map(String)).size).toBe(writes.length);
	});

	test("are checked against the chosen models, and a failure has its anomaly", () => {
		const run = (consistencyModels: string | string[]) =>
			runWorkload({ workload: "txn-rw-register", consistencyModels }, () => transactionServer());
		expect(run("read-committed").results).toEqual(allPassed);
		const { invariants } = run(["read-committed", "PL-SS"]);
		expect(invariants.find(({ name }) => name === "maelstrom.consistent")?.violation?.anomaly).toBeDefined();
	});

	test.each([["linear"], [[]]])("refuse the consistency models %j", (consistencyModels) => {
		expect(() => readClientConfig({ consistencyModels })).toThrow("must be one or more of read-uncommitted, ");
	});
});

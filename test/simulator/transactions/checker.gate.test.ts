/** The transaction checker as a run uses it: verdicts on long histories, and the sentences that students read. */
import { expect, test } from "vitest";
import type { MicroOperation, Outcome } from "../../../src/os/maelstrom/fact-names.ts";
import type { Operation } from "../../../src/os/maelstrom/history.ts";
import {
	type ConsistencyModel,
	consistencyModels,
	findConsistencyModel,
	modelRefusal,
} from "../../../src/os/maelstrom/transactions/models.ts";
import {
	passCaveat,
	type TransactionOptions,
	transactionChecker,
} from "../../../src/os/maelstrom/transactions/transaction-checker.ts";
import { type Design, simulateDatabase } from "./databases.ts";

const lists = "txn-list-append";
const registers = "txn-rw-register";
type Workload = TransactionOptions["workload"];

function check(workload: Workload, models: readonly ConsistencyModel[], operations: readonly Operation[]) {
	const checker = transactionChecker({ workload, models });
	const violation = checker.end?.(operations) ?? null;
	return { violation, undecided: checker.undecided(), anomaly: checker.anomaly?.() ?? null };
}

/**
 * Transaction `i` is sent by client `c(i + 1)` at `i + 1` seconds. `a1=2` appends 2 to key 1, `w1=2` writes it, and
 * `r1=[2]` reads it. All transactions overlap, unless they end with `done`, `aborted`, `crashed` or `timeout`.
 */
function history(...lines: readonly string[]): readonly Operation[] {
	return lines.map((line, index) => {
		const steps = [...line.matchAll(/([raw])(\d+)=(\S+)/g)].map(
			([, kind, key, value = ""]) => [kind === "a" ? "append" : kind, Number(key), JSON.parse(value)] as MicroOperation,
		);
		const txn = steps.map((step): MicroOperation => (step[0] === "r" ? ["r", step[1], null] : step));
		const endings: { readonly [word: string]: Outcome } = {
			done: { kind: "ok", value: { txn: steps } },
			aborted: { kind: "failed", code: 30, problem: "got error 30" },
			crashed: { kind: "unknown", code: 13, problem: "got error 13" },
			timeout: { kind: "unknown", code: null, problem: "got no reply" },
		};
		const ending = endings[line.split(" ").at(-1) ?? ""];
		const calledUs = (index + 1) * 1_000_000;
		return {
			client: `c${index + 1}`,
			server: "n0",
			phase: "load",
			request: { type: "txn", txn },
			calledUs,
			completedUs: ending === undefined ? (lines.length + 1) * 1_000_000 : calledUs + 1_000,
			outcome: ending ?? (endings.done as Outcome),
		};
	});
}

const withSuffix = (...suffixes: readonly string[]): readonly ConsistencyModel[] =>
	consistencyModels.filter((model) => suffixes.some((suffix) => model.endsWith(suffix)));

function passedModels(design: Design, workload: Workload): readonly ConsistencyModel[] {
	const operations = simulateDatabase({
		design,
		writeKind: workload === lists ? "append" : "w",
		count: 1_000,
		seed: 1,
	});
	return consistencyModels.filter((model) => {
		const { violation, undecided } = check(workload, [model], operations);
		return violation === null && undecided === null;
	});
}

const listGuarantees: readonly (readonly [Design, readonly ConsistencyModel[]])[] = [
	["serial", consistencyModels],
	["snapshots", withSuffix("committed", "isolation")],
	["steps", []],
];

test.for(listGuarantees)("lists of the design %s pass exactly the models that it provides", ([design, models]) => {
	expect(passedModels(design, lists)).toEqual(models);
});

const registerGuarantees: readonly (readonly [Design, readonly ConsistencyModel[]])[] = [
	["serial", consistencyModels],
	["snapshots", withSuffix("committed", "isolation")],
	["replicas", withSuffix("committed")],
	["steps", withSuffix("uncommitted")],
];

test.for(registerGuarantees)("registers of the design %s pass the models that it provides", ([design, models]) => {
	const passed = passedModels(design, registers);
	expect(passed).toEqual(expect.arrayContaining([...models]));
	expect(passed.includes("strict-serializable")).toBe(design === "serial");
});

test("a violation names the model, the anomaly and the transactions, and gives each dependency in a sentence", () => {
	const operations = history("r1=null a2=1", "r2=[] a1=5");
	expect(check(lists, ["snapshot-isolation", "serializable"], operations).violation).toBe(
		"the transactions violate the model serializable: write skew (G2-item). T1 went from c1 to n0 at 1 s; T2 went " +
			"from c2 to n0 at 2 s. T1 found key 1 empty and missed T2's append of 5, so it must come before T2. T2 found key " +
			"2 empty and missed T1's append of 1, so it must come before T1. They cannot both come first",
	);
});

test("the finding of a violation is the first sentence of its description", () => {
	const checker = transactionChecker({ workload: lists, models: ["serializable"] });
	checker.end?.(history("r1=null a2=1", "r2=[] a1=5"));
	const headline = "the transactions violate the model serializable: write skew (G2-item)";
	expect(checker.finding?.()).toEqual({ code: "anomaly", headline });
});

const examples: readonly (readonly [string, Workload, ConsistencyModel, readonly string[], string])[] = [
	[
		"G0",
		lists,
		"read-uncommitted",
		["a1=1 a2=1", "a1=2 a2=2", "r1=[1,2]", "r2=[2,1]"],
		"T1 appended 1 to key 1 before T2 appended 2: c3 read [1, 2] at 3 s. T2 appended 2 to key 2 before T1 appended 1: c4 read [2, 1] at 4 s.",
	],
	["G0", lists, "read-committed", ["a1=1 a2=1", "a1=2 a2=2", "r1=[1] r2=[2]"], "c3 read [2] at 3 s, without 1."],
	[
		"G1a",
		registers,
		"read-committed",
		["w1=7 aborted", "r1=7"],
		"T1 wrote 7 to key 1, and T2 read it. But n0 answered T1 with a definite error",
	],
	["dirty-update", lists, "read-committed", ["a1=1 aborted", "a1=2", "r1=[1,2]"], "even appended 2 after it."],
	["G1b", registers, "read-committed", ["w1=1 w1=2", "r1=1"], "T2 did not see T1's write of 2 to the same key"],
	["G1c", registers, "read-committed", ["w1=1 r2=2", "w2=2 r1=1"], "T2 wrote 2 to key 2, and T1 read it."],
	[
		"G-single",
		registers,
		"snapshot-isolation",
		["w1=1", "r1=1 w1=2", "r1=2 w1=3 w2=4", "r1=1 r2=4"],
		"T2 read 1 from key 1 and missed T1's write of 3, so it must come before T1. That write is newer, because T1 had read a value that replaced 1.",
	],
	[
		"G-nonadjacent",
		lists,
		"snapshot-isolation",
		["a1=1", "r1=[1] r2=[]", "a2=1", "r2=[1] r1=[]"],
		"and T4 before T1, so none can be first. Snapshots can explain",
	],
	[
		"G-single-realtime",
		registers,
		"strict-serializable",
		["w1=1 done", "w1=2 done", "r1=1"],
		"missed T1's write of 2, so it must come before T1. That write is newer, because c1 had finished writing 1 at 1.001 s, before T1 began.",
	],
	[
		"lost-update",
		registers,
		"snapshot-isolation",
		["w1=1", "r1=1 w1=2", "r1=1 w1=3"],
		"missed T2's write of 3, so it must come before T2. T2 read 1 from key 1 and missed T1's write of 2",
	],
	["G2-item", lists, "serializable", ["r1=[] a2=1", "r1=[] r2=[] a1=1"], "T2 found key 2 empty and missed T1's append"],
	["internal", lists, "serializable", ["a1=1 r1=null"], "after its own earlier steps the list must end with [1]."],
	["internal", registers, "repeatable-read", ["w1=1", "r1=null r1=1"], "found key 1 empty, and then read 1 from key 1"],
	["future-read", registers, "read-committed", ["r1=1 w1=1"], "it wrote 1 only in a later step"],
	["duplicate-elements", lists, "read-uncommitted", ["a1=1", "r1=[1,1]"], "The list has 1 more than once"],
	["garbage-read", registers, "read-uncommitted", ["r1=0"], "must be read as null, not as 0."],
	[
		"incompatible-order",
		lists,
		"read-committed",
		["a1=1 a1=2", "r1=[2,1]"],
		"T1 appended 1 before 2, but T2 read [2, 1]",
	],
	[
		"incompatible-order",
		lists,
		"read-committed",
		["a1=1 a1=2 a1=3 a1=4 a1=5 a1=6", "a1=7", "a1=8", "r1=[1,2,3,4,5,6,7]", "r1=[1,2,3,4,5,6,8]"],
		"T2 read […, 2, 3, 4, 5, 6, 8] from key 1. A list only grows at its end, so element number 7 cannot be both 7 and 8.",
	],
];

test.for(examples)("%s in %s violates %s, and is explained", ([name, workload, model, lines, explanation]) => {
	const { violation, anomaly } = check(workload, [model], history(...lines));
	expect(anomaly?.name).toBe(name);
	expect(`${violation}.`).toContain(explanation);
});

test("a transaction with unknown outcome may take effect late or never, but not in part", () => {
	const passes = (...lines: string[]): boolean =>
		check(lists, ["strict-serializable"], history("a9=1 done", "r9=[1] done", ...lines)).violation === null;
	expect(passes("a1=1 timeout", "r1=[] done")).toBe(true);
	expect(passes("a1=1 timeout", "r1=[] done", "r1=[1] done")).toBe(true);
	expect(passes("a1=1 crashed", "r1=[] done", "r1=[1] done")).toBe(true);
	expect(passes("a1=1 timeout", "r1=[1] done", "r1=[] done")).toBe(false);
	expect(passes("a1=1 a2=1 timeout", "r1=[1] r2=[] done")).toBe(false);
});

test("the picture has no result and no answer for a transaction that timed out", () => {
	const { anomaly } = check(lists, ["serializable"], history("r3=null a1=1 a2=1 timeout", "r1=[1] r2=[]"));
	expect(anomaly?.transactions[0]).toMatchObject({ name: "T1", outcome: "unknown", answeredUs: null });
	expect(anomaly?.transactions[0]?.operations[0]).toStrictEqual({ kind: "read", key: 3 });
});

test("a run is undecided if no read saw another transaction's write, or if writes are ambiguous", () => {
	const undecided = (...lines: string[]): unknown => check(registers, ["read-committed"], history(...lines)).undecided;
	expect(undecided()).toBe("no transaction has succeeded");
	expect(undecided("w1=1", "r1=null aborted")).toBe("no transaction with a read has succeeded");
	expect(undecided("w1=1", "r1=null r2=null")).toMatch(/^no transaction has read.*every read returned null \(2 in all/);
	expect(undecided("w1=1 r1=1", "r1=null")).toMatch(/^no transaction has read.*the writes of their own transaction/);
	expect(undecided("w1=1 aborted", "w1=1", "r1=1")).toMatch(/same value to a key twice/);
	expect(undecided("w1=1", "r1=1")).toBeNull();
});

const ring = (length: number, firstKey = 0): readonly string[] =>
	Array.from({ length }, (_, index) => `w${firstKey + index}=1 r${firstKey + ((index + 1) % length)}=1`);

test("a cycle through 20,000 transactions is found, and its description stays short", () => {
	const { violation, anomaly } = check(registers, ["read-committed"], history(...ring(20_000)));
	expect(anomaly?.edges).toHaveLength(20_000);
	expect(violation).toContain("The cycle goes on through 19992 more transactions.");
	expect(violation?.length).toBeLessThan(1_200);
});

test("the smallest of several cycles is reported, wherever it is", () => {
	const operations = history(...ring(7), ...ring(3, 100), ...ring(5, 200));
	const { anomaly } = check(registers, ["serializable"], operations);
	expect(anomaly?.transactions.map(({ client }) => client)).toEqual(["c8", "c10", "c9"]);
});

test("Maelstrom's other names of a model are accepted, and models without a check are refused", () => {
	expect(["strong-serializable", "PL-2", "serializable"].map(findConsistencyModel)).toEqual([
		"strict-serializable",
		"read-committed",
		"serializable",
	]);
	expect(["read-atomic", "constructor"].map(findConsistencyModel)).toEqual([null, null]);
	expect(modelRefusal("read-atomic")).toMatch(/^Quorate cannot check .*read-uncommitted/);
	expect(modelRefusal("serial")).toMatch(/^There is no consistency model "serial"/);
});

test("a pass has a caveat where it proves less than its model suggests", () => {
	const withCaveat = (workload: Workload): readonly string[] =>
		consistencyModels.filter((model) => passCaveat({ workload, models: [model] }) !== null);
	expect(withCaveat(lists)).toEqual(withSuffix("isolation"));
	expect(withCaveat(registers)).toEqual(consistencyModels.filter((model) => !model.endsWith("read-committed")));
});

test("snapshot isolation has no caveat beside a serial model that implies it", () => {
	expect(passCaveat({ workload: lists, models: ["snapshot-isolation", "strict-serializable"] })).toBeNull();
	expect(passCaveat({ workload: lists, models: ["strong-snapshot-isolation", "serializable"] })).not.toBeNull();
});

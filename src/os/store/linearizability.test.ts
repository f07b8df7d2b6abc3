import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { generateHistory, type HistoryOptions } from "../../../test/support/services/register-histories.ts";
import { explain } from "./linearizability.ts";
import { type Call, effectsOf, type RegisterOperation } from "./linearizability-model.ts";
import { search } from "./linearizability-search.ts";

const never = Number.POSITIVE_INFINITY;
const call = (calledUs: number, answeredUs: number, operation: RegisterOperation): Call => ({
	operation,
	calledUs,
	answeredUs,
});
const write = (from: number, to: number, value: string | null): Call => call(from, to, { kind: "write", value });
const read = (from: number, to: number, value: string | null): Call => call(from, to, { kind: "read", value });
const swap = (from: number, to: number, expected: string, value: string, succeeded?: boolean): Call =>
	call(from, to, { kind: "swap", expected, value, succeeded });

/** The same change, with the value that it replaced. */
const found = (changed: Call, what: string | null): Call => ({
	...changed,
	operation: { ...changed.operation, found: what } as RegisterOperation,
});

describe("a history is explained", () => {
	test.each<[string, Call[]]>([
		["nothing", []],
		["a read of nothing", [read(0, 1, null)]],
		["two reads during a write, of the old and the new value", [write(0, 10, "x"), read(1, 2, null), read(3, 4, "x")]],
		["two concurrent writes in either order", [write(0, 10, "x"), write(0, 10, "y"), read(11, 12, "x")]],
		["a write without an answer that took effect", [write(0, never, "x"), read(5, 6, null), read(7, 8, "x")]],
		["a write without an answer that had no effect", [write(0, never, "x"), read(5, 6, null), read(70, 80, null)]],
		[
			"a successful and a failed swap",
			[write(0, 1, "x"), swap(2, 9, "x", "y", true), swap(2, 9, "x", "z", false), read(10, 11, "y")],
		],
		[
			"two concurrent writes, one of which replaced the other",
			[found(write(0, 10, "x"), "y"), found(write(0, 10, "y"), null), read(11, 12, "x")],
		],
		["intervals that end and start at the same time overlap", [write(0, 5, "x"), read(5, 6, null)]],
	])("%s", (_what, calls) => {
		expect(explain(calls)).toEqual({ kind: "explained" });
	});
});

describe("a history is impossible", () => {
	test.each<[string, Call[]]>([
		["a lost write", [write(0, 1, "x"), read(2, 3, null)]],
		["a read of old data", [write(0, 1, "x"), write(2, 3, "y"), read(4, 5, "x")]],
		["a read of an older value than an earlier read", [write(0, 10, "x"), read(1, 2, "x"), read(3, 4, null)]],
		["a value that was never written", [read(0, 1, "x")]],
		[
			"two successful swaps of the same value",
			[write(0, 1, "x"), swap(2, 9, "x", "y", true), swap(2, 9, "x", "z", true)],
		],
		["a swap that failed without reason", [write(0, 1, "x"), swap(2, 3, "x", "y", false)]],
		[
			"a lost write without a read, which the next write does not find",
			[found(write(0, 1, "x"), null), found(write(2, 3, "y"), null)],
		],
		["a lost swap without a read", [write(0, 1, "x"), swap(2, 3, "x", "y", true), found(write(4, 5, "z"), "x")]],
		[
			"a swap that failed because of a value that was never written",
			[write(0, 1, "x"), found(swap(2, 3, "w", "y", false), "v")],
		],
	])("%s", (_what, calls) => {
		expect(explain(calls).kind).toBe("impossible");
	});
});

describe("the conflict", () => {
	const noise = [read(0, 1, null), write(100, 101, "z"), read(102, 103, "z")];
	test.each<[string, Call[], unknown]>([
		[
			"of a stale read",
			[write(2, 3, "x"), write(4, 5, "y"), read(6, 7, "x")],
			{ kind: "stale", source: 0, overwriter: 1, observer: 2 },
		],
		[
			"of a lost key",
			[write(2, 3, "x"), write(4, 5, "y"), read(6, 7, null)],
			{ kind: "stale", source: null, overwriter: 1, observer: 2 },
		],
		["of a read before its write", [read(2, 3, "x"), write(4, 5, "x")], { kind: "unwritten", observer: 0 }],
		[
			"of two reads in the wrong order",
			[read(3, 4, "x"), read(5, 6, null), write(2, 10, "x")],
			{ kind: "unordered", calls: [0, 1] },
		],
		[
			"of an unanswered write that would have to take effect twice",
			[read(3, 4, "x"), write(5, 6, "y"), read(7, 8, "x"), write(2, never, "x")],
			{ kind: "unordered", calls: [0, 1, 2] },
		],
	])("%s has only the calls that matter", (_what, calls, conflict) => {
		expect(explain([...calls, ...noise])).toEqual({ kind: "impossible", conflict });
	});
});

test("a search that exceeds its budget returns `undecided`", () => {
	const calls = Array.from({ length: 30 }, (_, i) => write(0, 100, String(i)));
	expect(explain([...calls, read(101, 102, "7")], 100)).toEqual({ kind: "undecided" });
});

describe.each<[string, Pick<HistoryOptions, "values" | "swapRatio"> & Partial<HistoryOptions>]>([
	["unique values", { values: 0, swapRatio: 0 }],
	["unique values and swaps", { values: 0, swapRatio: 0.4 }],
	["replaced values and 40 clients", { values: 0, swapRatio: 0.4, reportsFound: true, clients: 40 }],
	["repeated values", { values: 5, swapRatio: 0 }],
	["repeated values and swaps", { values: 5, swapRatio: 0.5 }],
])("2,000 calls, 30 of them unanswered, with %s", (_what, options) => {
	const history = (staleReads: number): Call[] =>
		generateHistory({ seed: 1, calls: 2_000, unanswered: 30, clients: 5, staleReads, ...options });

	test("are explained within 500 steps per call", () => {
		expect(explain(history(0), 1_000_000)).toEqual({ kind: "explained" });
	});

	test("are impossible with stale reads, also for the search alone", () => {
		const calls = history(60);
		expect(explain(calls).kind).toBe("impossible");
		expect(search(effectsOf(calls), { steps: 1_000_000 }).kind).toBe("impossible");
	});
});

test("a history is impossible if its reads need more changes than are unanswered", () => {
	const calls = generateHistory({ seed: 2, calls: 2_000, unanswered: 30, clients: 5, values: 5, swapRatio: 0.5 });
	const flips = Array.from({ length: 40 }, (_, i) => read(1_000_000 + 2 * i, 1_000_001 + 2 * i, String(i % 2)));
	expect(search(effectsOf([...calls, ...flips]), { steps: 5_000_000 }).kind).toBe("impossible");
});

/** Tries every order of the calls that respects their times. */
function bruteForce(calls: readonly Call[], state: string | null = null): boolean {
	if (calls.every(({ answeredUs }) => answeredUs === never)) return true;
	const firstAnswer = Math.min(...calls.map(({ answeredUs }) => answeredUs));
	return calls.some((chosen) => {
		if (chosen.calledUs > firstAnswer) return false;
		const rest = calls.filter((other) => other !== chosen);
		const { operation } = chosen;
		if (operation.kind !== "read" && operation.found !== undefined && operation.found !== state) return false;
		if (operation.kind === "write") return bruteForce(rest, operation.value);
		if (operation.kind === "read") return operation.value === state && bruteForce(rest, state);
		const fits = operation.expected === state;
		if (operation.succeeded !== undefined && operation.succeeded !== fits) return false;
		return bruteForce(rest, fits ? operation.value : state);
	});
}

/**
 * Compares the verdict with `bruteForce`, and checks that a conflict remains without the reads outside it.
 * @returns the verdict
 */
function expectRightVerdict(calls: readonly Call[]): string {
	const expected = bruteForce(calls) ? "explained" : "impossible";
	const explanation = explain(calls);
	const message = JSON.stringify(calls);
	expect([explanation.kind, search(effectsOf(calls), { steps: 1_000_000 }).kind], message).toEqual([
		expected,
		expected,
	]);
	if (explanation.kind === "impossible") {
		const { conflict } = explanation;
		const kept = conflict.kind === "unordered" ? conflict.calls : [conflict.observer];
		expect(bruteForce(calls.filter((other, i) => kept.includes(i) || other.operation.kind !== "read")), message).toBe(
			false,
		);
	}
	return expected;
}

test("for nearly valid histories with many unanswered calls, the search and trying every order give the same result", () => {
	const verdicts = Array.from({ length: 600 }, (_, seed) =>
		expectRightVerdict(
			generateHistory({
				seed,
				calls: 11,
				clients: 1 + (seed % 4),
				unanswered: seed % 5,
				values: [0, 2, 3][seed % 3] as number,
				swapRatio: 0.5,
				staleReads: 2,
			}),
		),
	);
	expect(new Set(verdicts)).toEqual(new Set(["explained", "impossible"]));
});

test("for arbitrary small histories, the search and trying every order give the same result", async () => {
	const value = fc.constantFrom("x", "y", null);
	const found = fc.constantFrom("x", null, undefined, undefined);
	const operation: fc.Arbitrary<RegisterOperation> = fc.oneof(
		fc.record({ kind: fc.constant("read" as const), value }),
		fc.record({ kind: fc.constant("write" as const), value, found }),
		fc.record({
			kind: fc.constant("swap" as const),
			expected: value,
			value: fc.constantFrom("x", "y"),
			succeeded: fc.boolean(),
			found,
		}),
	);
	const anyCall = fc
		.tuple(fc.integer({ min: 0, max: 12 }), fc.integer({ min: 0, max: 6 }), operation, fc.boolean())
		.map(([at, length, what, isLost]) => {
			if (!isLost || what.kind === "read") return call(at, at + length, what);
			return call(
				at,
				never,
				what.kind === "swap" ? { ...what, succeeded: undefined, found: undefined } : { ...what, found: undefined },
			);
		});
	await fc.assert(
		fc.property(fc.array(anyCall, { maxLength: 6 }), (calls) => {
			expectRightVerdict(calls);
		}),
		{ numRuns: 3_000, seed: 77 },
	);
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explain } from "../../../os/store/linearizability.ts";
import {
	clientsOf,
	findOperationProblem,
	type HistoryProblem,
	historyLimits,
	type Operation,
} from "./history-block.ts";
import { allowedOrders, findMistake, findStrongestModel, findValidOrder, orderedOperations } from "./orders.ts";
import {
	allowedSlots,
	isRightAnswer,
	moveMoment,
	orderOf,
	type Placement,
	placeInOrder,
	readPlacement,
	writePlacement,
} from "./placement.ts";

const seed = 34;

const step = fc.record({
	client: fc.constantFrom("A", "B", "C"),
	kind: fc.constantFrom("read" as const, "write" as const),
	variable: fc.constantFrom("x", "x", "y"),
	pick: fc.nat(11),
	pause: fc.nat(3),
	duration: fc.integer({ min: 2, max: 5 }),
});

/** Valid histories in a random list order. A read returns 0 or any value that is written, even in its future. */
async function sampleHistories(count: number, length: number): Promise<readonly (readonly Operation[])[]> {
	const samples = await fc.sample(fc.array(step, { minLength: length, maxLength: length }), { seed, numRuns: count });
	return samples.map((steps) => {
		const operations: Operation[] = [];
		for (const { client, kind, variable, pause, duration } of steps) {
			const start = (operations.findLast((other) => other.client === client)?.end ?? 0) + pause;
			const added = { client, kind, variable, value: operations.length + 1, start, end: start + duration };
			if (findOperationProblem(added, operations) === undefined) operations.push(added);
		}
		const withValues = operations.map((each, index) => {
			const writes = operations.filter(({ kind, variable }) => kind === "write" && variable === each.variable);
			const value = writes[steps[index]!.pick % (writes.length + 1)]?.value ?? 0;
			return { operation: each.kind === "read" ? { ...each, value } : each, rank: steps[index]!.pick };
		});
		return withValues.sort((a, b) => a.rank - b.rank).map(({ operation }) => operation);
	});
}

/** Random histories are seldom only causal, so these are added: each client's steps, with every result of each read. */
function enumerateHistories(programs: readonly string[]): readonly (readonly Operation[])[] {
	const steps = programs.flatMap((program, client) =>
		program.split(" ").map(([letter, variable = ""], position) => ({
			client: `C${client}`,
			kind: letter === "w" ? ("write" as const) : ("read" as const),
			variable,
			start: 2 * position,
			end: 2 * position + 2,
		})),
	);
	return steps.reduce<Operation[][]>(
		(histories, each, index) => {
			const written = steps.flatMap(({ kind, variable }, other) =>
				kind === "write" && variable === each.variable ? [other + 1] : [],
			);
			const values = each.kind === "write" ? [index + 1] : [0, ...written];
			return histories.flatMap((history) => values.map((value) => [...history, { ...each, value }]));
		},
		[[]],
	);
}

const shapes = [
	["wx ry", "wy rx"],
	["wx rx", "wx rx rx"],
	["wx", "rx wy", "ry rx"],
	["wx", "rx wx", "rx rx"],
	["rx wy", "ry wx"],
];

const problemsOf = (operations: readonly Operation[]): readonly HistoryProblem[] => [
	{ model: "linearizable", operations },
	{ model: "sequential", operations },
	...clientsOf(operations).map((client) => ({ model: "causal" as const, client, operations })),
];

function permutations(items: readonly number[]): number[][] {
	if (items.length === 0) return [[]];
	return items.flatMap((item) => permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]));
}

/** The definitions, written without the search: real moments for linearizability, and a matrix for causality. */
function createOracle({ model, operations }: HistoryProblem): (order: readonly number[]) => boolean {
	const before = operations.map((a) =>
		operations.map(
			(b) =>
				(a.client === b.client && a.start < b.start) ||
				(model === "causal" && a.kind === "write" && b.kind === "read" && a.value === b.value),
		),
	);
	for (const via of operations.keys())
		for (const row of before) for (const to of operations.keys()) row[to] ||= row[via]! && before[via]![to]!;
	return (order) => {
		let moment = 0;
		return order.every((index, position) => {
			const { kind, variable, value, start, end } = operations[index]!;
			moment = Math.max(moment, start) + 0.01;
			if (model === "linearizable" && moment >= end) return false;
			if (order.slice(position).some((later) => before[later]![index])) return false;
			const earlier = order.slice(0, position).map((other) => operations[other]!);
			const latest = earlier.findLast((other) => other.kind === "write" && other.variable === variable);
			return kind === "write" || value === (latest?.value ?? 0);
		});
	};
}

test(`the search and the marking agree with a brute force over all permutations (seed ${seed})`, async () => {
	const verdicts = new Set<string | undefined>();
	for (const operations of [
		...shapes.flatMap(enumerateHistories),
		...(await sampleHistories(200, 4)),
		...(await sampleHistories(120, 5)),
		...(await sampleHistories(20, 6)),
	]) {
		const solvable = problemsOf(operations).map((problem) => {
			const { model, client } = problem;
			const members = [...operations.keys()].filter(
				(index) => model !== "causal" || operations[index]!.kind === "write" || operations[index]!.client === client,
			);
			const orders = permutations(members);
			const valid = orders.filter(createOracle(problem));
			const accepted = orders.filter((chosen) => isRightAnswer(problem, { chosen, text: "" }));
			expect(accepted, JSON.stringify(problem)).toEqual(valid);
			expect(findValidOrder(problem), JSON.stringify(problem)).toEqual(valid[0]);
			expect(isRightAnswer(problem, { chosen: [], text: "none" })).toBe(valid.length === 0);
			return valid.length > 0;
		});
		const [isLinearizable, isSequential, ...views] = solvable;
		const causal = views.every(Boolean) ? "causal" : undefined;
		const verdict = isLinearizable ? "linearizable" : isSequential ? "sequential" : causal;
		expect(findStrongestModel(operations), JSON.stringify(operations)).toBe(verdict);
		verdicts.add(verdict);
	}
	expect(verdicts).toEqual(new Set(["linearizable", "sequential", "causal", undefined]));
});

test(`the search agrees with the store's linearizability checker on the largest histories (seed ${seed})`, async () => {
	const histories = await sampleHistories(500, historyLimits.operations);
	const results = histories.map((operations) => {
		// Linearizability is local, so each variable is checked alone. That checker lets touching calls overlap.
		const expected = ["x", "y"].every((key) => {
			const calls = operations
				.filter(({ variable }) => variable === key)
				.map(({ kind, value, start, end }) => ({
					operation: { kind, value: value === 0 ? null : String(value) },
					calledUs: 10 * start + 1,
					answeredUs: 10 * end - 1,
				}));
			return explain(calls).kind === "explained";
		});
		const order = findValidOrder({ model: "linearizable", operations });
		expect(order !== undefined, JSON.stringify(operations)).toBe(expected);
		return expected;
	});
	expect(new Set(results).size).toBe(2);
});

test("a wrong read is reported with the value that the order gives it", () => {
	const operations: readonly Operation[] = [
		{ client: "A", kind: "write", variable: "x", value: 1, start: 0, end: 4 },
		{ client: "B", kind: "write", variable: "x", value: 2, start: 0, end: 4 },
		{ client: "A", kind: "read", variable: "x", value: 1, start: 4, end: 6 },
	];
	const problem: HistoryProblem = { model: "sequential", operations };
	expect(findMistake(problem, [0, 1, 2])).toEqual({ kind: "wrongRead", operation: 2, value: 2 });
	expect(findMistake(problem, [2, 0, 1])).toEqual({ kind: "tooEarly", operation: 2, predecessor: 0 });
});

test("the largest history has 25,200 orders", () => {
	const operations = Array.from({ length: historyLimits.operations }, (_, index): Operation => {
		const start = 2 * Math.floor(index / historyLimits.clients);
		return {
			client: `C${index % historyLimits.clients}`,
			kind: "read",
			variable: "x",
			value: 0,
			start,
			end: start + 2,
		};
	});
	expect([...allowedOrders({ model: "sequential", operations })]).toHaveLength(25_200);
});

function expectDrawable(problem: HistoryProblem, placement: Placement): void {
	const slots = [...placement.moments.values()];
	expect(new Set(slots).size).toBe(slots.length);
	const misplaced = [...placement.moments].filter(([operation, slot]) => {
		const { first, last } = allowedSlots(problem, operation);
		return slot < first || slot > last;
	});
	expect(misplaced, JSON.stringify(problem)).toEqual([]);
	expect(readPlacement(problem, writePlacement(placement))).toEqual(placement);
}

test(`every allowed order has moments in the allowed slots (seed ${seed})`, async () => {
	const histories = await sampleHistories(40, historyLimits.operations);
	for (const problem of histories.flatMap(problemsOf))
		for (const order of allowedOrders(problem).take(10)) {
			const placement = placeInOrder(problem, order);
			expect(orderOf(placement)).toEqual(order);
			expectDrawable(problem, placement);
		}
});

test(`moved moments stay in their allowed slots, never share one, and survive being saved (seed ${seed})`, async () => {
	const moves = await fc.sample(fc.tuple(fc.nat(), fc.integer({ min: -3, max: 85 })), { seed, numRuns: 30 });
	const histories = await sampleHistories(20, historyLimits.operations);
	for (const problem of histories.flatMap(problemsOf)) {
		const ordered = orderedOperations(problem);
		let placement: Placement = { moments: new Map(), deniesOrder: false };
		for (const [pick, slot] of moves) {
			placement = moveMoment(problem, placement, { operation: ordered[pick % ordered.length]!, slot });
			expectDrawable(problem, placement);
		}
	}
});

test("a moment that moves by one slot steps over another, and never goes backwards", () => {
	const read = { kind: "read", variable: "x", value: 0, start: 0, end: 2 } as const;
	const problem: HistoryProblem = {
		model: "linearizable",
		operations: ["A", "B", "C", "D"].map((client) => ({ ...read, client })),
	};
	const move = (slots: readonly number[], slot: number): number | undefined =>
		moveMoment(problem, { moments: new Map(slots.entries()), deniesOrder: false }, { operation: 0, slot }).moments.get(
			0,
		);
	expect(move([3, 4], 4)).toBe(5);
	expect(move([4, 3], 3)).toBe(2);
	expect(move([3, 4, 5, 6], 4)).toBe(7);
	expect(move([8, 9], 9)).toBe(8);
	expect(move([9], 10)).toBe(9);
});

/**
 * Compares runs of the search lab with the published figures: Dean and Barroso, The Tail at Scale (CACM 56:2, 2013).
 */
import { describe, expect, test } from "vitest";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { ValueFold } from "../../core/checks/value-fold.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import { registry } from "../registry.ts";
import { Durations } from "./durations.ts";
import { slowQueries } from "./formulas.ts";
import { OpenQuery } from "./open-query.ts";

const queriesEach = 200;

interface Outcome {
	readonly [name: string]: number;
}

/** Sums over some seeds. */
function runs(
	parameters: { readonly [name: string]: string },
	{ seeds = 1, story = [] }: { readonly seeds?: number; readonly story?: readonly string[] } = {},
): Outcome {
	const plan = labPlan("slowest-answer", { parameters, story });
	const expressions = {
		answered: "facts search.answered",
		slow: "facts search.answered with isSlow",
		requests: "requests search.part",
		errors: "errors of query",
		complete: "holds search.complete",
		slowestUs: "p95 of query",
	};
	const sums: Record<string, number> = {};
	for (let seed = 1; seed <= seeds; seed++) {
		const folds = Object.entries(expressions).map(
			([name, text]) => [name, new ValueFold(parseValueExpression(text, plan), plan, registry)] as const,
		);
		runPlan(plan, seed, { observers: folds.map(([, fold]) => fold) });
		for (const [name, fold] of folds) sums[name] = (sums[name] ?? 0) + (fold.read(plan.untilUs).number ?? 0);
	}
	return sums;
}

describe("when each server answers 1 of 100 requests late", () => {
	test.each([
		{ servers: 1, published: 0.01, seeds: 5 },
		{ servers: 10, published: 0.096, seeds: 5 },
		{ servers: 100, published: 0.63, seeds: 1 },
	])("a query to $servers servers is slow as often as calculated", ({ servers, published, seeds }) => {
		expect(slowQueries(0.01, servers)).toBeCloseTo(published, 2);
		const { answered = 0, slow = 0 } = runs({ servers: String(servers), repeatAfter: "off" }, { seeds });
		expect(answered).toBe(seeds * queriesEach);
		// Three standard deviations of as many independent queries.
		const expected = slowQueries(0.01, servers);
		expect(Math.abs(slow / answered - expected)).toBeLessThan(3 * Math.sqrt((expected * (1 - expected)) / answered));
	});

	test("a second request after the 95th percentile makes almost all queries fast, for about 5% more requests", () => {
		const { answered = 0, slow = 0, requests = 0, slowestUs = 0, complete } = runs({ repeatAfter: "p95" });
		expect(slow / answered).toBeLessThan(0.03);
		expect(slowestUs).toBeLessThan(50_000);
		const more = requests / (answered * 100) - 1;
		expect(more).toBeGreaterThan(0.03);
		expect(more).toBeLessThan(0.07);
		expect(complete).toBe(1);
	});
});

test("a second request also replaces the answer of a crashed server, and without it the query fails", () => {
	const crash = { story: ["1s crash server-7"] };
	const servers = "10";
	expect(runs({ servers, repeatAfter: "p95" }, crash)).toMatchObject({ errors: 0, complete: 1, answered: queriesEach });
	expect(runs({ servers, repeatAfter: "off" }, crash).errors).toBeGreaterThan(100);
});

test("only the first answer for a part counts, and a query fails when nothing can answer it any more", () => {
	const query = new OpenQuery(1, { parts: 2, startedUs: 0 });
	for (const part of [0, 1, 1]) query.ask(part);
	query.answer(0, { pages: 5, isLate: false });
	query.answer(0, { pages: 5, isLate: true });
	query.fail(1);
	expect([query.pages, query.late, query.open, query.isOver]).toEqual([5, [], [1], false]);
	query.fail(1);
	expect([query.isOver, query.isFailed]).toEqual([true, true]);
});

test("a percentile is known after some answers, and forgets old ones", () => {
	const durations = new Durations();
	expect(durations.percentile(0.95)).toBeUndefined();
	for (let duration = 1; duration <= 100; duration++) durations.add(duration);
	expect(durations.percentile(0.95)).toBe(95);
	for (let added = 0; added < 1_000; added++) durations.add(7);
	expect(durations.percentile(0.99)).toBe(7);
});

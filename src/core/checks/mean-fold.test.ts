import * as fc from "fast-check";
import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { operators } from "../../shared/check/check.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import type { CheckVerdict } from "./check-fold.ts";
import { createCheckFold } from "./check-set.ts";
import { ValueFold, type ValueReading } from "./value-fold.ts";

const plan = frontPlan();
const name = plan.names.indexOf("visit");
const endUs = 20_000_000;

/** The spans end one microsecond apart, from 10 s on, at two nodes in turn. Every third has an error. */
function spans(durationsUs: readonly number[]): LogBuilder {
	const log = new LogBuilder();
	for (const [position, us] of durationsUs.entries()) {
		const atUs = 10_000_000 + position;
		const status = position % 3 === 2 ? "error" : "ok";
		log.add("spanFinished", { atUs, node: position % 2 }, { name, status, startedUs: atUs - us });
	}
	return log;
}

function measurements(values: readonly number[]): LogBuilder {
	const log = new LogBuilder();
	for (const [atUs, value] of values.entries()) log.add("measured", { atUs, node: 0 }, { name, value });
	return log;
}

function evaluate(expression: string, log: LogBuilder): CheckVerdict {
	const fold = createCheckFold({ id: "check", expression, shows: "" }, plan);
	log.feed(fold);
	return fold.clone().verdict(endUs);
}

function read(expression: string, log: LogBuilder): ValueReading {
	const fold = new ValueFold(parseValueExpression(expression, plan), plan, new Map());
	log.feed(fold);
	return fold.read(endUs);
}

test("the mean and every comparison with the nearest limits agree with a sum of the list", async () => {
	const durations = fc.array(fc.integer({ min: 0, max: 10_000_000 }), { minLength: 1, maxLength: 12 });
	const property = fc.property(durations, (durationsUs) => {
		const log = spans(durationsUs);
		const mean = durationsUs.reduce((sum, us) => sum + us) / durationsUs.length;
		expect(read("mean of visit", log).number).toBe(mean);
		for (const limit of [Math.floor(mean), Math.ceil(mean)]) {
			const results = operators.map((operator) => evaluate(`mean of visit ${operator} ${limit}us`, log).ok);
			expect(results).toEqual([
				mean <= limit,
				mean >= limit,
				mean === limit,
				mean !== limit,
				mean < limit,
				mean > limit,
			]);
		}
	});
	await fc.assert(property, { seed: 7, numRuns: 25 });
});

test("a sum beyond the precision of a double is still compared exactly", () => {
	const limit = 900_000_000_000_000;
	const log = measurements([...Array.from({ length: 40 }, () => limit), limit + 1]);
	expect(evaluate(`mean visit <= ${limit}`, log).result).toBe("failed");
});

test("nodes and times select the spans, and without any the check is not decided", () => {
	const log = spans([1_000, 50_000, 2_000, 70_000]);
	expect(read("mean of visit at client-1", log)).toEqual({ number: 1_500, text: "1.5 ms" });
	expect(read("mean of visit after 10000002us", log).number).toBe(36_000);
	expect(read("mean of visit before 1s", log)).toEqual({ number: null, text: "" });
	expect(evaluate("mean of visit <= 1s before 1s", log)).toMatchObject({
		result: "undecided",
		reason: "no visit was finished",
	});
});

test("a failure shows a value beyond the limit, with the spans on that side as evidence", () => {
	const log = spans([1_000, 999, 1_002]);
	expect(evaluate("mean of visit <= 1ms", log)).toMatchObject({
		result: "failed",
		final: false,
		observed: "1.001 ms (3 spans)",
		finding: { code: "duration", durationUs: 1_001, count: 3 },
		evidence: [{ index: 2 }],
	});
	expect(evaluate("mean of visit >= 1001us", log).evidence.map(({ index }) => index)).toEqual([0, 1]);
});

test("the mean of measurements can be negative, and is shown with two decimals", () => {
	const log = measurements([-4_000, 0, -1]);
	expect(read("mean visit of client-1", log)).toEqual({ number: -4_001 / 3, text: "-1,333.67" });
	expect(evaluate("mean visit >= 0", log).observed).toBe("-1333.67 (3 values)");
});

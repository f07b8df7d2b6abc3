/** Tests checks and lesson values over published facts, using synthetic logs. */
import { describe, expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import type { PlainValue } from "../../shared/codec.ts";
import type { CheckVerdict } from "./check-fold.ts";
import { createCheckFold } from "./check-set.ts";
import { ValueFold, type ValueReading } from "./value-fold.ts";

const plan = frontPlan({ names: ["http.request", "role", "record", "visit"] });
const second = 1_000_000;
const web1 = 2;
const web2 = 3;

const publish = (log: LogBuilder, atUs: number, node: number, name: string, value: PlainValue): number =>
	log.add("factStated", { atUs, node }, { name: plan.names.indexOf(name) }, value);

function evaluate(expression: string, log: LogBuilder, endUs = 20 * second): CheckVerdict {
	const fold = createCheckFold({ id: "check", expression, shows: "" }, plan);
	log.feed(fold);
	const cloneVerdict = fold.clone().verdict(endUs);
	expect(cloneVerdict).toEqual(fold.verdict(endUs));
	return cloneVerdict;
}

function readValue(expression: string, log: LogBuilder, endUs = 20 * second): ValueReading {
	const fold = new ValueFold(parseValueExpression(expression, plan), plan, new Map());
	log.feed(fold);
	return fold.read(endUs);
}

/** web-1 is active from 1 s and web-2 from 5 s; web-1 crashes at 8 s. */
function twoLeaders(): { readonly log: LogBuilder; readonly secondLeaderIndex: number } {
	const log = new LogBuilder();
	publish(log, second, web1, "role", { role: "active", token: 1 });
	publish(log, second, web2, "role", { role: "standby", token: 0 });
	const secondLeaderIndex = publish(log, 5 * second, web2, "role", { role: "active", token: 2 });
	log.add("nodeCrashed", { atUs: 8 * second, node: web1 }, { reason: "command" });
	return { log, secondLeaderIndex };
}

describe("a fact as the bound of an interval", () => {
	test.each([
		["crashes after fact role with token=2", 1],
		["crashes after fact role with token=2 + 4s", 0],
		["crashes before fact role of web-2 with role=active", 0],
		["crashes between fact role with token=1 and fact role with token=2", 0],
		["crashes between fact role with token=1 and fact role with token=2 + 3s", 1],
		["crashes between fact role with role=active and fact role with role=active + 2s", 0],
		["crashes between fact role with token with role=active + 3s and fact role with role=active with token + 3s", 1],
		["facts role after fact role with role=active", 3],
		["facts role after last fact role with role=active", 1],
	])("%s is %i", (expression, count) => {
		expect(readValue(expression, twoLeaders().log).number).toBe(count);
	});

	test("limits a check of the same fact", () => {
		const { log } = twoLeaders();
		expect(evaluate("nodes role with role=active == 1 after fact role with token=2", log).result).toBe("failed");
		expect(evaluate("nodes role with role=active == 1 after fact role with token=2 + 3s", log).result).toBe("passed");
	});

	test("leaves the check undecided if no fact matches", () => {
		expect(evaluate("crashes == 0 after fact role of web-1 with token=2", twoLeaders().log)).toMatchObject({
			result: "undecided",
			reason: "no fact role with token=2 of web-1 happened",
		});
	});

	test.each([
		["crashes after fact rolle", "role"],
		["crashes after facts role", "fact"],
		["crashes between fact role + 2s and fact role + 1s", "the first time is later than the second"],
	])("%s is refused", (expression, hint) => {
		expect(() => parseValueExpression(expression, plan)).toThrow(new RegExp(`${hint}\\b`));
	});
});

describe("counts of nodes by fact", () => {
	test("use each node's latest fact and exclude crashed nodes", () => {
		const { log } = twoLeaders();
		expect(readValue("nodes role with role=active", log)).toEqual({ text: "1", number: 1 });
		expect(readValue("nodes role", log).number).toBe(1);
		expect(readValue("nodes role with role=active of web-1", log).number).toBe(0);
		expect(readValue("nodes role of web-2 with role=active with token=2", log).number).toBe(1);
	});

	test("must hold throughout the active interval, with the violating event as evidence", () => {
		const { log, secondLeaderIndex } = twoLeaders();
		const failed = evaluate("nodes role with role=active <= 1", log);
		expect(failed).toMatchObject({ result: "failed", final: true, observed: "2 at 5 s" });
		expect(failed.finding).toEqual({ code: "state", value: 2, atUs: 5_000_000 });
		expect(failed.evidence.map((evidence) => evidence.index)).toEqual([secondLeaderIndex]);
		expect(evaluate("nodes role with role=active <= 1 after 8s", log).result).toBe("passed");
		expect(evaluate("nodes role with role=active >= 1 after 1s", log).result).toBe("passed");
		expect(evaluate("nodes role with role=active == 2 between 6s and 7s", log).result).toBe("passed");
	});

	test("treat changes at the same time as atomic", () => {
		const log = new LogBuilder();
		publish(log, second, web1, "role", { role: "active" });
		publish(log, 2 * second, web2, "role", { role: "active" });
		publish(log, 2 * second, web1, "role", { role: "standby" });
		expect(evaluate("nodes role with role=active <= 1", log).result).toBe("passed");
	});

	test("are undecided if the fact was never published", () => {
		expect(evaluate("nodes role <= 1", new LogBuilder())).toMatchObject({
			result: "undecided",
			reason: "no role was published",
		});
	});
});

describe("facts", () => {
	const log = new LogBuilder();
	publish(log, second, web1, "record", { key: "record-1", order: "a", was: null });
	publish(log, 2 * second, web1, "record", { key: "record-1", order: "b", was: { order: "a", token: 1 } });
	publish(log, 3 * second, web1, "record", { key: "record-2", order: "c d", was: null });

	test("can be counted with field filters", () => {
		expect(readValue("facts record", log).number).toBe(3);
		expect(readValue("facts record with was", log).number).toBe(1);
		expect(readValue("facts record with was.order=a", log).number).toBe(1);
		expect(readValue('facts record with order="c d"', log).number).toBe(1);
		expect(readValue("facts record of web-2", log).number).toBe(0);
		expect(evaluate("facts record with was == 0", log)).toMatchObject({ result: "failed", observed: "1" });
	});

	test("match a bare field filter only if the field is non-empty", () => {
		const emptyFieldLog = new LogBuilder();
		for (const lost of [[], ["lamp"], "", new Uint8Array(0)])
			publish(emptyFieldLog, second, web1, "record", { key: "", lost });
		expect(readValue("facts record with lost", emptyFieldLog).number).toBe(1);
	});

	test("expose a field of the latest fact as a number or text", () => {
		expect(readValue("latest record order", log)).toEqual({ text: "c d", number: null });
		expect(readValue("latest record was.token with was", log)).toEqual({ text: "1", number: 1 });
		expect(readValue("latest record missing", log)).toEqual({ text: "", number: null });
	});
});

describe("values", () => {
	test("of a full check are 1 or 0, and `not` tests for a failed check", () => {
		const { log } = twoLeaders();
		expect(readValue("crashes of web-* >= 1", log)).toEqual({ text: "yes", number: 1 });
		expect(readValue("crashes of web-* >= 2", log)).toEqual({ text: "no", number: 0 });
		expect(readValue("not crashes of web-* == 0", log).number).toBe(1);
		expect(readValue("nodes role with role=active == 1", log).number).toBe(1);
		expect(() => readValue("not crashes", log)).toThrow("expected a whole check after not");
	});

	test("of a check with a fixed interval become 1 only once the result is final", () => {
		const { log } = twoLeaders();
		const noCrashes = "crashes of web-2 == 0 between 2s and 10s";
		expect([5, 10, 11].map((seconds) => readValue(noCrashes, log, seconds * second).number)).toEqual([0, 0, 1]);
		expect(readValue("crashes >= 1 before 10s", log, 9 * second).number).toBe(1);
	});

	test("are formatted for display", () => {
		const log = new LogBuilder();
		for (let i = 1; i <= 1_200; i++)
			log.add("spanFinished", { atUs: i * 10_000, node: 0 }, { name: 3, status: "ok", startedUs: i * 10_000 - 42_000 });
		expect(readValue("throughput of visit", log, 12 * second).text).toBe("100");
		expect(readValue("p50 of visit", log).text).toBe("42 ms");
		expect(readValue("delivered", log).text).toBe("0");
		expect(readValue("maxUtilisation of web-*", log).text).toBe("0%");
	});
});

test("a value whose name ends in Us is formatted as a duration and compared as a number", () => {
	const log = new LogBuilder();
	publish(log, second, web1, "record", { roundTripUs: 75_800, status: 3 });
	expect(readValue("latest record roundTripUs", log)).toEqual({ text: "75.8 ms", number: 75_800 });
	expect(readValue("latest record roundTripUs >= 75800", log).number).toBe(1);
	expect(readValue("latest record status", log).text).toBe("3");
});

describe("after last", () => {
	const log = new LogBuilder();
	log.add("nodeCrashed", { atUs: second, node: web1 }, { reason: "command" });
	publish(log, 2 * second, web2, "record", {});
	log.add("nodeCrashed", { atUs: 3 * second, node: web1 }, { reason: "command" });
	const latestFactIndex = publish(log, 4 * second, web2, "record", {});

	test("counts from the most recent event, plus its offset", () => {
		expect(readValue("facts record after crash web-1", log).number).toBe(2);
		expect(readValue("facts record after last crash web-1", log).number).toBe(1);
		expect(readValue("facts record after last crash web-1 + 2s", log).number).toBe(0);
	});

	test("drops earlier evidence, and is not final while another event can reset it", () => {
		expect(evaluate("facts record == 0 after last crash web-1", log, plan.untilUs)).toMatchObject({
			result: "failed",
			evidence: [{ index: latestFactIndex }],
		});
		expect(evaluate("facts record >= 1 after last crash web-1", log, 5 * second)).toMatchObject({
			result: "passed",
			final: false,
		});
	});

	test.each([
		["facts record after last 2s", /expected an event/],
		["p99 of visit after last cut", /needs a count of events/],
		["nodes role after last cut", /needs a count of events/],
	])("rejects %s", (expression, message) => {
		expect(() => readValue(expression, log)).toThrow(message);
	});
});

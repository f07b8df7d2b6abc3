import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { seedCount } from "../../../test/support/depth.ts";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { kindId } from "../../shared/events/event-record.ts";
import type { CheckVerdict } from "./check-fold.ts";
import { CheckSet, createCheckFold } from "./check-set.ts";

const plan = frontPlan();
const names = plan.names;
const client = 0;
const balancer = 1;
const web1 = 2;
const web3 = 4;
const second = 1_000_000;

function evaluate(expression: string, log: LogBuilder, endUs = 20 * second): CheckVerdict {
	const fold = createCheckFold({ id: "check", expression, shows: "" }, plan);
	log.feed(fold);
	return fold.verdict(endUs);
}

const addRequest = (log: LogBuilder, atUs: number, to: number, name = "http.request"): number =>
	log.add(
		"messageSent",
		{ atUs, node: balancer },
		{ sequence: log.starts.length + 1, to, name: names.indexOf(name), expects: "reply" },
	);

const addVisit = (
	log: LogBuilder,
	startedUs: number,
	atUs: number,
	status: "ok" | "error" = "ok",
	node = client,
): number => log.add("spanFinished", { atUs, node }, { name: names.indexOf("visit"), status, startedUs });

const addComputation = (log: LogBuilder, startedUs: number, atUs: number, node = web1): number =>
	log.add("computeFinished", { atUs, node }, { askedUs: startedUs, startedUs });

describe("requests", () => {
	const log = new LogBuilder();
	addRequest(log, 5 * second, web3);
	const lateRequestIndex = addRequest(log, 7 * second, web3);
	addRequest(log, 7 * second, web1);
	const probeIndex = addRequest(log, 8 * second, web3, "health.probe");
	log.add(
		"messageSent",
		{ atUs: 8 * second, node: balancer },
		{ sequence: 9, to: web3, name: names.indexOf("http.request"), expects: "nothing" },
	);

	test("passes if no request is sent in the active interval", () => {
		expect(evaluate("requests http.request to web-3 == 0 between 7500ms and end", log)).toMatchObject({
			ok: true,
			observed: "0",
			evidence: [],
		});
		expect(evaluate("requestsTo web-3 == 0 after 9s", log).ok).toBe(true);
	});

	test("fails with the matching requests as evidence, filtered by message name", () => {
		const failed = evaluate("requests http.request to web-3 == 0 between 6s and end", log);
		expect(failed).toMatchObject({ ok: false, final: true, observed: "1" });
		expect(failed.evidence).toEqual([
			{ index: lateRequestIndex, atUs: 7 * second, text: "balancer sent http.request to web-3 (balancer#2)" },
		]);
		expect(evaluate("requestsTo web-3 == 0 between 6s and end", log).evidence.map(({ index }) => index)).toEqual([
			lateRequestIndex,
			probeIndex,
		]);
		expect(evaluate("requests from client-1 == 0", log).ok).toBe(true);
	});

	test("an interval includes both of its ends", () => {
		expect(evaluate("requests to web-3 == 1 between 7s and 7s", log).ok).toBe(true);
		expect(evaluate("requests to web-3 == 1 before 5s", log).ok).toBe(true);
	});

	test("the evidence is the first five events beyond the limit", () => {
		const longLog = new LogBuilder();
		for (let i = 0; i < 10; i++) addRequest(longLog, i * second, web3);
		expect(evaluate("requests to web-3 <= 2", longLog).evidence.map(({ index }) => index)).toEqual([2, 3, 4, 5, 6]);
		expect(evaluate("requests to web-3 < 2", longLog).evidence.map(({ index }) => index)).toEqual([1, 2, 3, 4, 5]);
		expect(evaluate("requests to web-3 >= 11", longLog)).toMatchObject({ ok: false, final: false, evidence: [] });
		expect(evaluate("requests to web-3 >= 10", longLog)).toMatchObject({ ok: true, final: true });
	});
});

describe("event-based interval bounds", () => {
	const log = new LogBuilder();
	const addCrash = (atUs: number, node: number): number =>
		log.add("nodeCrashed", { atUs, node }, { reason: "command" });
	const addRestart = (atUs: number, node: number): number => log.add("nodeRestarting", { atUs, node });
	addRequest(log, 1 * second, web3);
	addCrash(2 * second, web1);
	addCrash(6 * second, web3);
	addRequest(log, 6.3 * second, web3);
	const firstViolation = addRequest(log, 6.7 * second, web3);
	addRestart(9 * second, web3);
	addRequest(log, 10 * second, web3);
	addCrash(12 * second, web3);
	const secondViolation = addRequest(log, 13 * second, web3);
	addRestart(14 * second, web3);
	addRequest(log, 15 * second, web3);

	test("an interval opens and closes on every occurrence at the given nodes", () => {
		const failed = evaluate("requests to web-3 == 0 between crash web-3 + 600ms and restart web-3", log);
		expect(failed.evidence.map(({ index }) => index)).toEqual([firstViolation, secondViolation]);
		expect(evaluate("requests to web-3 == 2 after crash web-1 + 9s", log).observed).toBe("2");
		expect(evaluate("requests to web-3 == 1 before crash web-3", log).ok).toBe(true);
		expect(evaluate("requests to web-3 == 3 between 6s and crash of web-3 +1s", log).observed).toBe("2");
	});

	test("the same event at both ends opens one fixed-length interval per occurrence", () => {
		expect(evaluate("requests to web-3 == 3 between crash web-3 and crash web-3 + 1s", log).ok).toBe(true);
	});

	test("an interval that would close before it opens is empty", () => {
		expect(evaluate("requests to web-3 == 0 between crash web-3 + 5s and restart web-3", log).result).toBe("undecided");
	});

	test("a check is undecided if its opening event never occurs, and the reason names the nodes", () => {
		const undecided = { ok: false, result: "undecided", final: false };
		expect(evaluate("requests to web-3 == 0 after crash web-5", log)).toMatchObject({
			...undecided,
			reason: "no crash of web-5 happened",
		});
		expect(evaluate("requests to web-3 >= 1 after crash web-5", log)).toMatchObject({
			...undecided,
			reason: "no crash of web-5 happened",
		});
		expect(evaluate("requests to web-3 == 0 after crash web-2 web-4", log).reason).toBe(
			"no crash of web-2 or web-4 happened",
		);
		expect(evaluate("requests to web-3 == 0 after cut", log).reason).toBe("no cut happened");
		expect(evaluate("requests to web-3 == 0 after 30s", log)).toMatchObject({
			...undecided,
			reason: "the run did not reach 30s",
		});
		expect(evaluate("maxUtilisation <= 0.5 after crash web-5", log)).toMatchObject({
			...undecided,
			reason: "no crash of web-5 happened",
		});
	});

	test("the reason distinguishes an interval that has not opened yet from one that closed first", () => {
		const expression = "requests to web-3 == 0 between crash web-3 + 500ms and restart web-3";
		const briefCrashLog = new LogBuilder();
		briefCrashLog.add("nodeCrashed", { atUs: 6 * second, node: web3 }, { reason: "command" });
		expect(evaluate(expression, briefCrashLog, 6.2 * second)).toMatchObject({
			result: "undecided",
			reason: "crash of web-3 + 500ms has not happened yet",
		});
		briefCrashLog.add("nodeRestarting", { atUs: 6.3 * second, node: web3 });
		const emptyIntervalReason = "restart of web-3 happened before crash of web-3 + 500ms";
		expect(evaluate(expression, briefCrashLog)).toMatchObject({ result: "undecided", reason: emptyIntervalReason });
		const fold = createCheckFold({ id: "check", expression, shows: "" }, plan);
		briefCrashLog.feed(fold);
		expect(fold.clone().verdict(20 * second).reason).toBe(emptyIntervalReason);
		expect(evaluate("requests to web-3 == 0 between crash web-3 and 5s", briefCrashLog).reason).toBe(
			"5s happened before crash of web-3",
		);
	});
});

describe("errors", () => {
	const log = new LogBuilder();
	const clientErrorIndex = addVisit(log, 0, second, "error");
	addVisit(log, second, 2 * second);
	const serverErrorIndex = addVisit(log, second, 3 * second, "error", web1);

	test("noClientErrors considers only clients, from the given time on", () => {
		expect(evaluate("noClientErrors after 2s", log).ok).toBe(true);
		expect(evaluate("noClientErrors", log)).toMatchObject({
			ok: false,
			evidence: [{ index: clientErrorIndex, text: "visit at client-1 failed after 1 s" }],
		});
	});

	test("errors can be filtered by span name and node", () => {
		expect(evaluate("errors of visit == 0 after 2s", log).evidence.map(({ index }) => index)).toEqual([
			serverErrorIndex,
		]);
		expect(evaluate("errors of visit at web-1 web-3 == 1", log).ok).toBe(true);
		expect(evaluate("spanErrors visit == 2", log).ok).toBe(true);
		expect(evaluate("errors at role:client <= 0", log).ok).toBe(false);
	});
});

describe("passed, failed and undecided", () => {
	const log = new LogBuilder();
	addRequest(log, second, web3);

	test("a count of 0 is undecided if there was no activity to count", () => {
		const empty = new LogBuilder();
		expect(evaluate("errors of visit == 0", empty)).toMatchObject({
			result: "undecided",
			reason: "no visit was finished",
		});
		expect(evaluate("noClientErrors", empty)).toMatchObject({ result: "undecided", reason: "no request was finished" });
		expect(evaluate("dropped http.request to web-1 == 0", log)).toMatchObject({
			result: "undecided",
			reason: "no http.request was sent",
		});
		expect(evaluate("dropped http.request to web-3 == 0", log).result).toBe("passed");
		// For plain event counts, 0 is meaningful by itself.
		expect(evaluate("crashes == 0", empty).result).toBe("passed");
		expect(evaluate("requests to web-1 == 0", log).result).toBe("passed");
		expect(evaluate("delivered to web-3 >= 1", log).result).toBe("failed");
	});

	test("zero throughput fails if a span was started and is undecided otherwise", () => {
		const spanLog = new LogBuilder();
		expect(evaluate("throughput of visit >= 1", spanLog)).toMatchObject({
			result: "undecided",
			reason: "no visit was begun",
		});
		spanLog.add("spanStarted", { atUs: second, node: client }, { name: names.indexOf("visit") });
		expect(evaluate("throughput of visit >= 1 after 5s", spanLog)).toMatchObject({ result: "failed", reason: "" });
	});

	test("a check that can still pass does not fail before the lab's end", () => {
		expect(evaluate("requests to web-3 >= 2", log, 19 * second)).toMatchObject({
			result: "undecided",
			reason: "the lab runs until 20 s",
			final: false,
		});
		expect(evaluate("requests to web-3 >= 2", log, 20 * second)).toMatchObject({ result: "failed", reason: "" });
		expect(evaluate("requests to web-3 == 0", log, 2 * second)).toMatchObject({ result: "failed", final: true });
		expect(evaluate("requests to web-1 == 0", log, 2 * second)).toMatchObject({ result: "passed", final: false });
	});

	test("a run that ends early fails only the checks that can no longer pass", () => {
		const shortPlan = frontPlan({ untilUs: 5 * second, labUntilUs: 20 * second });
		const shortRunResult = (expression: string): readonly string[] => {
			const fold = createCheckFold({ id: "check", expression, shows: "" }, shortPlan);
			log.feed(fold);
			const { result, reason } = fold.verdict(5 * second);
			return [result, reason];
		};
		expect(shortRunResult("requests to web-3 >= 2")).toEqual(["undecided", "the lab runs until 20 s"]);
		expect(shortRunResult("requests to web-3 == 0")).toEqual(["failed", ""]);
		expect(shortRunResult("requests to web-3 == 1")).toEqual(["passed", ""]);
	});

	test("a violated p100 limit is final, but a violated p99 limit is not", () => {
		const spanLog = new LogBuilder();
		addVisit(spanLog, 0, 2 * second);
		expect(evaluate("p100 of visit <= 1s", spanLog, 3 * second)).toMatchObject({ result: "failed", final: true });
		expect(evaluate("p99 of visit <= 1s", spanLog, 3 * second)).toMatchObject({ result: "undecided", final: false });
	});

	test("utilisation is undecided if the active interval is shorter than its window", () => {
		expect(evaluate("maxUtilisation <= 0.5 after 19500ms", log)).toMatchObject({
			result: "undecided",
			reason: "the checked period is shorter than 1 s",
		});
	});
});

describe("program errors", () => {
	const log = new LogBuilder();
	const addCrash = (node: number, reason: string, errorText = ""): number =>
		log.add("nodeCrashed", { atUs: log.starts.length, node }, { reason }, errorText);
	addCrash(web1, "command");
	const exceptionIndex = addCrash(web3, "exception", "TypeError: no such thing");
	addCrash(balancer, "exception", "Error: raft cannot append to its journal: dead");
	addCrash(balancer, "exception", "Error: the drive has failed, and what the node has yet to say depends on it");
	const hungIndex = addCrash(client, "hung");

	test("count exceptions and hangs, but not crash commands or disk failures", () => {
		const failed = evaluate("programErrors == 0", log);
		expect(failed.evidence.map(({ index }) => index)).toEqual([exceptionIndex, hungIndex]);
		expect(failed.evidence[0]?.text).toBe("web-3 crashed because of a program error: TypeError: no such thing");
		expect(evaluate("programErrors of web-* == 1", log).ok).toBe(true);
	});

	test("fail any run through a built-in check that is hidden while it passes", () => {
		const results = (expression: string, source: LogBuilder): readonly (readonly [string, string])[] => {
			const checkSet = new CheckSet(frontPlan({ checks: [{ id: "own", expression, shows: "" }] }));
			source.feed(checkSet);
			return checkSet.verdicts(20 * second).map(({ id, result }) => [id, result]);
		};
		expect(results("crashes >= 1", log)).toEqual([
			["own", "passed"],
			["program errors", "failed"],
		]);
		expect(results("crashes == 0", new LogBuilder())).toEqual([["own", "passed"]]);
		expect(results("programErrors == 2", log)).toEqual([["own", "passed"]]);
	});
});

describe("percentiles", () => {
	const log = new LogBuilder();
	for (let i = 1; i <= 100; i++) addVisit(log, 0, i * 1_000);

	test("use the nearest rank and are exact at the limit", () => {
		expect(evaluate("p99 of visit <= 99ms", log).ok).toBe(true);
		expect(evaluate("p99 of visit < 99ms", log).ok).toBe(false);
		expect(evaluate("p99 of visit == 99ms", log).ok).toBe(true);
		expect(evaluate("p99 of visit >= 99ms", log).ok).toBe(true);
		expect(evaluate("p99 of visit > 99ms", log).ok).toBe(false);
		expect(evaluate("p99 of visit != 99ms", log).ok).toBe(false);
		expect(evaluate("p100 of visit <= 100ms", log).ok).toBe(true);
		expect(evaluate("p99.9 of visit <= 99ms", log).ok).toBe(false);
	});

	test("fail with the offending spans as evidence", () => {
		const failed = evaluate("p50 of visit <= 40ms", log);
		expect(failed.ok).toBe(false);
		expect(failed.evidence.map(({ index }) => index)).toEqual([40, 41, 42, 43, 44]);
		expect(failed.evidence[0]?.text).toBe("visit at client-1 succeeded after 41 ms");
		expect(evaluate("p50 of visit >= 60ms", log).evidence.map(({ index }) => index)).toEqual([0, 1, 2, 3, 4]);
	});

	test("are undecided without spans", () => {
		const log = new LogBuilder();
		expect(evaluate("p99 of visit <= 1s", log)).toMatchObject({
			ok: false,
			result: "undecided",
			reason: "no visit was finished",
		});
		addVisit(log, 0, second);
		expect(evaluate("p99 of visit <= 1s after 2s", log)).toMatchObject({
			result: "undecided",
			reason: "no visit was finished",
		});
	});

	test("agree with a sorted list, and the reported value is at most 1/128 too high", async () => {
		const durations = fc.array(fc.integer({ min: 0, max: 10_000_000 }), { minLength: 1, maxLength: 60 });
		await fc.assert(
			fc.property(
				durations,
				fc.integer({ min: 1, max: 100 }),
				fc.integer({ min: 0, max: 10_000_000 }),
				(durationsUs, percent, limit) => {
					const spanLog = new LogBuilder();
					for (const us of durationsUs) addVisit(spanLog, 0, us);
					const sorted = [...durationsUs].sort((a, b) => a - b);
					const exact = sorted[Math.ceil((durationsUs.length * percent) / 100) - 1] as number;
					expect(evaluate(`p${percent} of visit <= ${limit}us`, spanLog).ok).toBe(exact <= limit);
					expect(evaluate(`p${percent} of visit <= ${exact}us`, spanLog).ok).toBe(true);
					const reported = /^([\d.]+) (µs|ms|s) \(/.exec(
						evaluate(`p${percent} of visit <= ${limit}us`, spanLog).observed,
					);
					const reportedUs = Math.round(
						Number(reported?.[1]) * (reported?.[2] === "s" ? 1e6 : reported?.[2] === "ms" ? 1e3 : 1),
					);
					expect(reportedUs).toBeGreaterThanOrEqual(exact);
					expect(reportedUs).toBeLessThanOrEqual(exact + exact / 128);
				},
			),
			{ seed: 7, numRuns: seedCount(75, 300) },
		);
	});
});

describe("utilisation", () => {
	test("finds the busiest window of any server at any offset", () => {
		const log = new LogBuilder();
		addComputation(log, 200_000, 700_000);
		const lastIndex = addComputation(log, 900_000, 1_200_000);
		expect(evaluate("maxUtilisation of web-* <= 0.8", log)).toMatchObject({
			ok: true,
			observed: "web-1 was busy 80% of the time from 200 ms to 1.2 s",
		});
		const failed = evaluate("maxUtilisation of web-* <= 79%", log);
		expect(failed).toMatchObject({ ok: false, final: true });
		expect(failed.evidence).toEqual([
			{ index: lastIndex, atUs: 1_200_000, text: "web-1 was busy 80% of the time from 200 ms to 1.2 s" },
		]);
		expect(evaluate("maxUtilisation of web-2 <= 0", log)).toMatchObject({ ok: true, observed: "no work in any 1 s" });
	});

	test("considers only windows within the active interval", () => {
		const log = new LogBuilder();
		addComputation(log, 0, 2 * second);
		expect(evaluate("maxUtilisation <= 0.5 after 1500ms", log).ok).toBe(true);
		expect(evaluate("maxUtilisation <= 0.5 before 1500ms", log).ok).toBe(false);
		expect(evaluate("maxUtilisation <= 0.5 over 4s", log).ok).toBe(true);
		expect(evaluate("maxUtilisation <= 0.4 over 4s", log).ok).toBe(false);
		expect(evaluate("maxUtilisation >= 1", log).ok).toBe(true);
	});

	test("a window within one long computation has that computation as its evidence", () => {
		const log = new LogBuilder();
		const index = addComputation(log, 0, 3.5 * second);
		const { evidence } = evaluate("maxUtilisation <= 0.8", log);
		expect(evidence.map((window) => window.index)).toEqual([index, index, index]);
	});

	test("evidence windows of one server do not overlap", () => {
		const log = new LogBuilder();
		for (let i = 0; i < 300; i++) addComputation(log, i * 10_000, (i + 1) * 10_000);
		const { evidence } = evaluate("maxUtilisation <= 0.8", log);
		expect(evidence.map(({ atUs }) => atUs)).toEqual([second, 2 * second, 3 * second]);
		expect(evidence.map(({ index }) => index)).toEqual([99, 199, 299]);
	});

	test("skips a long idle period and retains the earlier peak", () => {
		const log = new LogBuilder();
		addComputation(log, 0, 900_000);
		addComputation(log, 3_000_000_000_000, 3_000_000_100_000);
		expect(evaluate("maxUtilisation == 90%", log, 4_000_000_000_000).ok).toBe(true);
	});

	test("ignores stale ring slots from the previous lap", () => {
		const multiCorePlan = frontPlan({ nodes: plan.nodes.map((node) => ({ ...node, cores: 2 })) });
		const fold = createCheckFold({ id: "x", expression: "maxUtilisation <= 0 over 100us", shows: "" }, multiCorePlan);
		const log = new LogBuilder();
		addComputation(log, 1_000, 1_026);
		addComputation(log, 1_950, 2_000);
		log.feed(fold);
		expect(fold.verdict(3_000).observed).toContain("busy 25%");
	});

	/** Busy intervals with at most `cores` overlapping, sorted by end time. */
	const intervals = (cores: number) =>
		fc
			.array(fc.record({ idle: fc.integer({ min: 0, max: 700 }), busy: fc.integer({ min: 1, max: 1_500 }) }), {
				maxLength: 40,
			})
			.map((jobs) => {
				const freeAt = new Array<number>(cores).fill(0);
				const busyIntervals = jobs.map(({ idle, busy }) => {
					const core = freeAt.indexOf(Math.min(...freeAt));
					const from = (freeAt[core] as number) + idle;
					freeAt[core] = from + busy;
					return { from, to: from + busy };
				});
				return busyIntervals.sort((a, b) => a.to - b.to || a.from - b.from);
			});

	test.each([1, 3])("agrees with a brute-force sum over every window, with %i cores", async (cores) => {
		const multiCorePlan = frontPlan({ nodes: plan.nodes.map((node) => ({ ...node, cores })) });
		await fc.assert(
			fc.property(
				intervals(cores),
				fc.constantFrom(100, 300, 1_000, 5_000),
				fc.integer({ min: 0, max: 12_000 }),
				(busyIntervals, overUs, endUs) => {
					const fold = createCheckFold(
						{ id: "x", expression: `maxUtilisation of web-1 <= 0 over ${overUs}us`, shows: "" },
						multiCorePlan,
					);
					const log = new LogBuilder();
					for (const { from, to } of busyIntervals) if (to <= endUs) addComputation(log, from, to);
					log.feed(fold);
					let peakBusyUs = 0;
					for (let from = 0; from + overUs <= endUs; from += overUs / 100) {
						const busy = busyIntervals.reduce(
							(sum, interval) =>
								interval.to > endUs
									? sum
									: sum + Math.max(0, Math.min(interval.to, from + overUs) - Math.max(interval.from, from)),
							0,
						);
						peakBusyUs = Math.max(peakBusyUs, busy);
					}
					const { observed, result } = fold.verdict(endUs);
					expect(result).toBe(peakBusyUs > 0 ? "failed" : endUs < overUs ? "undecided" : "passed");
					const reported = /busy ([\d.]+)%/.exec(observed)?.[1];
					// On several cores, a computation counts for at most its last nine windows.
					const isLong = busyIntervals.some(({ from, to }) => to - from > overUs * 9);
					if (!isLong || cores === 1)
						expect(reported ?? "0").toBe(String(Math.floor((peakBusyUs / (overUs * cores)) * 10_000) / 100));
				},
			),
			{ seed: 11, numRuns: seedCount(100, 400) },
		);
	});
});

describe("rates, measures, events", () => {
	test("throughput is the rate of successful spans over the active interval", () => {
		const log = new LogBuilder();
		for (let i = 0; i < 40; i++) addVisit(log, i * 250_000, (i + 1) * 250_000, i % 4 === 0 ? "error" : "ok");
		expect(evaluate("throughput of visit >= 3", log, 10 * second)).toMatchObject({
			ok: true,
			observed: "3 per second",
			finding: { code: "rate", perSecond: 3 },
		});
		expect(evaluate("throughput of visit >= 3.1", log, 10 * second)).toMatchObject({ ok: false, evidence: [] });
		expect(evaluate("throughput of visit >= 3 between 0s and 5s", log, 10 * second).observed).toBe("3 per second");
	});

	test("highest and lowest check the extremes of a measurement", () => {
		const log = new LogBuilder();
		const addMeasurement = (atUs: number, value: number): number =>
			log.add("measured", { atUs, node: client }, { name: names.indexOf("visit"), value });
		addMeasurement(1, 5);
		const highIndex = addMeasurement(2, 9_000_000_000);
		const lowIndex = addMeasurement(3, -4);
		expect(evaluate("highest visit <= 9000000000", log).ok).toBe(true);
		expect(evaluate("highest visit of client-1 <= 10", log)).toMatchObject({
			ok: false,
			final: true,
			evidence: [{ index: highIndex }],
		});
		expect(evaluate("lowest visit >= 0", log)).toMatchObject({
			ok: false,
			observed: "-4",
			finding: { code: "number", value: -4 },
			evidence: [{ index: lowIndex }],
		});
		expect(evaluate("highest visit == 5", log).evidence.map(({ index }) => index)).toEqual([highIndex]);
		expect(evaluate("highest visit of web-1 <= 1", log)).toMatchObject({
			ok: false,
			result: "undecided",
			reason: "no visit was reported",
		});
	});

	test("counts deliveries, drops by reason and events of any kind", () => {
		const log = new LogBuilder();
		const name = names.indexOf("http.request");
		log.add("messageDelivered", { atUs: 1, node: web3 }, { from: balancer, sequence: 1, name });
		const lostIndex = log.add(
			"messageDropped",
			{ atUs: 2, node: balancer },
			{ sequence: 2, to: web3, name, reason: "loss" },
		);
		addRequest(log, 3, web1);
		log.add("messageDropped", { atUs: 3, node: balancer }, { sequence: 3, to: web1, name, reason: "nodeDown" });
		const crashIndex = log.add("nodeCrashed", { atUs: 4, node: web3 }, { reason: "command" });
		expect(evaluate("delivered http.request to web-3 from balancer == 1", log).ok).toBe(true);
		expect(evaluate("delivered to web-1 >= 1", log).ok).toBe(false);
		expect(evaluate("dropped because loss == 0", log).evidence).toEqual([
			{ index: lostIndex, atUs: 2, text: "http.request from balancer to web-3 was lost: random loss (balancer#2)" },
		]);
		expect(evaluate("dropped to web-1 because loss == 0", log).ok).toBe(true);
		expect(evaluate("dropped == 2", log).ok).toBe(true);
		expect(evaluate("crashes of web-* == 0", log).evidence.map(({ index, text }) => [index, text])).toEqual([
			[crashIndex, "web-3 crashed by a command"],
		]);
		expect(evaluate("crashes of web-1 == 0", log).ok).toBe(true);
		expect(evaluate("count messageDropped == 2 before crash web-3", log).ok).toBe(true);
		expect(evaluate("count nodeCrashed == 1 after crash web-3", log).ok).toBe(true);
	});
});

test("CheckSet returns the verdict of each check in plan order", () => {
	const log = new LogBuilder();
	addVisit(log, 0, second, "error");
	addComputation(log, 0, second);
	const checks = ["errors of visit == 0", "maxUtilisation <= 0.8", "crashes == 0"].map((expression, i) => ({
		id: `c${i}`,
		expression,
		shows: "",
	}));
	const checkSet = new CheckSet(frontPlan({ checks }));
	expect(checkSet.kindIds).toEqual(new Set([kindId("spanFinished"), kindId("computeFinished"), kindId("nodeCrashed")]));
	log.feed(checkSet);
	expect(checkSet.verdicts(2 * second).map(({ id, ok }) => [id, ok])).toEqual([
		["c0", false],
		["c1", false],
		["c2", true],
	]);
});

test("reading a verdict has no side effects", () => {
	const fold = createCheckFold({ id: "x", expression: "maxUtilisation <= 0.5", shows: "" }, plan);
	const firstPart = new LogBuilder();
	const secondPart = new LogBuilder();
	addComputation(firstPart, 0, 800_000);
	addComputation(secondPart, 900_000, 1_700_000);
	firstPart.feed(fold);
	fold.verdict(20 * second);
	fold.verdict(20 * second);
	secondPart.feed(fold);
	const fullLog = new LogBuilder();
	addComputation(fullLog, 0, 800_000);
	addComputation(fullLog, 900_000, 1_700_000);
	expect(fold.verdict(3 * second).observed).toBe(evaluate("maxUtilisation <= 0.5", fullLog, 3 * second).observed);
});

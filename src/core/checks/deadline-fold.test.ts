import * as fc from "fast-check";
import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { type DecodedEvent, decodeRecord } from "../../shared/events/event-record.ts";
import { createCheckFold } from "./check-set.ts";

/** So short that starts, answers, crashes and limits often coincide. */
const runUs = 40;
const plan = { ...frontPlan(), untilUs: runUs, labUntilUs: runUs };
const visit = plan.names.indexOf("visit");
const anyTimeUs = fc.nat(runUs - 1);
const anyNode = fc.nat(2);

const scenarios = fc.record({
	spans: fc.array(
		fc.record({
			node: anyNode,
			name: fc.constantFrom(visit, visit, visit, plan.names.indexOf("http.request")),
			startedUs: anyTimeUs,
			durationUs: fc.nat(7),
			status: fc.constantFrom("ok", "ok", "ok", "ok", "error", "hangs"),
		}),
		{ maxLength: 20, size: "max" },
	),
	crashes: fc.array(fc.record({ node: anyNode, atUs: anyTimeUs }), { maxLength: 2 }),
	percent: fc.constantFrom(100, 75, 50),
	limitUs: fc.nat(9),
	period: fc.constantFrom("", "between 10us and 20us", "after crash balancer + 2us"),
	clonedUs: anyTimeUs,
});
type Scenario = typeof scenarios extends fc.Arbitrary<infer Value> ? Value : never;

function buildLog({ spans, crashes }: Scenario): LogBuilder {
	const log = new LogBuilder();
	for (let atUs = 0; atUs < runUs; atUs++) {
		for (const crash of crashes) if (crash.atUs === atUs) log.add("nodeCrashed", crash);
		for (const [position, { node, name, startedUs, durationUs, status }] of spans.entries()) {
			const spanSequence = spans.slice(0, position).filter((span) => span.node === node).length;
			if (atUs === startedUs) log.add("spanStarted", { atUs, node }, { spanSequence, name });
			if (atUs === startedUs + durationUs && status !== "hangs")
				log.add("spanFinished", { atUs, node }, { spanSequence, name, status, startedUs });
		}
	}
	return log;
}

interface Outcome {
	readonly atUs: number;
	/** Log index; -1 for an expiry, which precedes the events at its time. */
	readonly index: number;
	readonly isLate: boolean;
}

/** The oracle: looks ahead in the whole log for the outcome of each request. */
function outcomesOf(events: readonly DecodedEvent[], { limitUs, period }: Scenario): readonly Outcome[] {
	const crashUs = events.find(({ kind, node }) => kind === "nodeCrashed" && node === 1)?.atUs ?? runUs;
	const [fromUs, toUs] = period === "" ? [0, runUs] : period.startsWith("after") ? [crashUs + 2, runUs] : [10, 20];
	const outcomes = events.flatMap(({ kind, node, atUs, fields }, startIndex) => {
		if (kind !== "spanStarted" || fields.name !== visit || node > 1 || atUs < fromUs || atUs > toUs) return [];
		const end = events
			.slice(startIndex + 1)
			.filter((event) => event.node === node && event.atUs - atUs <= limitUs)
			.find((event) => event.kind === "nodeCrashed" || event.fields.spanSequence === fields.spanSequence);
		if (end === undefined) return { atUs: atUs + limitUs + 1, index: -1, isLate: true };
		return { atUs: end.atUs, index: events.indexOf(end), isLate: end.fields.status !== "ok" };
	});
	return outcomes.sort((a, b) => a.atUs - b.atUs || a.index - b.index);
}

const countLate = (outcomes: readonly Outcome[]): number => outcomes.filter(({ isLate }) => isLate).length;

function expectedAt(nowUs: number, outcomes: readonly Outcome[], { percent, period }: Scenario): object {
	const known = outcomes.filter(({ atUs }) => atUs <= nowUs);
	const isTooLow = (count: number): boolean => countLate(known.slice(0, count)) / count > 1 - percent / 100;
	const isViolated = isTooLow(known.length);
	const isComplete = period.startsWith("between") && nowUs > 20 && known.length === outcomes.length;
	const final = isComplete || (isViolated && percent === 100);
	if (known.length === 0) return { result: "undecided", final, value: null };
	const value = countLate(known);
	const measured = { final, value, finding: { code: "late", value, count: known.length } };
	if (!isViolated) return { ...measured, result: "passed" };
	const failedUs = known.findLast((_, position) => !isTooLow(position))?.atUs;
	return { ...measured, result: final || nowUs === runUs ? "failed" : "undecided", failedUs };
}

test("a time limit and its clone agree with the outcome of each request at every time", async () => {
	const property = fc.property(scenarios, (scenario) => {
		const { percent, limitUs, period, clonedUs } = scenario;
		const { buffer, starts } = buildLog(scenario);
		const events = starts.map((start) => decodeRecord(buffer.words, start) as DecodedEvent);
		const outcomes = outcomesOf(events, scenario);
		const expression = `answered ${percent}% of visit at client-1 balancer within ${limitUs}us ${period}`;
		const original = createCheckFold({ id: "check", expression, shows: "" }, plan);
		const folds = [original];
		for (let nowUs = 0; nowUs <= runUs; nowUs++) {
			if (nowUs === clonedUs) folds.push(original.clone());
			for (const fold of folds) {
				for (const [index, start] of starts.entries())
					if (events[index]?.atUs === nowUs) fold.onEvent(buffer.words, start, index);
				const { result, final, finding, evidence } = fold.verdict(nowUs);
				const actual = { result, final, finding, value: fold.value(nowUs), failedUs: evidence[0]?.atUs };
				expect(actual, `${expression} at ${nowUs}`).toEqual(expectedAt(nowUs, outcomes, scenario));
			}
		}
	});
	await fc.assert(property, { seed: 1, numRuns: 400 });
});

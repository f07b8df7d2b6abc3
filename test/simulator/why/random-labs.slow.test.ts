/** Checks the answers of `quorate why` with plain runs of the lab's text, which share none of its code. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { registry } from "../../../src/os/registry.ts";
import type { ExplainedFailure, ExplainedFault } from "../../../src/shared/batch/explanation.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { explain } from "./explain-inline.ts";

const durationUs = 8_000_000;
const toleranceUs = durationUs / 10;

/** Each has a `front` that is linked to the servers `s1`, `s2` and so on. */
const systems = {
	raft: {
		span: "store-load.request",
		nodes: [
			"{ name: front, services: [{ service: store-load, config: { clients: 1, think: 100ms, patience: 700ms } }] }",
		],
		server: "{ service: store }",
		links: "[[front, s*], s*]",
		chosen: "leader of s*",
	},
	balancer: {
		span: "visit",
		nodes: [
			"{ name: front, services: [{ service: balancer, config: { servers: s*, retries: 0 } }] }",
			"{ name: users, services: [{ service: crowd, config: { target: front, ratePerSecond: 20 } }] }",
		],
		server: "{ service: web-server }",
		links: "[front, [users, s*]]",
		chosen: "s1",
	},
};

interface Lab {
	readonly span: string;
	/** The leader, if the system has one. */
	readonly chosen: string;
	readonly text: string;
}

interface LabOptions {
	readonly system: (typeof systems)[keyof typeof systems];
	readonly count: number;
	readonly latencyMs: number;
	readonly errorsMax: number;
}

const labOf = ({ system, count, latencyMs, errorsMax }: LabOptions): Lab => ({
	span: system.span,
	chosen: system.chosen,
	text: `
id: random
title: Random
shows: A random lab.
duration: 8s
nodes: [${system.nodes.join(", ")}, { name: "s{n}", count: ${count}, services: [${system.server}] }]
links: [{ between: ${system.links}, latency: ${latencyMs}ms, jitter: uniform 1ms }]
checks: [{ id: served, expression: errors of ${system.span} <= ${errorsMax}, shows: Few requests fail. }]
`,
});

const randomLab = fc
	.record({
		system: fc.constantFrom(...Object.values(systems)),
		count: fc.integer({ min: 3, max: 4 }),
		latencyMs: fc.integer({ min: 1, max: 10 }),
		errorsMax: fc.integer({ min: 0, max: 2 }),
	})
	.map(labOf);

const randomFault = fc.record({
	tenths: fc.integer({ min: 10, max: 50 }),
	lengthMs: fc.integer({ min: 500, max: 4_000 }),
	node: fc.constantFrom("s1", "s2", "s3", "CHOSEN", "CHOSEN"),
	trigger: fc.constantFrom(
		...["", "", "", "", ""],
		"when errors of SPAN >= 1 then ",
		"when count nodeCrashed >= 1 wait 300ms then ",
		"when count nodePaused >= 1 then ",
	),
	commands: fc.constantFrom(
		["crash N", "restart N"],
		["pause N", "resume N"],
		["cut front N", "heal front N"],
		["slow N 500x", "slow N 1x"],
	),
	hasOwnRepair: fc.boolean(),
	isTyped: fc.boolean(),
});

const randomCommands = fc
	.uniqueArray(randomFault, { minLength: 3, maxLength: 7, selector: ({ tenths }) => tenths })
	.map((faults) => {
		const story: string[] = [];
		const typed: string[] = [];
		for (const { tenths, lengthMs, node, trigger, commands, hasOwnRepair, isTyped } of faults) {
			const [fault, repair] = commands.map((command) => command.replace("N", node));
			// A trigger is armed before the other faults.
			const begin = `${tenths * (trigger === "" ? 100 : 10)}ms ${trigger}${fault}`;
			const lines =
				hasOwnRepair && node !== "CHOSEN"
					? [begin, `${tenths * 100 + lengthMs}.5ms ${repair}`]
					: [`${begin} for ${lengthMs}ms`];
			(isTyped ? typed : story).push(...lines);
		}
		return { story, typed };
	});

type Faults = readonly Pick<ExplainedFault, "line" | "repairs">[];

interface Request {
	readonly beganUs: number;
	/** The end of the run, if it still waits. */
	readonly endUs: number;
	readonly hasFailed: boolean;
}

interface PlainRun {
	readonly requests: readonly Request[];
	/** Infinite if the check passes. */
	readonly failedUs: number;
	readonly errorTimesUs: readonly number[];
	/** `isNew` is false if the same target had such a fault before, which may still be active. */
	readonly faults: readonly { readonly atUs: number; readonly isNew: boolean }[];
	/** Of all faults and repairs, except those that change nothing, such as a cut of a link that is cut already. */
	readonly changesUs: readonly number[];
}

const never = Number.POSITIVE_INFINITY;
const faultKinds = ["nodeCrashed", "nodePaused", "linkCut", "nodeSlowed"] as const;
const changeKinds = [...faultKinds, "nodeRestarting", "nodeResumed", "linkHealed"] as const;

const withScenario = (text: string, lines: readonly string[]): string => `${text}scenario: ${JSON.stringify(lines)}\n`;

/**
 * Deletes the lines of the faults that are not kept. An answer spells times differently than the lab. It leaves out the
 * faults that came after an outage. Of those, a trigger is deleted too, because it can fire sooner in another run.
 */
function remainingLines(lab: Lab, lines: readonly string[], { all, kept }: { all: Faults; kept: Faults }): string[] {
	const plan = labPlan("random", {}, lab.text);
	const keyOf = (line: string): string => JSON.stringify(parseScheduled(line, plan));
	const keysOf = (faults: Faults): string[] => faults.flatMap(({ line, repairs }) => [line, ...repairs].map(keyOf));
	expect(lines.map(keyOf)).toEqual(expect.arrayContaining(keysOf(all)));
	const triggers = lines.filter((line) => line.includes(" when ")).map(keyOf);
	const deleted = new Set([...keysOf(all), ...triggers]).difference(new Set(keysOf(kept)));
	return lines.filter((line) => !deleted.has(keyOf(line)));
}

function rerun({ text, span }: Lab, seed: number, lines: readonly string[]): PlainRun {
	const plan = labPlan("random", {}, withScenario(text, lines));
	const checks = new CheckSet(plan, registry);
	const errorTimesUs: number[] = [];
	const faults: PlainRun["faults"][number][] = [];
	const requests = new Map<string, Request>();
	const targets = new Set<string>();
	const changesUs: number[] = [];
	const states = new Map<string, string>();
	const onEvent = (words: Int32Array, start: number): void => {
		const event = decodeRecord(words, start);
		if (typeof event === "string") return;
		const { kind, node, atUs, fields } = event;
		if (changeKinds.some((change) => change === kind)) {
			const subject = kind === "nodeSlowed" ? `speed of ${node}` : `${node} ${fields.link} ${fields.direction}`;
			const state = `${kind} ${fields.factorMilli}`;
			if (states.get(subject) !== state) changesUs.push(atUs);
			states.set(subject, state);
		}
		if (kind === "spanStarted" || kind === "spanFinished") {
			if (plan.names[Number(fields.name)] !== span) return;
			const id = `${node} ${fields.spanSequence}`;
			const hasFailed = kind === "spanFinished" && fields.status !== "ok";
			const beganUs = requests.get(id)?.beganUs ?? atUs;
			requests.set(id, { beganUs, endUs: kind === "spanStarted" ? durationUs : atUs, hasFailed });
			if (hasFailed) errorTimesUs.push(atUs);
		} else if (faultKinds.some((fault) => fault === kind) && fields.factorMilli !== 1_000) {
			const target = `${kind} ${node} ${fields.link}`;
			faults.push({ atUs, isNew: !targets.has(target) });
			targets.add(target);
		}
	};
	const kindIds = new Set([kindId("spanStarted"), kindId("spanFinished"), ...changeKinds.map(kindId)]);
	runPlan(plan, seed, { observers: [checks, { kindIds, onEvent }] });
	const failedUs = checks.verdicts(durationUs)[0]?.evidence[0]?.atUs ?? never;
	return { failedUs, requests: [...requests.values()], errorTimesUs, faults, changesUs };
}

/** Whether a run has the failure; null if that depends on a detail that the manual leaves open. */
type Judge = (run: PlainRun) => boolean | null;

/** Sizes are sampled this often. */
const sampleUs = 100_000;
const errorsBefore = ({ errorTimesUs }: PlainRun, endUs: number): number =>
	errorTimesUs.filter((us) => us < endUs).length;

/** The check fails at about that time or sooner, with at least half the errors that there were before the next fault. */
function checkJudge(original: PlainRun): Judge {
	const later = original.faults.filter(({ atUs }) => atUs > original.failedUs);
	const nextUsMin = later[0]?.atUs ?? never;
	const nextUsMax = later.find(({ isNew }) => isNew)?.atUs ?? never;
	return (run) => {
		if (run.failedUs > original.failedUs + toleranceUs) return false;
		if (2 * errorsBefore(run, nextUsMax + toleranceUs) < errorsBefore(original, nextUsMin - sampleUs)) return false;
		return 2 * errorsBefore(run, nextUsMin + toleranceUs - sampleUs) >= errorsBefore(original, nextUsMax) ? true : null;
	};
}

/** A shorter wait is never late, and a failed request weighs at least as much. */
const secondUs = 1_000_000;

/** Faults that give the first error are its cause, even if others add most of the errors that follow. */
const hasSameOnset = (run: PlainRun, original: PlainRun): boolean =>
	Math.abs(run.failedUs - original.failedUs) <= Math.min(secondUs, toleranceUs);

const mayBeBad = ({ beganUs, endUs, hasFailed }: Request): boolean => hasFailed || endUs - beganUs >= secondUs;

/**
 * In the witness's phase, work fails at least half as often. A run in which nothing suffers then has no such failure.
 * Requests of other kinds than visits have streams and keys, which this judge does not know.
 */
function outageJudge(original: PlainRun, { witness }: ExplainedFailure): Judge {
	const { atUs, hasFailed, noun } = witness!;
	const fromUs = original.changesUs.findLast((us) => us <= atUs) ?? 0;
	const toUs = original.changesUs.find((us) => us > atUs) ?? durationUs;
	const shareOf = ({ requests }: PlainRun, isBad: (request: Request) => boolean): number => {
		const own = requests.filter(({ beganUs }) => beganUs >= fromUs && beganUs < toUs);
		return own.filter(isBad).length / Math.max(1, own.length);
	};
	const shareMax = shareOf(original, mayBeBad);
	return (run) => {
		const overlaps = ({ beganUs, endUs }: Request): boolean => endUs >= fromUs && beganUs < toUs;
		if (!run.requests.some((request) => mayBeBad(request) && overlaps(request))) return false;
		const isKnown = noun === "visits" && hasFailed && shareMax > 0;
		// A later fault that changed nothing in the original can take effect here, and is no part of the question.
		const knownUs = Math.min(toUs, run.faults.find((fault) => fault.atUs > atUs)?.atUs ?? never);
		return isKnown && shareOf(run, (request) => request.hasFailed && request.endUs < knownUs) >= shareMax ? true : null;
	};
}

function expectMinimal(cause: Faults, fails: (faults: Faults) => boolean | null): void {
	expect(fails(cause)).not.toBe(false);
	for (const omitted of cause) expect(fails(cause.filter((fault) => fault !== omitted)), omitted.line).not.toBe(true);
}

/** What the answer says about the run without its causes. */
function expectRemainder(failure: ExplainedFailure, runWith: (faults: Faults) => PlainRun): void {
	const { withoutCauses, secondCause, notNeeded, atUs } = failure;
	const { failedUs } = runWith(notNeeded);
	if (withoutCauses?.kind === "cured") expect(failedUs).toBe(never);
	if (withoutCauses?.kind !== "later") return;
	expect(withoutCauses.atUs).toBe(failedUs);
	expect(failedUs).toBeGreaterThan(atUs + toleranceUs);
	expectMinimal(secondCause ?? [], (faults) => runWith(faults).failedUs <= failedUs + toleranceUs);
}

/** @returns the kinds of answer that it has seen */
function verifyAnswers(lab: Lab, commands: { story: string[]; typed: string[] }, seed: number): readonly string[] {
	const [story = [], typed = []] = [commands.story, commands.typed].map((lines) =>
		lines.map((line) => line.replace("CHOSEN", lab.chosen).replace("SPAN", lab.span)),
	);
	const lines = [...story, ...typed];
	const { failures, obstacle } = explain(withScenario(lab.text, story), { seed, typed });
	expect(obstacle).toBeNull();
	const original = rerun(lab, seed, lines);
	expect(failures.find(({ check }) => check === "served")?.atUs ?? never).toBe(original.failedUs);
	// A time without a leader has no amount, and no work to count.
	return failures
		.filter(({ amount }) => amount !== "")
		.flatMap((failure) => {
			const { check, causes, notNeeded, failsWithoutFaults, withoutCauses, steps } = failure;
			const all = [...causes.flat(), ...notNeeded];
			const runWith = (kept: Faults): PlainRun => rerun(lab, seed, remainingLines(lab, lines, { all, kept }));
			const judge = check === null ? outageJudge(original, failure) : checkJudge(original);
			expect(judge(runWith([]))).not.toBe(!failsWithoutFaults);
			expect(causes.length === 0).toBe(failsWithoutFaults);
			for (const cause of causes) {
				// An outage also needs a fault without which, but with all others, it does not happen.
				const isSpare = (faults: Faults): boolean =>
					check !== null || judge(runWith(all.filter((one) => faults.includes(one) || !cause.includes(one)))) === true;
				const countsOnset = check !== null && !hasSameOnset(runWith([]), original);
				const fails = (faults: Faults): boolean | null => {
					const run = runWith(faults);
					return (countsOnset && hasSameOnset(run, original)) || judge(run);
				};
				expectMinimal(cause, (faults) => (faults === cause || isSpare(faults) ? fails(faults) : null));
			}
			expect(notNeeded.filter((fault) => causes.flat().includes(fault))).toEqual([]);
			if (check !== null) expectRemainder(failure, runWith);
			return [
				check === null ? "outage" : "check",
				...causes.map((cause) => (cause.length > 1 ? "joint cause" : "single cause")),
				...causes.flat().flatMap(({ line }) => / (when|leader of) /.exec(line)?.[1] ?? []),
				...(causes.length > 1 ? ["alternatives"] : []),
				...(steps.length > 0 ? ["decisions"] : []),
				...(withoutCauses === null ? [] : [withoutCauses.kind]),
			];
		});
}

/** The deep tier's 500 cases take about ten minutes beside other tests. */
const timeout = 1_800_000;

test("the named faults give a failure of about that size or onset, and each is needed", { timeout }, async () => {
	const seen = new Set<string>();
	const property = fc.property(randomLab, randomCommands, fc.nat(1_000), (lab, commands, seed) => {
		for (const kind of verifyAnswers(lab, commands, seed)) seen.add(kind);
	});
	await fc.assert(property, { seed: 1, numRuns: seedCount(30, 500), endOnFailure: true, plugins: [fc.unbiased()] });
	const kinds = ["alternatives", "check", "joint cause", "outage", "single cause", "cured", "later", "milder"];
	expect([...seen]).toEqual(expect.arrayContaining([...kinds, "when", "leader of", "decisions"]));
});

test("errors with a short pause between them are one outage, whose causes have no fault to spare", () => {
	const lab = labOf({ system: systems.raft, count: 3, latencyMs: 5, errorsMax: 1 });
	const story = ["2600ms cut front s1", "5452.5ms heal front s1"];
	const typed = [
		"4300ms pause s3 for 2890ms",
		"4900ms slow s3 500x for 3974ms",
		"3100ms crash s2",
		"5280.5ms restart s2",
		"5000ms slow s1 500x",
		"8442.5ms slow s1 1x",
		"3300ms slow s2 500x for 2478ms",
		"4100ms pause s2 for 2842ms",
	];
	expect(verifyAnswers(lab, { story, typed }, 919)).toContain("joint cause");
});

test("a cut of a link that is cut already does not divide an outage", () => {
	const lab = labOf({ system: systems.balancer, count: 4, latencyMs: 8, errorsMax: 1 });
	const story = ["440ms when errors of SPAN >= 1 then cut front s1"];
	const typed = ["1500ms slow s1 500x for 3308ms", "1800ms cut front s1 for 1958ms", "2900ms cut front s1 for 1081ms"];
	expect(verifyAnswers(lab, { story, typed }, 64)).toContain("alternatives");
});

test("a trigger that fired after an outage is no part of its causes, which give the outage by themselves", () => {
	const lab = labOf({ system: systems.raft, count: 3, latencyMs: 10, errorsMax: 2 });
	const story = [
		"1000ms slow s1 500x for 3141ms",
		"1200ms slow s2 500x",
		"2979.5ms slow s2 1x",
		"1700ms pause s2",
		"2748.5ms resume s2",
		"3700ms slow CHOSEN 500x for 2429ms",
	];
	const typed = [
		"490ms when count nodeCrashed >= 1 wait 300ms then crash s2 for 3939ms",
		"420ms when count nodeCrashed >= 1 wait 300ms then pause s3 for 2569ms",
		"180ms when errors of SPAN >= 1 then crash s3",
		"2632.5ms restart s3",
	];
	expect(verifyAnswers(lab, { story, typed }, 488)).toContain("outage");
});

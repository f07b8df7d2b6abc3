import { describe, expect, test } from "vitest";
import { type JobsLab, runJobs } from "../../../test/support/services/jobs-run.ts";
import { checkpointPath, isStale } from "./checkpoints.ts";
import { effectApplied, jobRecorded, jobTakenOver } from "./fact-names.ts";
import { answerOf, countPrimes, programs } from "./programs.ts";
import type { JobRecord } from "./records.ts";

const second = 1_000_000;
/** The known number of primes up to 500,000. */
const answer = "there are 41538 primes up to 500000";
const job = (lab: Partial<JobsLab>): JobsLab => ({
	lines: [[second, "run primes 500000"]],
	jobs: { checkpointSteps: 2 },
	...lab,
});

describe("a program", () => {
	test("counts the same number of primes in segments and at once", () => {
		expect([10, 100, 1_000, 100_000].map((last) => countPrimes(0, last + 1))).toEqual([4, 25, 168, 9_592]);
		const parts = [0, 1, 2, 3, 17, 100, 5_000, 9_999, 10_001];
		const sum = parts.slice(1).reduce((total, to, index) => total + countPrimes(parts[index] as number, to), 0);
		expect(sum).toBe(1_229);
	});

	test("finds the longest chain of the 3n+1 rule", () => {
		const collatz = programs.get("collatz");
		expect(collatz === undefined ? "" : answerOf(collatz, 10_000)).toBe(
			"the longest chain below 10000 starts at 6171 and has 262 numbers",
		);
	});
});

describe("a job", () => {
	test("gets an answer, and each step takes effect once", () => {
		const { answers, facts, violations } = runJobs(job({}));
		expect(answers).toEqual([answer]);
		expect(facts(effectApplied).map(({ value }) => value.step)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
		expect(violations).toEqual([]);
	});

	test("survives a crash of its node: another one continues from the last checkpoint, and the user gets an answer", () => {
		const undisturbed = runJobs(job({}));
		const owner = undisturbed.facts(effectApplied)[0]?.node ?? "";
		const { answers, facts, violations } = runJobs(
			job({ story: [[1_400_000, `crash ${owner}`]], jobs: { checkpointSteps: 2, stragglerFactor: 0 } }),
		);
		expect(answers).toEqual([answer]);
		expect(violations).toEqual([]);
		const effects = facts(effectApplied);
		expect(new Set(effects.map(({ node }) => node)).size).toBe(2);
		expect(new Set(effects.map(({ value }) => value.step)).size).toBe(11);
		const [takeover] = facts(jobTakenOver);
		expect(takeover?.value).toMatchObject({ from: owner, why: `${owner} sends no heartbeats` });
		expect(takeover?.value.step).toBeGreaterThanOrEqual(2);
	});

	test("survives the crashes of all nodes except one, one after the other", () => {
		const { answers, violations } = runJobs(
			job({
				story: [
					[1_300_000, "crash w1"],
					[1_300_000, "crash w2"],
				],
				untilUs: 30 * second,
			}),
		);
		expect(answers).toEqual([answer]);
		expect(violations).toEqual([]);
	});

	test("is taken over from a paused node, whose late steps have no effect", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const { answers, facts, violations } = runJobs(
			job({
				story: [
					[1_400_000, `pause ${owner}`],
					[6_000_000, `resume ${owner}`],
				],
			}),
		);
		expect(answers).toEqual([answer]);
		expect(violations).toEqual([]);
		expect(facts(jobTakenOver).length).toBe(1);
	});

	test("on a slow node is also run by a second one, and the faster one applies the effects", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const story = [[1_200_000, `slow ${owner} 60x`]] as const;
		const alone = runJobs(job({ story, jobs: { checkpointSteps: 2, stragglerFactor: 0 }, untilUs: 60 * second }));
		const helped = runJobs(job({ story, untilUs: 60 * second }));
		expect(helped.answers).toEqual([answer]);
		expect(helped.violations).toEqual([]);
		expect(new Set(helped.facts(effectApplied).map(({ node }) => node)).size).toBe(2);
		const endOf = (run: typeof alone): number => run.list.of("answered", "laptop")[0]?.atUs ?? Number.POSITIVE_INFINITY;
		expect(endOf(helped)).toBeLessThan(endOf(alone) / 2);
	});

	test("moves with a command and continues where it was", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const target = owner === "w2" ? "w3" : "w2";
		const { answers, facts, violations } = runJobs(
			job({
				lines: [
					[second, "run primes 500000"],
					[1_250_000, `move 1 ${target}`],
				],
			}),
		);
		expect(answers).toEqual([`job 1 continues on ${target}`, answer]);
		expect(violations).toEqual([]);
		expect(facts(effectApplied).at(-1)?.node).toBe(target);
		expect(facts(effectApplied).map(({ value }) => value.step)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
	});

	test("continues even if it is moved to a node that never sent a heartbeat", () => {
		const owner = runJobs(job({ story: [[0, "crash w3"]] })).facts(effectApplied)[0]?.node ?? "";
		const { answers, violations } = runJobs(
			job({
				lines: [
					[second, "run primes 500000"],
					[1_250_000, "move 1 w3"],
				],
				story: [[0, "crash w3"]],
			}),
		);
		expect(owner).not.toBe("w3");
		expect(answers).toEqual(["job 1 continues on w3", answer]);
		expect(violations).toEqual([]);
	});

	test("stays on its node if it should move to a crashed one", () => {
		const { answers, list, violations } = runJobs(
			job({
				lines: [
					[3 * second, "run primes 500000"],
					[3_250_000, "move 1 w3"],
				],
				story: [[1_500_000, "crash w3"]],
			}),
		);
		expect(answers[1]).toBe(answer);
		expect(list.of("logLine").map(({ body }) => body)).toContain("job 1 stays here: w3 sends no heartbeats");
		expect(violations).toEqual([]);
	});

	test("keeps the order of its steps if a user changes its record while a step is recorded", () => {
		for (let i = 0; i < 12; i++) {
			const move = [3_200_000 + i * 5_000, "move 1 w3"] as const;
			const { answers, facts, violations } = runJobs(
				job({ lines: [[3 * second, "run primes 500000"], move], story: [[1_500_000, "crash w3"]] }),
			);
			expect(answers.at(-1)).toBe(answer);
			expect(facts(effectApplied).map(({ value }) => value.count)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
			expect(violations).toEqual([]);
		}
	});

	test("moves from a busy node to an idle one", () => {
		const lines = [1, 2, 3, 4].map((number) => [second + number, `run primes ${1_000_000 + number}`] as const);
		const { facts, violations } = runJobs({
			lines,
			story: [
				[500_000, "crash w2"],
				[2_000_000, "restart w2"],
			],
			workers: 2,
			cores: 4,
		});
		expect(violations).toEqual([]);
		expect(facts(effectApplied).some(({ node }) => node === "w2")).toBe(true);
		expect(facts(jobRecorded).some(({ value }) => value.wanted === "w2")).toBe(true);
	});

	test("that never ends is stopped, and the answer says so", () => {
		const { answers } = runJobs({ lines: [[second, "run forever"]], untilUs: 120 * second });
		expect(answers).toEqual(["job 1: stopped after 1000 steps, which is the maximum"]);
	});

	test("can be listed and stopped, and is refused if it is invalid", () => {
		const { answers } = runJobs({
			lines: [
				[second, "run primes 20000000"],
				[2 * second, "ps"],
				[3 * second, "kill 1"],
				[4 * second, "ps"],
				[5 * second, "kill 1"],
				[6 * second, "kill 7"],
				[7 * second, "run prims 10"],
				[8 * second, "run primes 99999999999"],
				[9 * second, "run primes ten"],
				[10 * second, "move 1 nowhere"],
			],
		});
		expect(answers[0]).toMatch(/^ {2}1 {2}primes 20000000 {2}running, \d %$/);
		expect(answers.slice(1)).toEqual([
			"job 1 was stopped",
			"job 1: stopped by its user",
			"  1  primes 20000000  killed  stopped by its user",
			"job 1 has already ended: stopped by its user",
			"job 7 does not exist",
			"unknown program prims; programs: primes, collatz, forever",
			"primes needs a whole number from 1 to 20000000",
			"ten is no whole number",
			"nowhere does not run jobs; nodes that do: w1, w2, w3",
		]);
	});
});

describe("the trace of a run", () => {
	/** The nodes that have run the job of a line, according to its trace. */
	function triedBy({ list }: ReturnType<typeof runJobs>): readonly string[] {
		const [root] = list.of("spanStarted", "laptop").filter(({ fields }) => fields.name === "shell.run");
		const attempts = list.of("spanStarted").filter(({ fields }) => fields.name === "jobs.attempt");
		return attempts
			.filter(({ fields }) => fields.traceNode === "laptop" && fields.traceSequence === root?.fields.traceSequence)
			.map(({ node }) => node);
	}

	test("shows the takeover: the crashed node and the one that continued, for any time of the crash", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		for (let i = 0; i < 8; i++) {
			const run = runJobs(job({ story: [[1_300_000 + i * 37_000, `crash ${owner}`]] }));
			const [takeover] = run.facts(jobTakenOver);
			expect(triedBy(run)).toEqual([owner, takeover?.value.to]);
		}
	});

	test("shows the second node that runs a job because the first one is slow", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const run = runJobs(job({ story: [[1_200_000, `slow ${owner} 60x`]], untilUs: 60 * second }));
		expect(new Set(triedBy(run)).size).toBe(2);
	});
});

describe("without the rule", () => {
	const pauses = (owner: string) =>
		[
			[1_400_000, `pause ${owner}`],
			[4_000_000, `resume ${owner}`],
		] as const;

	/** Of the first run in which an invariant is violated. */
	const firstBroken = (runs: number, run: (index: number) => readonly string[]): string => {
		for (let index = 0; index < runs; index++) {
			const broken = run(index);
			if (broken.length > 0) return broken.join("\n");
		}
		return "nothing";
	};

	test("of conditional changes, a node that returns repeats steps of a job", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const found = firstBroken(10, (index) => {
			const lab = {
				...job({ jobs: { checkpointSteps: 2, fencing: "off", silence: "600ms" }, story: pauses(owner) }),
				seed: index + 1,
			};
			return runJobs({ ...lab, lines: [[second, "run primes 2500000"]] }).violations;
		});
		expect(found).toMatch(/took effect at w\d .* and again at w\d/);
	});

	test("that the effect and its record are one transaction, a crash in between repeats a step", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const crashed = (index: number) =>
			job({
				jobs: { checkpointSteps: 2, atomicEffects: "off" },
				story: [[1_350_000 + index * 2_000, `crash ${owner}`]],
			});
		expect(firstBroken(30, (index) => runJobs(crashed(index)).violations)).toMatch(/took effect/);
	});

	test("of takeovers, a job ends with its node", () => {
		const owner = runJobs(job({})).facts(effectApplied)[0]?.node ?? "";
		const { answers } = runJobs(
			job({ jobs: { takeOver: "off", stragglerFactor: 0 }, story: [[1_400_000, `crash ${owner}`]] }),
		);
		expect(answers).toEqual([]);
	});
});

describe("a checkpoint that is no longer needed", () => {
	const job = (saved: number | null, state: JobRecord["state"] = "running"): JobRecord => ({
		...{
			id: "7",
			program: "primes",
			argument: 1,
			state,
			owner: "w1",
			helper: null,
			wanted: null,
			moves: 0,
			done: 9,
			steps: 10,
		},
		saved: saved === null ? null : { path: checkpointPath("7", saved, "w1"), done: saved },
		answer: null,
	});

	test("is older than that of the job's record, or belongs to a job that has ended or was removed", () => {
		const of = (done: number, worker = "w1"): string => checkpointPath("7", done, worker);
		expect([of(4), of(5), of(5, "w2"), of(6, "w2")].map((path) => isStale(path, job(5)))).toEqual([
			true,
			false,
			true,
			false,
		]);
		expect(isStale(of(4), job(null))).toBe(false);
		expect(isStale(of(5), job(5, "killed"))).toBe(true);
		expect(isStale(of(5), null)).toBe(true);
	});

	test("is not confused with a file that has a similar name", () => {
		for (const path of ["jobs/last", "jobs/7/notes", "jobs/7/5-", "photos/jobs/7/5-w1", "jobs/x/5-w1"])
			expect(isStale(path, null)).toBe(false);
	});
});

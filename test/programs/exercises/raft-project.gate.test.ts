/** The stages of the Raft project, and its reports and drawing, compared with the run's messages and crashes. */
import { describe, expect, test } from "vitest";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { runSeed } from "../../../src/engine/search/seed-search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { readExercise } from "../../../src/main/teaching/lesson-catalog/lesson-exercise.ts";
import { captions } from "../../../src/os/program/captions.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { listFaultRows } from "../../../src/renderer/features/run/status/fault-rows.ts";
import { assessSituation } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import { labSearchSpec, testSpec } from "../../../src/shared/batch/test-spec.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import type { ProgramLanguage } from "../../../src/shared/program/language.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { type Message, ProgramTraffic } from "../../../src/shared/projection/program-traffic.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { sample, seedCount } from "../../support/depth.ts";
import { runPlan } from "../../support/runs/lab-run.ts";
import { exerciseLab, mistakeOf, solutionOf, sourceOf } from "./exercise-cases.ts";
import type { ProgramText } from "./exercise-programs.ts";
import { readKnownFailures } from "./known-failures.ts";
import { countsVoterTwice, missedRaftMistakes } from "./programs/raft.ts";

const noLibrary = "/nonexistent";
const figure8 = "commits entries of earlier terms by counting copies (figure 8)";

const testStage = (source: string, stage: string, seeds: number, firstSeed = 1) =>
	testInline(engineContext, exerciseLab("raft", source), {
		seeds,
		firstSeed,
		settings: [{ name: "stage", value: stage }],
	});

const testFive = (source: string, seeds: number, language: ProgramLanguage = "javascript") =>
	testInline(engineContext, exerciseLab("raft", source, language), { seeds, variant: "five" });

/** What a run's messages and crashes say up to a time, without its facts. */
function observe(source: string, seed: number, untilUs?: number) {
	const { plan } = compile(exerciseLab("raft", source), registry, {});
	const traffic = new ProgramTraffic(plan);
	const facts = new LatestFacts();
	const bootsUs = new Map<number, number>();
	const boots: EventObserver = {
		kindIds: new Set([kindId("nodeBooted"), kindId("nodeCrashed")]),
		onEvent(words, start) {
			const event = decodeRecord(words, start);
			if (typeof event === "string") throw new Error(event);
			if (event.kind === "nodeBooted") bootsUs.set(event.node, event.atUs);
			else bootsUs.delete(event.node);
		},
	};
	runPlan(plan, seed, { ...(untilUs && { untilUs }), observers: [traffic, facts, boots] });
	const reports = (type: string): readonly Message[] =>
		traffic.finish().filter((message) => message.type === type && plan.nodes[message.to]?.name === "judge");
	const drawn = captions.read({
		plan,
		atUs: untilUs ?? plan.untilUs,
		facts: facts.entries(new Set(captions.factNames.map((name) => plan.names.indexOf(name))), 4_000),
		nameOf: ({ name }) => plan.names[name] ?? "",
		statusOf: (node) => (bootsUs.has(node) ? "up" : "down"),
		cluster: { nodes: plan.nodes.map((_, node) => ({ restartedUs: bootsUs.get(node) })) } as never,
	});
	return { plan, victories: reports("leader"), applied: reports("applied"), bootsUs, drawn };
}

describe("the stages", () => {
	test("the name alone selects the last required stage, and the text has all stages", () => {
		const { parameters, description, stage } = readExercise("raft", noLibrary);
		expect(parameters).toEqual({ stage: "store" });
		expect(stage?.names).toEqual(["raft#election", "raft#log", "raft#store", "raft#five"]);
		expect(description.match(/^## .*/gm)).toHaveLength(5);
		expect(readExercise("raft#log", noLibrary, "python")).toMatchObject({
			parameters: { stage: "log" },
			file: "raft.py",
		});
		expect(() => readExercise("raft#snapshots", noLibrary)).toThrow("raft#election, raft#log, raft#store");
	});

	test.each([
		["election", "log", "never steps back after a refused append"],
		["log", "store", "reads its own copy"],
	])("%s passes, and %s fails, a solution that %s", (passed, failed, title) => {
		expect(testStage(mistakeOf("raft", title), passed, seedCount(3, 50)).status).toBe("passed");
		expect(testStage(mistakeOf("raft", title), failed, 20).status).toBe("failed");
	});

	test.each<[string, ProgramText, RegExp]>([
		[
			"sends no heartbeats",
			[["    node.peers.forEach(replicate);\n  }\n\n  async", "  }\n\n  async"]],
			/no leader stayed/,
		],
		["does not save its vote", [["votedFor, log }).then", "votedFor: null, log }).then"]], /has two leaders/],
		[
			"takes turns by the clock, without any votes",
			`let term = Math.floor(node.now() / 1600);
			node.every(20, () => {
				if (term === Math.floor(node.now() / 1600)) return;
				if (++term % 3 === node.nodes.indexOf(node.id)) node.send("judge", "leader", { term });
			});`,
			/although the judge had cut it off before it started/,
		],
	])("the first stage fails a solution that %s", (_title, program, explanation) => {
		expect(testStage(sourceOf("raft", program), "election", 60).explanation).toMatch(explanation);
	});

	test.each(sample(Object.entries(missedRaftMistakes), []))(
		"as the manual says, the test misses a solution that %s",
		(_title, program) => {
			expect(testStage(sourceOf("raft", program), "store", 200).status).toBe("passed");
		},
	);

	test.each(["javascript", "python"] as const)("the solution in %s passes with five nodes", (language) => {
		expect(readExercise("raft#five", noLibrary, language)).toMatchObject({ variant: "five" });
		expect(testFive(solutionOf("raft", language), seedCount(2, 50), language).status).toBe("passed");
	});

	test("only five nodes show that a voter is counted twice", () => {
		const source = sourceOf("raft", countsVoterTwice);
		expect(testStage(source, "store", seedCount(2, 50)).status).toBe("passed");
		expect(testFive(source, 40).explanation).toMatch(/has two leaders|The logs differ/);
	});

	test("the judge refuses five nodes without the faults of their variant", () => {
		const settings = [{ name: "size", value: "5" }];
		const { explanation } = testInline(engineContext, exerciseLab("raft", solutionOf("raft")), { seeds: 1, settings });
		expect(explanation).toContain("use the variant “five”");
	});

	test("the test adds no faults to those of the judge, but a search can", () => {
		const lab = exerciseLab("raft", solutionOf("raft"));
		const { search } = describeLab(lab.text);
		expect(prepareSearch(engineContext, lab, testSpec(search)).space.kinds).toEqual([]);
		expect(prepareSearch(engineContext, lab, { ...labSearchSpec(search), kinds: ["drop"] }).space.kinds).toEqual([
			"drop",
		]);
	});
});

describe("the runs of a seed", () => {
	function trySeed(source: string, seed: number) {
		const lab = exerciseLab("raft", source);
		const setup = prepareSearch(engineContext, lab, testSpec(describeLab(lab.text).search));
		const result = executeInline(engineContext, runSeed(serviceTables, setup, seed));
		if (result.status !== "finished") throw new Error(result.reason);
		return { ...result, plan: setup.plan };
	}

	test("do not list the closing pause among the window's active faults", () => {
		const { plan } = compile(exerciseLab("raft", solutionOf("raft")), registry, {});
		const account = new RunAccount(plan, registry);
		const projection = new Projection(plan);
		runPlan(plan, 1, { observers: [account, { onEvent: (words, start) => projection.apply(words, start) }] });
		const view = projection.snapshot();
		const health = { ...account.healthAt({ atUs: view.virtualUs, reachedUs: plan.untilUs }), eventCount: view.events };
		expect(view.nodes.filter(({ status }) => status === "paused")).toHaveLength(3);
		const countPauses = (periods: typeof health.faults): number =>
			listFaultRows(view, periods, plan).filter(({ kind }) => kind === "pause").length;
		expect(countPauses(health.faults)).toBe(0);
		const snapshot = { view, checks: [] };
		const situation = assessSituation({ plan, snapshot, health, conclusion: undefined, account: "current" });
		expect(describeSituation(situation, plan).text).toBe("the network is partitioned. The judge has paused all nodes.");

		const ofUser = health.faults.map((period) => ({ ...period, owner: "user" as const }));
		expect(countPauses(ofUser)).toBeGreaterThan(0);
		const resumedLater = health.faults.map((period) => ({ ...period, endUs: period.endUs ?? plan.untilUs }));
		expect(countPauses(resumedLater)).toBeGreaterThan(0);
	});

	test("count the pauses that end as faults, but not the closing one", () => {
		const counts = [1, 2, 3, 4, 5, 6].map((seed) => {
			const { plan, faults } = trySeed(solutionOf("raft"), seed);
			const eventIds: number[] = [];
			const kindIds = new Set([kindId("nodePaused"), kindId("nodeResumed")]);
			runPlan(plan, seed, { observers: [{ kindIds, onEvent: (words, start) => eventIds.push(words[start]!) }] });
			expect(eventIds.at(-1)).toBe(kindId("nodePaused"));
			const resumedCount = eventIds.filter((id) => id === kindId("nodeResumed")).length;
			expect(faults.find(({ kind }) => kind === "pause")?.count ?? 0).toBe(resumedCount);
			return resumedCount;
		});
		expect(new Set(counts)).toEqual(new Set([0, 3]));
	});

	test("are not repeated after lost data, because there is no fault to vary", () => {
		// The harmless write stays unsynced while the node sends its next messages.
		const losesData = sourceOf("raft", [
			["  node.show(", '  node.every(50, () => node.disk.put("unused", 0));\n  node.show('],
		]);
		expect(trySeed(losesData, 1)).toMatchObject({ failure: null, runs: 1 });
	});
});

describe("the report", () => {
	const failures = Object.entries(readKnownFailures("raft"));

	test("names no fault twice when the judge aims at the same leader again", () => {
		// No successor is elected, so each round removes the first leader.
		const electsOnce = `if (node.id === "n1" && (await node.disk.get("led")) === undefined) {
			await node.disk.put("led", true);
			await node.disk.sync();
			node.send("judge", "leader", { term: 1 });
		}`;
		for (let seed = 1; seed <= 6; seed++) {
			const { explanation } = testStage(`export default async (node) => { ${electsOnce} };`, "election", 1, seed);
			expect(explanation).toContain("n1 crashes");
			expect(explanation).not.toMatch(/n1 crashes,(?:(?!n1 restarts).)* n1 crashes/);
			expect(explanation).not.toMatch(/n1 is cut off,(?:(?!heals).)* n1 is cut off/);
		}
	});

	test.each(sample(failures.map(([title]) => title).slice(0, 10), [figure8, "votes twice in a term"]))(
		"on a solution that %s has the true leaders, times and logs, and lists no faults",
		(title) => {
			const source = mistakeOf("raft", title);
			const { seed } = readKnownFailures("raft")[title]!;
			const { summary, explanation, cause } = testStage(source, "store", 1, seed);
			expect(summary).toMatch(/^Seed \d+ fails\.$/);
			expect(cause).toEqual({ faults: [], notes: [] });
			expect(explanation).not.toMatch(/…$/);
			const { plan, victories } = observe(source, seed);
			const victoryOf = (name = "", term = ""): Message | undefined =>
				victories.find(({ from, fields }) => plan.nodes[from]?.name === name && fields.term === Number(term));
			const elections = [...explanation.matchAll(/^Term (\d+): (n\d) is elected at ([\d.]+) s/gm)];
			expect(elections.length).toBeGreaterThan(1);
			for (const [, term, name, seconds] of elections)
				expect(Math.abs(Number(victoryOf(name, term)?.atUs) - Number(seconds) * 1e6)).toBeLessThanOrEqual(6_000);
			const indexes = /^ index +(.*)/m.exec(explanation)?.[1]?.split(/ +/) ?? [];
			for (const [, name, term, cells = ""] of explanation.matchAll(/^ (n\d), term (\d+) +([\d ·]*)/gm)) {
				const log = victoryOf(name, term)?.fields.log as readonly number[];
				expect(cells.trim().split(/ +/)).toEqual(indexes.map((index) => String(log[Number(index) - 1] ?? "·")));
			}
		},
	);
});

describe("the drawing", () => {
	test.each(
		sample([500, 1_100, 2_300, 3_000, 4_100, 4_900, 6_100, 7_700, 9_300, 12_000, 16_000], [1_100, 4_100, 6_100]),
	)("at %i ms shows the reported winner and the latest applied entries", (atMs) => {
		const { plan, victories, applied, bootsUs, drawn } = observe(solutionOf("raft"), 1, atMs * 1_000);
		const winner = victories.toSorted((a, b) => Number(a.fields.term) - Number(b.fields.term)).at(-1)!;
		const leads = (bootsUs.get(winner.from) ?? Number.POSITIVE_INFINITY) <= winner.atUs;
		expect([...(drawn.leaders ?? [])]).toEqual([]);
		expect(drawn.byNode.get(winner.from)?.text).toBe(`${leads ? "won" : "led"} term ${winner.fields.term}`);
		const lastIndex = Math.max(7, ...applied.map(({ fields }) => Number(fields.index)));
		const expected = [1, 2, 3].map((node) => {
			const bootUs = bootsUs.get(node) ?? Number.POSITIVE_INFINITY;
			const own = applied.filter(({ from, fields }) => from === node && Number(fields.index) > lastIndex - 7);
			return [
				...new Map(
					own.map(({ fields, atUs }) => [
						Number(fields.index) - lastIndex + 6,
						`${fields.term} ${atUs >= bootUs ? "held" : "moved"}`,
					]),
				),
			];
		});
		expect(plan.nodes.map(({ name }) => name)).toEqual(["judge", "n1", "n2", "n3"]);
		expect(
			drawn.shelves?.map(({ tokens }) => tokens.map(({ slot, text, state }) => [slot, `${text} ${state}`])),
		).toEqual(expected);
	});

	test("marks the index that the judge names", () => {
		const source = mistakeOf("raft", figure8);
		const { seed } = readKnownFailures("raft")[figure8]!;
		const [, index] = /at index (\d+)/.exec(testStage(source, "store", 1, seed).explanation) ?? [];
		const { conclusion, shelves = [] } = observe(source, seed).drawn;
		expect(conclusion).toEqual({ text: `the logs differ at index ${index}`, isProblem: true });
		const marked = shelves.flatMap(({ tokens }) => tokens.filter(({ state }) => state === "bad"));
		expect(marked.length).toBeGreaterThan(1);
		for (const { description } of marked) expect(description).toMatch(new RegExp(`^entry ${index} `));
	});
});

import { describe, expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { findFailureInline } from "../../../src/engine/search/inline-search.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { findDesignRemedies } from "../../../src/engine/why/design-remedies.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { testVerdict } from "../../../src/shared/batch/test-verdict.ts";
import { designLevels, levelsBefore } from "../../../src/shared/design/levels.ts";
import { reasonText } from "../../../src/shared/story/story.ts";
import { explainSaved, saveRun, toldRunOf, withStories, wordsOf } from "../../simulator/why/explain-inline.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { edit } from "../lab-editor/editing.ts";
import { type DesignCase, designCases, designLab, designTasks, type TaskId } from "./built-in-designs.ts";

/** Far apart, so that no two tests share a run. */
const seeds = firstSeeds(1, 10).map((number) => 1 + (number - 1) * 7_919);

function testDesign(design: DesignCase, firstSeed = 1) {
	const spec = testSpec({}, { firstSeed });
	const result = findFailureInline(engineContext, prepareSearch(engineContext, designLab(design), spec));
	return { ...testVerdict(result, spec), check: result.failure?.check };
}

const caseOf = (task: TaskId, title: string): DesignCase =>
	designCases.find((design) => design.task === task && design.title === title)!;

test("every built-in task has designs that end at each of its levels", () => {
	expect(lessonIds().filter((id) => id.startsWith("design-"))).toEqual(designTasks.toSorted());
	for (const designs of Map.groupBy(designCases, ({ task }) => task).values())
		expect(new Set(designs.map(({ fails }) => fails?.[0]))).toEqual(
			new Set([undefined, ...designLevels.map(({ id }) => id)]),
		);
});

describe.each(designCases.map((design) => [design.task, design.title, design] as const))(
	"%s with %s",
	(_task, _title, design) => {
		const [level, ...checks] = design.fails ?? [];

		test.each(seeds)(`${level === undefined ? "passes" : `fails at the level ${level}`} from seed %i`, (seed) => {
			const verdict = testDesign(design, seed);
			expect(verdict.status, verdict.summary).toBe(level === undefined ? "passed" : "failed");
			expect(verdict.design?.levelsPassed, verdict.summary).toBe(
				level === undefined ? designLevels.length : levelsBefore(level),
			);
			expect(checks.length === 0 ? [undefined] : checks).toContain(verdict.check);
		});

		if (level === undefined)
			test("serves its users in free play", () => {
				const plan = labPlan(design.task, { freePlay: true }, designLab(design).text);
				expect(plan.checks.length).toBeGreaterThan(0);
				expect(runPlan({ ...plan, untilUs: 20_000_000 }, 1).failures).toEqual([]);
			});
	},
);

test.each(firstSeeds(2, 40))("random storage design %i earns the levels that counting predicts", (seed) => {
	const choices = new Choices(seed);
	const draw = (counts: readonly number[]): number[] => [1, 2, 3, 4, 5].map(() => choices.pick(counts));
	const [names, blocks] = [draw([0, 1, 1, 1, 1, 1, 2]), draw([0, 0, 1, 1, 2])];
	const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b);
	const survives = (furtherLosses: number): boolean =>
		sum(names) - Math.max(...names) - furtherLosses > sum(names) / 2 &&
		blocks.filter((count) => count > 0).length > 1 + furtherLosses;
	const levels = [sum(blocks) >= 2, survives(0), survives(1), sum(names) + sum(blocks) <= 9, false];
	const verdict = testDesign({ task: "design-storage", title: "", design: { machines: { names, blocks } } }, seed);
	expect(verdict.design?.levelsPassed, `names ${names}, blocks ${blocks}`).toBe(levels.indexOf(false));
});

test.each([
	["design-shop", "sticky sessions", /^A cart in a server's memory/],
	[
		"design-storage",
		"three name servers",
		/^Only 1 of the 3 machines that work as “Name server” is left, but a majority of 3 is 2\.$/,
	],
	["design-failover", "only fencing tokens", /a witness/],
	["design-failover", "a lease from one witness", /^Without the witness, no server gets a lease/],
	["design-failover", "no power controller", /^A server takes over/],
	["design-failover", "one power controller", /^A server takes over/],
	["design-replicas", "the starting design", /only one round trip/],
	["design-replicas", "no monitor", /Without a monitor, a crashed primary is not replaced/],
	["design-replicas", "plain asynchronous replication", /^During the cut/],
	["design-replicas", "all machines in Virginia", /^No machine is left that works as “Database server” or “Monitor”/],
	["design-replicas", "the monitor beside the primary", /^No machine is left that works as “Monitor”/],
] as const)("the report on %s with %s names only what is missing", (task, title, diagnosis) => {
	expect(testDesign(caseOf(task, title)).design?.diagnosis).toMatch(diagnosis);
});

describe("the settings that let a design fail", () => {
	function remediesOf(design: DesignCase): readonly string[] {
		const { seed, commands } = testDesign(design);
		return findDesignRemedies(engineContext, designLab(design), { seed: seed!, commands, firstSeed: 1 });
	}

	test.each([
		[
			"design-failover",
			"a lease from one witness",
			["“Guard” set to quorum instead of lease on server-1 and server-2"],
		],
		[
			"design-failover",
			"a quorum without fencing tokens",
			["“Fencing tokens” set to checked instead of ignored on database"],
		],
		[
			"design-shop",
			"a database that nobody uses",
			[
				"“Carts in” set to database instead of memory on web-1, web-2 and web-3",
				"“Sticky sessions” set to cookie instead of off on balancer-1 and balancer-2",
			],
		],
	] as const)("are named for %s with %s, without a promise about later runs", (task, title, changes) => {
		expect(remediesOf(caseOf(task, title))).toEqual([
			...changes.map((change) => `With ${change}, this run passes every check.`),
			expect.stringContaining("Later runs may still fail"),
		]);
	});

	test.each([
		["design-failover", "no power controller", "no guard at all would fail an earlier run"],
		["design-shop", "sticky sessions", "the database is missing"],
		["design-storage", "one region", "no setting is open"],
	] as const)("are not named for %s with %s, where %s", (task, title, _reason) => {
		expect(remediesOf(caseOf(task, title))).toEqual([]);
	});
});

test.each(firstSeeds(3, 10))("the right databases trade the duration of writes for lost ones, with seed %i", (seed) => {
	const failedChecks = (title: string): readonly string[] => {
		const text = edit(
			designLab(caseOf("design-replicas", title)).text,
			{ kind: "addScenario", lines: ["2s cut virginia oregon for 3s"] },
			{
				kind: "set",
				path: ["checks", 0, "expression"],
				value: "p100 of db-client.write <= 10ms between 500ms and 1800ms",
			},
			{ kind: "set", path: ["checks", 2, "expression"], value: "facts db.missing <= 8" },
		);
		return runPlan(labPlan("design-replicas", {}, text), seed).failures;
	};
	expect(failedChecks("one replica in sync")).toEqual(["fast"]);
	expect(failedChecks("a primary that soon refuses writes")).toEqual(["few-lost"]);
});

test("the report says why a machine stopped", () => {
	expect(testDesign(caseOf("design-shop", "carts in a missing database")).summary).toContain("runs the store");
});

describe("the explanation of a failed run", () => {
	/** The answers with their stories. */
	function explain(...run: Parameters<typeof saveRun>): string {
		const saved = saveRun(...run);
		const explanation = withStories(explainSaved(saved), toldRunOf(saved));
		const reasons = explanation.failures.flatMap(({ story }) => story?.reasons ?? []);
		return [wordsOf(explanation), ...reasons.map(reasonText)].join("\n");
	}

	function explainDesign(design: DesignCase, edit = (text: string): string => text): string {
		const { seed, commands } = testDesign(design);
		return explain(edit(designLab(design).text), { seed: seed!, typed: commands });
	}

	test.each([
		["design-shop", "the starting design", "web-1 was busy"],
		["design-shop", "carts in the memory of any server", "only in its memory, and this request went to web-"],
		["design-shop", "a database that nobody uses", "With “carts: database”"],
		["design-shop", "carts in a missing database", "no node of this lab runs the store"],
		["design-shop", "two database servers", "it has 1 vote and needs 2"],
		["design-storage", "the starting design", "at least 2 must do so"],
		["design-storage", "three name servers", "it has 1 vote and needs 2"],
		["design-storage", "two block servers", "a block is stored only on blocks-2 and blocks-1, which are down"],
		["design-failover", "the starting design", "; server-2 had no link to server-1"],
		["design-failover", "a witness for one server", "server-1 could not reach witness-1, for lack of a link"],
		["design-failover", "fencing tokens without heartbeats", "server-1 had no link to server-2"],
		["design-failover", "only fencing tokens", "The active role was taken 4 times"],
		["design-failover", "a quorum without fencing tokens", "With “tokens: checked”"],
		["design-failover", "crossed power controllers", "bmc-1 could not reach server-1, for lack of a link"],
		["design-failover", "one power controller", "could not have server-2 switched off, for lack of a power controller"],
	] as const)("of %s with %s says: %s", (task, title, clue) => {
		expect(explainDesign(caseOf(task, title))).toContain(clue);
	});

	test("names the write of a paused server, whether it overwrites an order or not", () => {
		const { text } = designLab(caseOf("design-failover", "a quorum without fencing tokens"));
		const writes = [1, 2, 3, 4, 5, 6]
			.map((seed) => explain(text, { seed, typed: ["2s pause server-1 for 3s"] }))
			.filter((words) => words.includes("server-1 was paused, and did not notice"))
			.flatMap((words) => words.match(/overwrites an order|accepts both writers/g));
		expect(new Set(writes)).toEqual(new Set(["overwrites an order", "accepts both writers"]));
	});

	test("does not take a partition or a cut for a missing link", () => {
		const { text } = designLab(caseOf("design-failover", "only heartbeats"));
		for (const fault of ["2s cut server-1 server-2", "2s partition {server-1} {server-2}"]) {
			const words = explain(text, { typed: [fault] });
			expect(words).toContain("Both servers are active");
			expect(words).not.toMatch(/no link|lack of a link/);
		}
	});

	test("recommends no setting that needs a missing service", () => {
		expect(explainDesign(caseOf("design-shop", "the starting design"))).not.toContain("carts: database");
	});

	test("recommends no setting that the task fixes", () => {
		const fixTokens = (text: string): string => text.replace("pair-database.tokens", "pair.timeout");
		const words = explainDesign(caseOf("design-failover", "a quorum without fencing tokens"), fixTokens);
		expect(words).toContain("Cause: 2s pause server-1");
		expect(words).not.toContain("tokens: checked");
	});
});

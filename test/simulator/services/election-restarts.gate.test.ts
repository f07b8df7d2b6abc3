import { afterEach, expect, test, vi } from "vitest";
import { electionsDefinition } from "../../../src/os/elections/elections.ts";
import { electionWon } from "../../../src/os/elections/fact-names.ts";
import type * as Rules from "../../../src/os/elections/restart-rules.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { runService } from "../../support/services/service-run.ts";

const mutation = vi.hoisted(() => ({ joinsAtOnce: false }));

vi.mock("../../../src/os/elections/restart-rules.ts", async (load) => {
	const real = await load<typeof Rules>();
	return {
		...real,
		joinsRoundsWhileAsking: (incarnation: number) => mutation.joinsAtOnce || real.joinsRoundsWhileAsking(incarnation),
	};
});

afterEach(() => {
	mutation.joinsAtOnce = false;
});

function failedChecksWithRestart(atUs: number): readonly string[] {
	const plan = labPlan("elections");
	const story = [...plan.story, { atUs, line: "restart node-4" }].sort((a, b) => a.atUs - b.atUs);
	return runPlan({ ...plan, story }, 1).failures;
}

test("a member that restarts in the middle of an election does not win the round that it missed", () => {
	expect(failedChecksWithRestart(4_027_000)).toEqual([]);
	mutation.joinsAtOnce = true;
	expect(failedChecksWithRestart(4_027_000)).toContain("one-leader-a-round");
});

test.each(["bully", "ring"])(
	"%s: members that are never up together use different rounds, also after a wipe",
	(algorithm) => {
		const lines = [
			"crash n1",
			"restart n2",
			"crash n2",
			"restart n1",
			"crash n1",
			"wipe n2",
			"restart n2",
			"crash n2",
			"wipe n1",
			"restart n1",
		];
		const story = lines.map((line, index) => [(index + 1) * 1_000_000, line] as const);
		const run = runService({
			definition: electionsDefinition,
			count: 2,
			config: { algorithm },
			story,
			untilUs: 11_000_000,
		});
		const wins = run.facts(electionWon).filter(({ atUs }) => atUs > 2_000_000);
		expect(wins.map(({ node }) => node)).toEqual(["n2", "n1", "n2", "n1"]);
		expect(new Set(wins.map(({ body }) => body)).size).toBe(4);
	},
);

test("a restarted member continues with the next round if another member has stayed up", () => {
	const story = [
		[1_000_000, "crash n1"],
		[2_200_000, "restart n3"],
	] as const;
	const run = runService({ definition: electionsDefinition, count: 3, story, untilUs: 3_000_000 });
	expect(run.facts(electionWon).map(({ body }) => body)).toEqual([1, 2]);
});

/**
 * The whole text of `quorate why` for some incidents, so that a reviewer sees what a change does to it. To rewrite the
 * files: `npx vitest run test/simulator/why/explanation-texts.gate.test.ts --update`.
 */
import { expect, test } from "vitest";
import { printExplanation } from "../../../src/main/cli/sessions/explanation-output.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { explainSaved, incident, saveRun, toldRunOf, withStories } from "./explain-inline.ts";

type Case = readonly [name: string, labText: string, options?: Parameters<typeof saveRun>[1]];

const ofIncident = (name: string): Case => [name, incident(name)];
const ofVariant = (lab: string, variant: string): Case => [`${lab}-${variant}`, labText(lab), { variant }];
const freePlay = (seed: number, seconds: number, ...typed: string[]): Case[2] => ({
	freePlay: true,
	seed,
	untilUs: seconds * 1_000_000,
	typed,
});

const cases: readonly Case[] = [
	...["cold-caches", "lock-with-lease", "lost-blocks", "one-copy-acknowledged", "sick-balancer", "two-active"].map(
		ofIncident,
	),
	ofVariant("tickets", "in-memory"),
	ofVariant("budget-pdf", "two-die"),
	ofVariant("elections", "cut-in-two"),
	ofVariant("bank-snapshot", "lost-marker"),
	ofVariant("deadlock", "nobody-looks"),
	[
		"first-violation",
		labText("front-door"),
		freePlay(812, 8, "2500ms crash balancer", "3894ms partition {balancer} {*}", "5620ms restart balancer"),
	],
	["partial-partition", labText("web-shop"), freePlay(42, 7, "3s partition {shop-1} {db}")],
	["paused-database", labText("web-shop"), freePlay(42, 7, "3s pause db for 2s")],
	["lost-majority", labText("leader-election"), freePlay(42, 9, "2s crash server-1", "4s crash server-2 server-3")],
	["missing-vote", labText("two-phase-commit"), freePlay(42, 12, "5s crash participant-2 for 5s")],
	["crash-in-critical-section", labText("mutual-exclusion"), { seed: 42, typed: ["1380ms crash node-2"] }],
	["harmless-cut", labText("split-brain"), { seed: 42, typed: ["3s crash database", "15s restart database"] }],
	["origin-down", labText("movie-night"), freePlay(42, 30, "7s crash chicago-door", "12s crash texas-origin")],
	[
		"two-name-servers-down",
		labText("one-computer"),
		freePlay(
			42,
			32,
			'2s ask laptop "echo milk > notes.txt"',
			"5s crash names-a",
			"6s crash names-b",
			'8s ask laptop "cat notes.txt"',
		),
	],
];

test.each(cases)("%s", { timeout: 300_000 }, async (name, text, options) => {
	const saved = saveRun(text, options);
	const run = toldRunOf(saved);
	const explanation = withStories(explainSaved(saved, undefined, { seeksCures: false }), run);
	run.close();
	const lines: string[] = [];
	// The number of runs would change with every improvement of the search.
	printExplanation(
		{ ...explanation, runCount: 0 },
		{ line: (line = "") => void lines.push(line), style: (part) => part },
	);
	await expect(lines.join("\n")).toMatchFileSnapshot(`explanations/${name}.txt`);
});

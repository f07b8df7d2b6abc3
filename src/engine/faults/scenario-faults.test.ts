import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { registry } from "../../os/registry.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { findInterruption, scenarioFaults, storyWith } from "./scenario-faults.ts";

const plan = labPlan("tickets");
const storyOf = (lines: readonly string[]) => lines.map((line, index) => parseScheduled(`${index}s ${line}`, plan));

/** Each fault as its index in the story, followed by those of its repairs. */
test.each<[readonly string[], string]>([
	[["crash server", "restart server", "restart server"], "0,1 2"],
	[["crash server for 1s", "restart server"], "0 1"],
	[["crash server for 5s", "restart server"], "0,1"],
	[["slow server client-1 4x", "slow server 1x", "slow client-2 2x", "slow client-1 1x"], "0,1,3 2"],
	[["clock server +1s", "clock server -2s", "clock server -1s"], "0,2 1"],
	[["crash server client-1", "restart client-1", "resume server", "restart server"], "0,1,3 2"],
	[["cut client-1 server", "cut client-2 server", "heal client-2 server", "heal all"], "0,3 1,2"],
	[["partition {server} {client-*}", "pause server", "heal all", "resume server", "heal all"], "0,2 1,3 4"],
])("%j has the faults %s", (lines, expected) => {
	const story = storyOf(lines);
	const indices = scenarioFaults(story, plan, registry).map(({ command, repairs }) =>
		[command, ...repairs].map((one) => story.indexOf(one)),
	);
	expect(indices.join(" ")).toBe(expected);
});

test("a repair stays while one of its faults does, and a question to a node always stays", () => {
	const story = storyOf([
		"cut client-1 server",
		"crash server",
		'ask client-1 "x"',
		"hold client-2 server",
		"restart server",
		"heal all",
	]);
	const all = scenarioFaults(story, plan, registry);
	expect(storyWith(story, { all, kept: all.slice(2) }).map((one) => story.indexOf(one))).toEqual([2, 3, 5]);
});

test.each<[readonly string[], ReturnType<typeof findInterruption>]>([
	[
		["partition {server} {client-1}", "partition {server} {client-2}", "heal all"],
		{ atUs: 1_000_000, by: "partition" },
	],
	[["partition {server} {client-1}", "heal all", "partition {server} {client-2}"], undefined],
	[["cut client-1 server for 3s", "crash server", "heal all"], { atUs: 2_000_000, by: "repair" }],
	[["cut client-1 server for 1s", "heal all"], undefined],
	[["crash server for 5s", "heal all", "restart client-1", "restart server"], { atUs: 3_000_000, by: "repair" }],
	[["crash server client-1 for 5s", "restart server"], undefined],
])("the first fault of %j has the interruption %j", (lines, expected) => {
	const story = storyOf(lines);
	expect(findInterruption(scenarioFaults(story, plan, registry)[0]!, story, plan)).toEqual(expected);
});

test("a request that does damage is a fault, with the request that repairs it", () => {
	const files = labPlan("three-copies");
	const story = [
		'1s ask laptop "save a.txt"',
		'2s ask texas-1 "rot 1"',
		'3s ask names-texas "drain texas-2"',
		'4s ask names-texas "undrain texas-3"',
		'5s ask names-texas "undrain texas-2"',
		'6s ask laptop "rot 1"',
	].map((line) => parseScheduled(line, files));
	expect(scenarioFaults(story, files, registry)).toEqual([
		{ command: story[1], repairs: [] },
		{ command: story[2], repairs: [story[4]] },
	]);
});

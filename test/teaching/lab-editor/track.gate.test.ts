// Also runs under Wine.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parameters of labs

import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { TrackRow } from "../../../src/lab-editor/scenario/track.ts";
import type { TrackAction } from "../../../src/lab-editor/scenario/track-edits.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { perform, randomScenario, trackLab } from "./track-lab.ts";
import { findMismatches, trackOf } from "./track-truth.ts";

const second = 1_000_000;

/** Each row as `1-3 all, 3-4 some`, in seconds. */
function barsOf(lines: readonly string[]): readonly string[] {
	return trackOf(trackLab(lines)).rows.map(({ spans }) =>
		spans.map(({ fromUs, toUs, extent }) => `${fromUs / second}-${toUs / second} ${extent}`).join(", "),
	);
}

type RowAction = TrackAction extends infer Action
	? Action extends { row: TrackRow }
		? Omit<Action, "row">
		: never
	: never;

function afterAction(text: string, action: RowAction, { variant = "", index = 0 } = {}): string {
	const track = trackOf(text, variant);
	return perform(text, track, { ...action, row: track.rows[index] as TrackRow });
}

describe("the bars", () => {
	test.each([
		[["1s crash db-1 for 2s"], ["1-3 all"]],
		[["1s crash db-1"], ["1-6 all"]],
		[
			["5s pause db-1 for 3s", "7s crash db-2"],
			["5-6 all", ""],
		],
		[
			["1s crash db-*", "2s restart db-1", "4s restart @east"],
			["1-2 all, 2-4 some", "", ""],
		],
		[
			["1s cut east west for 4s", "2s heal all"],
			["1-2 all", ""],
		],
		[
			["1s pause db-1", "2s crash db-1 for 1s"],
			["1-2 all", "2-3 all"],
		],
		[
			["1s slow db-1 2x", "2s slow db-1 4x for 1s", "5s slow db-1 1x"],
			["1-2 all, 3-5 all", "2-3 all", ""],
		],
		[
			["1s crash db-1", "2s crash db-1 for 1s"],
			["1-6 all", ""],
		],
		[["every 2s from 1s to 9s pause db-1 for 500ms"], ["1-1.5 all, 3-3.5 all, 5-5.5 all"]],
		[["${start} crash ${victim} for ${start}"], ["2-4 all"]],
		[
			["1s crash leader of db-*", "3s restart db-*"],
			["1-3 maybe", ""],
		],
		[
			["1s cut east west", "3s when crashes >= 1 then heal all"],
			["1-3 all, 3-6 maybe", ""],
		],
		[
			["1s clock db-1 +1s for 3s", "2s clock db-1 +5s"],
			["1-4 all", ""],
		],
	])("of %j are %j", (lines, bars) => {
		expect(barsOf(lines)).toEqual(bars);
	});

	test("agree with the runs of random scenarios", async () => {
		await fc.assert(
			fc.property(randomScenario(), (lines) => {
				const text = trackLab(lines).replace("duration: 6s", "duration: 2200ms");
				expect(findMismatches(trackOf(text), labPlan("", {}, text), 1)).toEqual([]);
			}),
			{ seed: 37, numRuns: seedCount(25, 60) },
		);
	});

	test("stop at a stated time if there are too many commands", () => {
		const track = trackOf(trackLab(Array.from({ length: 40 }, () => "every 500us 10000 times slow * 2x for 1s")));
		expect(track.knownUntilUs).toBeLessThan(track.untilUs);
		expect(track.rows.flatMap(({ spans }) => spans).every(({ toUs }) => toUs <= track.knownUntilUs)).toBe(true);
	});

	test("include the triggers of the exercises, whose conditions only the compiler knows", () => {
		const folder = new URL("../../../resources/lessons/", import.meta.url);
		const lines = readdirSync(folder, { recursive: true, encoding: "utf8" })
			.filter((path) => path.endsWith("lab.yaml"))
			.flatMap((path) => trackOf(readFileSync(new URL(path, folder), "utf8")).scenario.lines);
		expect(lines.filter(({ meaning }) => meaning?.timing.kind === "trigger").length).toBeGreaterThan(10);
		expect(lines.filter(({ meaning }) => meaning === null)).toEqual([]);
	});
});

describe("an action", () => {
	const db = (...members: string[]): RowAction => ({ kind: "setTarget", target: { kind: "nodes", members } });
	const moveTo3s: RowAction = { kind: "move", atUs: 3 * second };

	test.each<[string[], RowAction, string[]]>([
		[["1s crash ${victim} for 1s # why"], moveTo3s, ["3s crash ${victim} for 1s # why"]],
		[["${start} slow role:web 2x"], { kind: "setDuration", durationUs: second }, ["${start} slow role:web 2x for 1s"]],
		[["1000ms slow db-* 2x for 1s"], { kind: "setValues", values: "5x" }, ["1000ms slow db-* 5x for 1s"]],
		[["every 1s 2 times pause db-1 for 1ms"], db("db-2"), ["every 1s 2 times pause db-2 for 1ms"]],
		[["every 1s from 1s to 2s crash db-1"], moveTo3s, ["3s every 1s 2 times crash db-1"]],
		[["2s every 1s from 0s 4 times crash db-1"], moveTo3s, ["3s every 1s 2 times crash db-1"]],
		[["when crashes >= 1 wait 50 ms crash db-1"], moveTo3s, ["3s when crashes >= 1 wait 50ms then crash db-1"]],
		[["1s to 2s slow disk one of db-* 9x"], moveTo3s, ["3s to 4s slow disk one of db-* 9x"]],
		[["1s to 2s crash one of db-* for 1s"], db("web-1", "web-2"), ["1s to 2s crash one of web-* for 1s"]],
		[
			["3s crash db-1", "5s restart db-1"],
			{ kind: "switchTiming", timing: "every" },
			["3s every 1s 3 times crash db-1 for 500ms"],
		],
		[["1s crash db-1"], db("web-2", "web-1"), ["1s crash web-*"]],
		[["1s crash role:web"], db("web-1", "web-2", "db-1"), ["1s crash role:web db-1"]],
		[["1s crash db-1 # a", "2s restart db-1 # b"], moveTo3s, ["3s crash db-1 # a", "4s restart db-1 # b"]],
		[
			["1s cut east west", "2s heal all"],
			{ kind: "setDuration", durationUs: 3 * second },
			["1s cut east west", "4s heal all"],
		],
		[["1s crash db-1", "2s restart db-1"], db("db-2"), ["1s crash db-2", "2s restart db-2"]],
		[["1s crash db-1", "2s restart db-1"], db("leader of db-*"), ["1s crash leader of db-* for 1s"]],
		[["1s crash db-1", "2s restart db-1", "3s wipe disk"], { kind: "delete" }, ["3s wipe disk"]],
		[["1s crash db-1", "4s restart db-*"], moveTo3s, ["3s crash db-1", "4s restart db-*"]],
		[
			["1s cut east west", "1s cut all west", "4s heal all"],
			moveTo3s,
			["3s cut east west", "1s cut all west", "4s heal all"],
		],
	])("on %j, %j, changes only its part", (before, action, after) => {
		const rest = "checks: []\n";
		const withoutHeading = (text: string): string => text.replace("  # the faults\n", "");
		const text = afterAction(trackLab(before, rest), action);
		if (action.kind === "delete") expect(withoutHeading(text)).toBe(withoutHeading(trackLab(after, rest)));
		else expect(text).toBe(trackLab(after, rest));
	});

	test.each<[string, RowAction, string]>([
		["${start} crash db-1", moveTo3s, "as text"],
		["1s crash ${victim}", db("db-3"), "as text"],
		["every ${start} 2 times crash db-1", moveTo3s, "as text"],
		["1s to ${start} crash one of db-*", moveTo3s, "as text"],
		["1s crash leader of db-*", { kind: "switchTiming", timing: "hidden" }, "hidden fault is one command"],
		["1s crash nobody", moveTo3s, "as text"],
		["1s crash db-1", db(), "at least one node"],
		["1s slow db-1 2x", { kind: "setValues", values: "0x" }, "out of range"],
		["1s slow db-1 2x", { kind: "setValues", values: "3x for 1s" }, "not a value"],
		["1s slow db-1 2x", { kind: "setValues", values: "db-2 3x" }, "not a value"],
		["1s drift all 5ppm", { kind: "setDuration", durationUs: second }, "varies by itself"],
	])("on %j, %j, is refused", (line, action, refusal) => {
		expect(() => afterAction(trackLab([line]), action)).toThrow(refusal);
	});

	test("in a variant changes its own lines, with its parameters, and not the lab's", () => {
		const variant = (line: string): string =>
			`variants:\n  - id: late\n    title: Late\n    parameters: { start: 5s }\n    addScenario:\n      - ${line}\n`;
		const text = trackLab(["${start} crash db-1"], variant("1s wipe disk"));
		expect(trackOf(text, "late").rows.map(({ startUs }) => startUs)).toEqual([5 * second, second]);
		expect(() => afterAction(text, { kind: "delete" }, { variant: "late" })).toThrow("belongs to the lab");
		const moved = afterAction(text, moveTo3s, { variant: "late", index: 1 });
		expect(moved).toBe(trackLab(["${start} crash db-1"], variant("3s wipe disk")));
	});
});

test.each([
	["leader-election", ["leader server-*", "followers server-*"]],
	["split-brain", ["leader server-*", "followers server-*"]],
	["elections", ["leader node-*", "followers node-*"]],
	["ping", []],
])("the lab %s offers the targets %j", (lab, targets) => {
	const { leaderTargets } = trackOf(labText(lab)).scenario;
	expect(leaderTargets.map(({ standing, pattern }) => `${standing} ${pattern}`)).toEqual(targets);
});

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parameters of labs

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { registry } from "../../../src/os/registry.ts";
import { noEffectCodes } from "../../../src/shared/lab/problem-cause.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { randomScenario, trackLab } from "./track-lab.ts";
import { faultHistory } from "./track-truth.ts";

/** Each problem as its code and the text that it marks. The web servers of the lab are only targets of faults. */
function problemsOf(text: string): readonly (readonly [code: string | undefined, marked: string])[] {
	const { problems } = checkLab({ text, services: registry.values() });
	return problems
		.filter(({ cause }) => cause?.code !== "service-unused")
		.map(({ cause, from, to }) => [cause?.code, text.slice(from, to)]);
}

const isNoEffect = (code: string | undefined): boolean => noEffectCodes.some((other) => other === code);

test.each([
	[["1s partition {db-1} {*} for 2.5s", "4s heal partition"], "nothing-to-repair"],
	[["1s partition {db-1} {*}", "2s heal east west"], "partition-in-force"],
	[["1s partition {db-1} {*} for 500ms", "2s heal east west"], "nothing-to-repair"],
	[["1s crash leader of db-* for 1s", "1s pause leader of db-*"], "no-leader"],
	[["2s when crashes >= 1 wait 4s then crash db-1"], "command-late"],
	[["1s cut east west", "2s heal all", "3s heal all"], "nothing-to-repair"],
	[["1s fill disk web-1", "2s free disk web-2"], "nothing-to-repair"],
	[["1s slow db-1 1x"], "nothing-to-repair"],
	[["1s pause db-1 for 1s", "3s resume db-1"], "nothing-to-repair"],
	[["1s crash db-1", "2s crash db-1 for 1s"], "fault-in-force"],
	[["1s crash db-* for 3s", "2s crash db-1 for 1s"], "fault-in-force"],
	[["1s cut east west", "every 1s from 2s to 4s cut east -> west"], "fault-in-force"],
	[["1s crash db-1", "2s pause db-1"], "command-refused"],
	[["1s fail drive web-1 0", "2s fail drive web-1 0"], "command-refused"],
	[["6s crash db-1"], "command-late"],
])("the last line of %j gets the warning %s", (lines, code) => {
	expect(problemsOf(trackLab(lines))).toEqual([[code, lines.at(-1)]]);
});

test.each([
	[["1s restart db-1"]],
	[["1s crash leader of db-*", "2s pause leader of db-*"]],
	[["1s partition {leader of db-*} {*}", "3s crash leader of db-*", "3s pause leader of db-*"]],
	[["2s when crashes >= 1 wait 3s then crash db-1"]],
	[["1s crash db-1 for 2s", "2s crash db-1 for 2s"]],
	[["1s crash db-1", "2s crash db-*"]],
	[["1s pause leader of db-*", "2s resume db-2"]],
	[["when crashes >= 1 then cut east west", "2s heal all"]],
	[["1s to 2s fill disk one of web-*", "3s free disk web-1"]],
	[["1s set link east west loss 0.1", "2s heal east west"]],
	[["1s drift all 0ppm"]],
	[["1s pause db-2", "2s resume ${victim}"]],
])("%j gets no warning", (lines) => {
	expect(problemsOf(trackLab(lines))).toEqual([]);
});

test("a run has the same faults without the commands that are said to have no effect", async () => {
	const labOf = (lines: readonly string[]): string => trackLab(lines).replace("duration: 6s", "duration: 2400ms");
	const seen = new Set<string | undefined>();
	await fc.assert(
		fc.property(randomScenario(), (lines) => {
			const text = labOf(lines);
			const warnings = checkLab({ text, services: registry.values() }).problems.filter(({ cause }) =>
				isNoEffect(cause?.code),
			);
			if (warnings.length === 0) return;
			for (const { cause } of warnings) seen.add(cause?.code);
			const kept = text
				.split("\n")
				.map((row, index) =>
					warnings.some(({ line }) => line === index + 1) ? row.replace(/- .*/, "- 1min heal all") : row,
				);
			expect(faultHistory(labPlan("", {}, kept.join("\n")), 1)).toEqual(faultHistory(labPlan("", {}, text), 1));
		}),
		{
			seed: 53,
			numRuns: seedCount(37, 82),
			examples: [
				[["1s crash leader of db-*", "1s pause leader of db-*"]],
				[["1s partition {db-1} {*}", "2s heal all web-1"]],
				[["1s crash db-1", "2s crash db-1"]],
				[["1s crash db-1", "2s pause db-1"]],
			],
		},
	);
	expect(seen).toEqual(new Set(noEffectCodes));
});

test.each([
	["crashes of web-* <= 1", "crashes  of web-1 web-2 <= 1", true],
	["crashes <= 1 after 1s", "crashes <= 1 after 1000ms", true],
	["crashes <= 1", "crashes <= 2", false],
	["crashes <= 1 after 2s", "crashes <= 1 after ${start}", false],
])("the checks %j and %j are duplicates: %s", (first, second, isDuplicate) => {
	const checks = [first, second].map((text, index) => `  - id: c${index}\n    shows: S.\n    expression: ${text}\n`);
	expect(problemsOf(trackLab([], `checks:\n${checks.join("")}`))).toEqual(
		isDuplicate ? [["check-duplicate", second]] : [],
	);
});

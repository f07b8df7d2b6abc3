/** Follows docs/students/first-program.md: its programs fail as it quotes, and the last one passes. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { judgeSource, pythonJudgeSource, starterPath } from "../../src/lab-editor/palette/program-template.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { faultText } from "../../src/renderer/features/workbench/state/fault-text.ts";
import { required } from "../../src/shared/errors.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { labPlan } from "../support/runs/lab-run.ts";
import { templateText } from "../teaching/lab-editor/editing.ts";

const page = readFileSync(new URL("../../docs/students/first-program.md", import.meta.url), "utf8").replaceAll(
	"\r\n",
	"\n",
);
const codeBlocks = (language: string): readonly string[] =>
	[...page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)\n\`\`\`$`, "gms"))].map(([, block = ""]) => block);
const [firstFailure, report = ""] = codeBlocks("text");
const pass = required(codeBlocks("text")[2], "the guide's passing report");

describe.each([
	["python", "python-program", "program.py"],
	["js", "program", starterPath],
])("in %s", (language, template, path) => {
	const [greetsOnce = "", answersGreetings = "", heartbeats = ""] = codeBlocks(language);

	function labWith(program: string): string {
		const files = new Map([
			[path, program],
			language === "python" ? ["judge.py", pythonJudgeSource] : ["judge.js", judgeSource],
		]);
		return attachFiles(templateText(template), files);
	}

	const verdictOf = (program: string) =>
		testInline(engineContext, { text: labWith(program), fileName: "lab.yaml", guide: "" });

	test("the first program fails without added faults", () => {
		expect(verdictOf(greetsOnce)).toMatchObject({ status: "failed", seed: 1, commands: [], explanation: firstFailure });
	});

	test("the second program fails only with an added fault, as the quoted report says", () => {
		const [headline = "", explanation, , addedFault] = report.split("\n");
		const verdict = verdictOf(answersGreetings);
		expect(verdict).toMatchObject({ status: "failed", summary: expect.stringContaining(headline), explanation });
		const plan = labPlan("program", {}, labWith(answersGreetings));
		expect(verdict.commands.map((line) => faultText(line, plan))).toEqual([addedFault]);
	});

	test("the last program passes", () => {
		expect(verdictOf(heartbeats)).toMatchObject({ status: "passed", summary: expect.stringContaining(pass) });
	});
});

/** A check's sentence under edits of its condition, and its limit as a parameter. */

import { EditorState } from "@codemirror/state";
import { expect, test } from "vitest";
import { parse } from "yaml";
import {
	adjustableLimit,
	fixValueEdits,
	inlineParameterEdits,
	makeParameterEdits,
} from "../../../src/lab-editor/edits/parameter-edits.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { followSentences } from "../../../src/renderer/features/lab-editor/state/follow-sentences.ts";
import { formatCheckForm, readCheckForm } from "../../../src/shared/check/check-form.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { required } from "../../../src/shared/errors.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf } from "./editing.ts";

const labWith = (expression: string, shows: string): string => `id: pings
title: Pings
shows: Two nodes.
duration: 1s
nodes:
  - { name: a, services: [{ service: ping, config: { peers: [b] } }] }
  - { name: b, services: [{ service: echo }] }
links:
  - { between: [a, b], latency: 1ms }
checks:
  - id: one # a comment
    expression: ${expression}
    shows: ${shows}
`;
const lab = labWith("p100 of ping at a <= 5ms", "Every finished ping at a takes at most 5 ms.");
const sentenceOf = (text: string): string => parse(text).checks[0].shows;
const typed = (key: string, input: string): LabEdit => ({
	kind: "setField",
	path: ["checks", 0, key],
	type: { kind: "text" },
	input,
});

function limitOf(text: string) {
	const outline = outlineOf(text);
	const entry = required(
		outline.entries.find(({ kind }) => kind === "check"),
		"the lab has a check",
	);
	return [outline, required(adjustableLimit(outline, entry), "the check has a limit")] as const;
}

test("a generated sentence follows its condition through unfinished and empty input", () => {
	const inputs = ["dropped", "", "dropped >", "dropped > 0"];
	const text = edit(lab, ...inputs.map((input) => typed("expression", input)));
	expect(sentenceOf(text)).toBe("The number of lost messages is more than 0.");
	expect(text).toContain("# a comment");
});

test("a sentence that the author has edited stays", () => {
	const text = edit(lab, typed("shows", "Pings are quick."), typed("expression", "crashes == 0"));
	expect(sentenceOf(text)).toBe("Pings are quick.");
});

test("a generated sentence follows a renamed node", () => {
	const text = edit(lab, { kind: "rename", path: ["nodes", 0], name: "probe" });
	expect(sentenceOf(text)).toBe("Every finished ping at probe takes at most 5 ms.");
});

test("a generated sentence follows a condition that is typed in the text", () => {
	const state = EditorState.create({ doc: lab, extensions: followSentences(catalogue, () => outlineOf(lab)) });
	const from = lab.indexOf("5ms");
	const { newDoc } = state.update({
		changes: { from, insert: "2" },
		selection: { anchor: from + 1 },
		userEvent: "input",
	});
	expect(newDoc.toString()).toBe(labWith("p100 of ping at a <= 25ms", "Every finished ping at a takes at most 25 ms."));
});

test("the sentence of a limit that is a parameter states each run's value, and the parameter can be removed", () => {
	const text = edit(lab, ...makeParameterEdits(...limitOf(lab)), {
		kind: "rename",
		path: ["parameters", 0],
		name: "slow",
	});
	expect(labPlan("pings", { parameters: { slow: "9ms" } }, text).checks).toEqual([
		{ id: "one", expression: "p100 of ping at a <= 9ms", shows: "Every finished ping at a takes at most 9 ms." },
	]);
	expect(parse(edit(text, ...fixValueEdits(...limitOf(text), catalogue)))).toEqual(parse(lab));
	const inlined = inlineParameterEdits(outlineOf(text), ["parameters", 0], catalogue);
	expect(parse(edit(text, ...inlined, { kind: "remove", path: ["parameters", 0] })).checks).toEqual(parse(lab).checks);
});

test("a shipped check means the same after it has been through the form", () => {
	const checks = labIds.map((id) => labPlan(id)).flatMap((plan) => plan.checks.map((check) => ({ plan, ...check })));
	const fitting = checks.flatMap((check) => {
		const form = readCheckForm(check.expression);
		return form === undefined ? [] : [{ ...check, form }];
	});
	for (const { plan, expression, form } of fitting)
		expect(parseCheck(formatCheckForm(form), plan), expression).toEqual(parseCheck(expression, plan));
	expect(fitting.length / checks.length).toBeGreaterThan(0.9);
});

test("a generated sentence words the value of a limit that is a parameter like any other limit", () => {
	const fixed = labWith("maxUtilisation of b <= 0.65", "The highest load of b over 1 s is at most 65%.");
	const text = edit(fixed, ...makeParameterEdits(...limitOf(fixed)));
	const shown = (parameters: { [name: string]: string }) => labPlan("pings", { parameters }, text).checks[0]?.shows;
	expect(shown({})).toBe(sentenceOf(fixed));
	expect(shown({ "one-limit": "0.5" })).toBe("The highest load of b over 1 s is at most 50%.");
});

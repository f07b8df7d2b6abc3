// Also runs under Wine.
/** The report says what the student did, and what it did to the cluster. */
import { afterAll, expect, test } from "vitest";
import { fixOf } from "../../../src/engine/why/fix.ts";
import { labChanges } from "../../../src/engine/why/lab-changes.ts";
import { suspectsOf } from "../../../src/engine/why/saved-run.ts";
import { causeText } from "../../../src/main/export/report/report-cause.ts";
import { settingsSentences } from "../../../src/main/export/report/report-settings.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { type ExplainedFailure, noFaultFindings } from "../../../src/shared/batch/explanation.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { noPythonMark } from "../../../src/shared/shell/no-python-mark.ts";
import { exportEvents, exportText, withSession } from "../../support/exports/export-helpers.ts";
import { record } from "../../support/hosts/command-line.ts";
import { labIds, labPlan, labText } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

async function runOneComputer(name: string, commands: readonly string[]) {
	const path = folder.file(`${name}.quorate`);
	await record(path, ["one-computer", "--free-play", "--until", "7s", ...commands.flatMap((line) => ["--at", line])]);
	return withSession(path, async (session) => ({
		html: await exportText(session, "html"),
		events: await exportEvents(session),
	}));
}

const rackFaults = ["2s crash @rack-a", "3s restart @rack-a", "4s restart b5", "5s pause @rack-b"];

test("a fault of a rack names the machines that it hit, without the spares that were off", async () => {
	const { html, events } = await runOneComputer("racks", rackFaults);
	const hitBy = (kind: string) => events.filter((event) => event.kind === kind).map(({ node }) => node);
	const namedAt = (time: string) => new RegExp(`<b>${time}:</b> (.*?) \\w+\\.`).exec(html)?.[1]?.split(/, | and /);
	expect(hitBy("nodePaused")).toContain("b5");
	expect([namedAt("2.0 s"), namedAt("5.0 s")]).toEqual([hitBy("nodeCrashed"), hitBy("nodePaused")]);
	expect(html).toContain("<code>crash names-a a1 a2 a3 a4</code>");
});

test("a cause leaves out the spares that were off, and its experiments keep the whole command", () => {
	const plan = labPlan("one-computer", { freePlay: true, story: rackFaults });
	const saved = { plan, labText: "", seed: 1, commands: [], untilUs: 7_000_000, eventCount: 0, digest: "" };
	const faults = suspectsOf(serviceTables, saved).all.map(({ fault }) => fault);
	expect(faults.map(({ line }) => line)).toEqual(["2s crash names-a a1 a2 a3 a4", "5s pause names-b b1 b2 b3 b4 b5"]);
	expect(faults[0]?.command?.line).toContain("a6");
	const failure = { ...noFaultFindings, causes: [faults.slice(0, 1)], atUs: 2_500_000 } as ExplainedFailure;
	expect(causeText([failure], plan)).toContain("at 2.0 s, names-a, a1, a2, a3 and a4 crash.");
});

test("the report has whole answers, and neither mistyped lines, a host's mark nor overrides", async () => {
	const lines = ["seq 3", "sl", "echo )", `sh none${noPythonMark}`, "echo \u202etxt.exe"];
	const { html } = await runOneComputer(
		"typed",
		lines.map((line, index) => `${2 + index}s ${askLine("laptop", line)}`),
	);
	expect(html).toContain("“1 / 2 / 3”");
	const transcript = html.slice(html.indexOf("<summary>What was typed"), html.indexOf("<summary>All checks"));
	expect(transcript.match(/(?<=<b>\$ ).*?(?=<\/b>)/gs)).toEqual(["seq 3", "sh none", "echo txt.exe"]);
	expect(transcript).toContain("2 mistyped lines are left out.");
	expect(html).not.toMatch(/ask laptop &quot;sl|“sl”/);
	// The command that repeats the run needs the mark.
	expect(html.replaceAll(/quorate run .*/g, "")).not.toMatch(/without Python|sh none …|\u202e/);
});

test("a lab that runs as it opens has no settings to report", () => {
	for (const lab of labIds) {
		const text = labText(lab);
		const plan = labPlan(lab, { freePlay: true, parameters: describeLab(text).cardValues ?? {} });
		expect(settingsSentences({ plan, labText: text }), lab).toBe("");
	}
});

test("a run with a fix names it as the window does, and only the value that it changed", () => {
	const text = labText("split-brain");
	const plan = labPlan("split-brain", { freePlay: true, parameters: describeLab(text).cardValues ?? {} });
	const fixes = labChanges(serviceTables, plan, text)
		.filter(({ kind }) => kind !== "combined")
		.flatMap((change) => fixOf(serviceTables, { plan, labText: text }, change) ?? [])
		.filter(({ name }) => !name.startsWith("Set "));
	expect(fixes.length).toBeGreaterThan(1);
	for (const { name, variant, parameters, labText: own } of fixes) {
		const fixed = labPlan("split-brain", { freePlay: true, variant, parameters }, own ?? text);
		const sentences = settingsSentences({ plan: fixed, labText: own ?? text });
		expect(sentences).toContain(`I ran the lab with the fix “${name}”.`);
		expect(sentences).not.toContain("300ms");
	}
});

test("a lab's own fix is named by its title, and any other change by its old and new value", () => {
	const told = (lab: string, overrides: Parameters<typeof labPlan>[1]) =>
		settingsSentences({ plan: labPlan(lab, overrides), labText: labText(lab) });
	expect(told("github-2018", { variant: "same-region" })).toBe(
		"I ran the lab with the fix “GitHub's fix: no promotion across regions”.",
	);
	expect(told("split-brain", { parameters: { timeout: "2s" } })).toBe(
		"I changed “Time without a heartbeat until a takeover” from 600ms to 2s.",
	);
});

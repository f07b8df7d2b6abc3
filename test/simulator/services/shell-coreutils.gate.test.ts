/** The Unix shell's commands in the real cluster of the lab one-computer, without faults. */
import { expect, test } from "vitest";
import { fileUsed, lineTyped } from "../../../src/os/shell/fact-names.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, labText, runPlan } from "../../support/runs/lab-run.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { ownCases } from "../../support/shell/own-cases.ts";
import { readRecording } from "../../support/shell/recording.ts";

const blockBytes = 16;
const lab = "one-computer";

/** Types all lines at once; the shell runs them one after the other. */
function typeLines(lines: readonly string[], text: string, untilUs: number): EventList {
	const story = lines.map((line, index) => `${4_000 + index}ms ${askLine("laptop", line)}`);
	const plan = labPlan(lab, { withoutScenario: true, story, untilUs }, text);
	const events = new EventList(plan);
	expect(runPlan(plan, 1, { observers: [events] }).failures).toEqual([]);
	return events;
}

function answersOf(events: EventList): readonly { readonly ok: boolean; readonly answer: string | null }[] {
	return events.facts(lineTyped).flatMap(({ body }) => (body.answer === null || body.isResult ? [] : [body]));
}

/** The first border between its blocks splits a character, and the second one a word. */
const acrossBorders = [
	["echo aaaaaaaaaaaaaaaёж fire and fires > /borders", ""],
	["grep -Eow 'a+ё.|fires?' /borders", "aaaaaaaaaaaaaaaёж\nfire\nfires"],
	["wc -wm /borders", " 4 33 /borders"],
] as const;

test.each(readRecording().slice(0, 3))(
	"with blocks of 16 bytes, the cluster gives the answers of bash and GNU's tools in session $seed",
	(session) => {
		const steps = [
			...session.steps.map(([line, stdout, , hasMessage]) => [line, hasMessage ? null : stdout] as const),
			...session.tree.flatMap(([path, text]) => (text === null ? [] : [[`cat "/${path}"`, text] as const])),
			...acrossBorders,
		];
		const text = labText(lab).replaceAll("packetBytes: 16384", `$&, blockBytes: ${blockBytes}`);
		const events = typeLines(
			steps.map(([line]) => line),
			text,
			240_000_000,
		);
		expect(answersOf(events).map(({ answer }, index) => [steps[index]?.[0], answer])).toEqual(
			steps.map(([line, stdout]) => [line, stdout?.replace(/\n$/, "").toWellFormed() ?? expect.stringMatching(/./)]),
		);

		for (const { file } of events.facts(fileUsed).map(({ body }) => body))
			if (file !== null) expect(file.blocks).toBe(Math.ceil(file.bytes / blockBytes));
	},
);

test.each(Object.entries(ownCases))("%s gives its expected answers", (_word, cases) => {
	const computer = new OneComputer();
	computer.wait(3);
	for (const [line, answer, attachment] of cases) {
		const expected = typeof answer === "string" ? answer : expect.stringMatching(answer);
		expect([line, computer.run(line, attachment).answer]).toEqual([line, expected]);
	}
	expect(computer.problems).toEqual([]);
});

test("ls -l shows the time at which the cluster has saved a file", () => {
	expect(new OneComputer().type("echo hi > a; ls -la")).toMatch(/^- +\.\/\n- +\.\.\/\n3 {2}00:0\d {2}a$/);
});

test("a full disk refuses a line, and keeps the old text", () => {
	const lines = ["echo old > a", "lorem 400KB > a", "lorem 400KB > b", "cat *"];
	const text = labText(lab).replaceAll("capacity: 4MiB", "capacity: 64KiB");
	expect(answersOf(typeLines(lines, text, 20_000_000)).map(({ answer }) => answer?.split("\n")[0])).toEqual([
		"",
		"lorem: a: No space left on device",
		"lorem: b: No space left on device",
		"old",
	]);
});

import { expect, test } from "vitest";
import type { MarkedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import { deriveClassResults } from "../../../teaching/marking/class-results.ts";
import type { MarkingRecords } from "../../../teaching/marking/records.ts";
import { generateFeedbackFiles } from "./feedback-page.ts";

const passed = { summary: "Passed 20 seeds.", explanation: "", failure: null };
const failed = {
	summary: "Seed 73519 failed.",
	explanation: "Ana Ruiz threw <b>.",
	failure: { seed: 73_519, commands: ["at 2s crash server-1"] },
};
const levels = [
	{ id: "calm", title: "No faults", weight: 1, isPassed: true, ...passed },
	{ id: "crashes", title: "Crashes", weight: 3, isPassed: false, ...failed },
];
const program = {
	lesson: "shop",
	question: "server",
	kind: "program",
	asked: "Write the server.",
	answer: "// Ana Ruiz\nsync();",
	expected: "",
	criteria: [],
	state: "partly",
	points: 1,
	pointsMax: 4,
	run: null,
	branch: 0,
	atUs: 0,
	test: { ...failed, levels },
} as const;

function renderPage({
	uploaderName = "Ana Ruiz",
	withoutAnswers = false,
	teacherPoints = null as number | null,
}): string {
	const result = {
		hash: "a".repeat(16),
		work: "w",
		student: { name: "Ana Ruiz", number: "" },
		isMarked: true,
		flags: [],
		questions: [program],
	} as unknown as MarkedHandIn;
	const records: MarkingRecords = {
		files: [
			{
				file: "a.quorate",
				source: { stored: "a.quorate", entries: [] },
				uploader: { platform: "moodle", id: "1", name: uploaderName },
				content: { kind: "handIn", hash: result.hash },
			},
		],
		results: [result],
		roster: null,
		marks: [
			{
				target: { attempt: `moodle-1.${result.hash}`, question: "shop/server", answer: "" },
				value: { points: teacherPoints, comment: "", extra: [] },
				revision: "1",
			},
		],
		decisions: [],
	};
	const [file] = generateFeedbackFiles(deriveClassResults(records), {
		title: "Shop",
		withoutAnswers,
		key: { parts: [] },
	});
	return file?.page.split("<body>")[1] ?? "";
}

test("a program's page shows each level, and the test and the faults of a failed one", () => {
	expect(renderPage({})).toMatch(
		/Partly right: 1 of 4.*Passed 1 of 2 levels.*No faults \(25%\): passed.*Crashes \(75%\): not passed.*73519.*&lt;b&gt;.*crash server-1.*sync/s,
	);
});

test("without the answers, the page shows the levels, but no seed, fault or code", () => {
	const page = renderPage({ withoutAnswers: true });
	expect(page).toMatch(/1 of 4 points.*No faults \(25%\): passed.*Crashes \(75%\): not passed/s);
	expect(page).not.toMatch(/73519|threw|crash server-1|sync/);
});

test("under anonymous marking, neither the code nor its test shows the author's name", () => {
	const page = renderPage({ uploaderName: "Participant" });
	expect(page).toMatch(/Participant 1.*NAME threw.*\/\/ NAME/s);
	expect(page).not.toContain("Ruiz");
});

test("points that replace the automatic ones are attributed to the teacher", () => {
	expect(renderPage({ teacherPoints: 3 })).toContain("Marked by your teacher: 3 of 4 points");
});

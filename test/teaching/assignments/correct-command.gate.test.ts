/** `quorate assignment correct --lesson`, from the teacher's lesson to the marks of both editions. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { type AssignmentKey, readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import type { QuestionMark } from "../../../src/teaching/assignment/points.ts";
import { findQuestion } from "../../../src/teaching/assignment/questions.ts";
import { optionTexts } from "../../../src/teaching/lesson/editions/layout.ts";
import { type CliOutput, enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { mark, Pupil } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const lesson = `---
title: Voters
summary: Three questions.
lab: ping
---

## Majorities

Read this carefuly.

:::choice{#five}
What is the smallest majority of five?

- [ ] Two
- [x] Thre
- [ ] Five
:::

:::number{#seven answer=4}
And of seven?
:::

:::number{#nine answer=5}
And of nine?
:::
`;

const folder = new TempFolder();
beforeAll(() => enterFolder(folder.path));
afterAll(() => folder.remove());

function correct(text: string, ...flags: readonly string[]): Promise<CliOutput> {
	writeFileSync("voters/lesson.md", text);
	return runCli(["assignment", "correct", "week.key.json", "--lesson", "voters", "--library", "library", ...flags]);
}

async function handIn(name: string, answers: object): Promise<void> {
	writeFileSync("answers.yaml", JSON.stringify({ voters: answers }));
	const flags = ["--name", name, "--answers", "answers.yaml", "--out", "in"];
	expect(await runCli(["assignment", "work", "week.assignment.json", ...flags])).toMatchObject({ code: 0 });
}

/** As the students' file lists the options of the first question. */
function numberOf(option: string): number {
	const { parts } = readAssignment(readFileSync("week.assignment.json", "utf8"), "");
	return optionTexts(findQuestion(parts[0]!.cases[0]!.lesson, "five")!).indexOf(option) + 1;
}

const edition = (): number | undefined => readAssignment(readFileSync("week.assignment.json", "utf8"), "").edition;

test("a change of questions or of the text above them needs a confirmation, and one key marks all editions", async () => {
	mkdirSync("voters");
	writeFileSync("voters/lesson.md", lesson);
	await runCli(["assignment", "new", "voters", "--title", "Week", "--seeds", "1", "--library", "library"]);
	await handIn("First Edition", { five: numberOf("Thre"), seven: 4, nine: 5 });

	const second = lesson.replace("carefuly", "carefully");
	expect(await correct(second)).toMatchObject({ code: 2, out: expect.stringContaining("The text above it changes") });
	expect(await correct(second, "--yes")).toMatchObject({ code: 0, out: expect.stringContaining("It is edition 2") });
	expect((await correct(second)).out).toContain("stays as it is");

	const third = second
		.replace("- [ ] Two\n", "")
		.replace("] Thre", "] Three")
		.replace("4}\nAnd of seven", "6}\nAnd of eleven");
	const preview = await correct(third, "--withdraw", "voters/nine");
	expect(preview).toMatchObject({ code: 2, err: expect.stringContaining("--yes") });
	expect(preview.out).toContain("Rewording 1, in voters/five:\n  was: Thre\n  is:  Three");
	expect(preview.out).toContain("voters/seven: It counts as a new question");
	expect(await correct(third, "--same", "9", "--yes")).toMatchObject({ code: 2 });
	expect(edition()).toBe(2);

	const saved = await correct(third, "--withdraw", "voters/nine", "--same", "1", "--yes");
	expect(saved.out).toContain("Students who chose “Two” are asked again");
	expect(edition()).toBe(3);
	const ofBackup = await runCli(["assignment", "correct", "week.key.before-1.json", "--title", "Other"]);
	expect(ofBackup).toMatchObject({
		code: 2,
		err: expect.stringContaining("week.key.json is the key of a later edition"),
	});
	await handIn("Third Edition", { five: numberOf("Three"), seven: 4 });

	await runCli(["mark", "in", "--key", "week.key.json", "--out", "marks.csv", "--threads", "1"]);
	const rows = readFileSync("marks.csv", "utf8").split("\n");
	expect(rows.find((row) => row.includes("First Edition"))).toMatch(/,4,4,/);
	expect(rows.find((row) => row.includes("Third Edition"))).toMatch(/,2,4,/);
});

describe("decisions", () => {
	const keyFile = "vote.key.json";
	const run = (...words: readonly string[]): Promise<CliOutput> => runCli([...words, "--library", "library"]);
	const correctKeyFile = (...flags: readonly string[]): Promise<CliOutput> =>
		run("assignment", "correct", keyFile, ...flags);
	const readVoteKey = (path = keyFile): AssignmentKey => readKey(readFileSync(path, "utf8"), path);
	const reworded = lesson.replace("4}\nAnd of seven", "6}\nAnd of eleven");

	/** The student has answered 4. */
	function markSeven(key = readVoteKey()): QuestionMark {
		return mark(handInPath, key).questions.find(({ question }) => question === "seven")!;
	}

	let handInPath = "";
	beforeEach(async () => {
		const own = new TempFolder();
		const leave = enterFolder(own.path);
		onTestFinished(() => {
			leave();
			own.remove();
		});
		mkdirSync("voters");
		writeFileSync("voters/lesson.md", lesson);
		await run("assignment", "new", "voters", "--title", "Vote", "--seeds", "1");
		const pupil = new Pupil("Ada", readVoteKey());
		pupil.answer("seven", "4");
		handInPath = pupil.handIn(own.path);
	});

	test.each([
		{ flags: ["--key-was-wrong", "voters/seven"], expected: { points: 0 } },
		{ flags: ["--new-question", "voters/seven"], expected: { points: 2, askedIn: 1 } },
		{ flags: [], expected: { points: 2, askedIn: 1, needsDecision: true } },
	])("a new wording and answer with $flags gives an earlier answer $expected", async ({ flags, expected }) => {
		writeFileSync("voters/lesson.md", reworded);
		expect(await correctKeyFile("--lesson", "voters", "--yes", ...flags)).toMatchObject({ code: 0 });
		const { points, askedIn, needsDecision } = markSeven();
		expect({ points, askedIn, needsDecision }).toEqual(expected);
	});

	test("a decision can be changed, an earlier version corrected, and everybody given full points", async () => {
		writeFileSync("voters/lesson.md", reworded);
		await correctKeyFile("--lesson", "voters", "--yes", "--key-was-wrong", "voters/seven");
		const steps = [
			{ flags: ["--new-question"], points: 2 },
			{ flags: ["--earlier", "1", "--answer", "3"], points: 0 },
			{ flags: ["--full-points"], points: 2 },
			{ flags: ["--no-full-points"], points: 0 },
		];
		for (const { flags, points } of steps) {
			expect(await correctKeyFile("voters/seven", ...flags)).toMatchObject({ code: 0 });
			expect(markSeven().points, flags.join(" ")).toBe(points);
		}
	});

	test("a number in --answer counts the options in the author's order, and the command prints the option", async () => {
		const textsIn = (key: AssignmentKey) => optionTexts(findQuestion(key.parts[0]!.cases[0]!, "five")!);
		expect(textsIn(readVoteKey())).not.toEqual(["Two", "Thre", "Five"]);
		for (const [index, text] of ["Two", "Thre", "Five"].entries()) {
			const { out } = await correctKeyFile("voters/five", "--answer", String(index + 1));
			expect(out).toContain(`answer: ${index + 1} (“${text}”)`);
			const question = findQuestion(readVoteKey().parts[0]!.cases[0]!, "five");
			expect(question).toMatchObject({
				options: expect.arrayContaining([expect.objectContaining({ text, isRight: true })]),
			});
		}
	});

	test("an answer to another computer's edition waits until the keys are joined", async () => {
		mkdirSync("other");
		copyFileSync(keyFile, "other/vote.key.json");
		for (const [path, text] of [
			[keyFile, reworded],
			["other/vote.key.json", lesson.replace("4}\nAnd of seven", "7}\nAnd of thirteen")],
		] as const) {
			writeFileSync("voters/lesson.md", text);
			await run("assignment", "correct", path, "--lesson", "voters", "--yes", "--new-question", "voters/seven");
		}
		const pupil = new Pupil("Bob", readVoteKey("other/vote.key.json"));
		pupil.answer("seven", "7");
		handInPath = pupil.handIn("other");
		expect(mark(handInPath, readVoteKey())).toMatchObject({ isMarked: false, flags: [{ kind: "version" }] });
		expect(await correctKeyFile("--join", "other/vote.key.json", "--yes")).toMatchObject({ code: 0 });
		expect(markSeven().points).toBe(2);
	});

	test("a backup continues from the library's key, and the library gets its correction", async () => {
		const stored = MarkingFolder.in("library", readVoteKey().assignment.id);
		stored.open(readVoteKey());
		stored.correct({ question: "voters/seven", answer: "5" });
		writeFileSync("voters/lesson.md", lesson.replace("carefuly", "carefully"));
		expect((await correctKeyFile("--lesson", "voters", "--yes")).out).toContain("later corrections from your library");
		expect(stored.readKey()).toEqual(readVoteKey());
		expect([stored.readKey().assignment.edition, markSeven().points]).toEqual([2, 0]);
	});
});

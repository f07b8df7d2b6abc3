/** `quorate assignment correct --lesson`, from the teacher's lesson to the marks of both editions. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readAssignment } from "../../../src/application/assignment/assignment.ts";
import { type CliOutput, enterFolder, runCli } from "../../support/command-line.ts";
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

const edition = (): number | undefined => readAssignment(readFileSync("week.assignment.json", "utf8"), "").edition;

test("a typo is saved at once, a change of questions after a confirmation, and one key marks all editions", async () => {
	mkdirSync("voters");
	writeFileSync("voters/lesson.md", lesson);
	await runCli(["assignment", "new", "voters", "--title", "Week", "--seeds", "1", "--library", "library"]);
	await handIn("First Edition", { five: 2, seven: 4, nine: 5 });

	const second = lesson.replace("carefuly", "carefully");
	expect(await correct(second)).toMatchObject({ code: 0, out: expect.stringContaining("It is edition 2") });
	expect((await correct(second)).out).toContain("stays as it is");

	const third = second
		.replace("- [ ] Two\n", "")
		.replace("] Thre", "] Three")
		.replace("4}\nAnd of seven", "6}\nAnd of eleven");
	const preview = await correct(third, "--withdraw", "voters/nine");
	expect(preview).toMatchObject({ code: 2, err: expect.stringContaining("--yes") });
	expect(preview.out).toContain("Rewording 1, in voters/five:\n  was: Thre\n  is:  Three");
	expect(preview.out).toContain("voters/seven: It counts as a new question");
	expect(await correct(third, "--same", "3", "--yes")).toMatchObject({ code: 2 });
	expect(edition()).toBe(2);

	const saved = await correct(third, "--withdraw", "voters/nine", "--same", "1", "--yes");
	expect(saved.out).toContain("Students who chose “Two” are asked again");
	expect(edition()).toBe(3);
	const ofBackup = await runCli(["assignment", "correct", "week.key.before-1.json", "--title", "Other"]);
	expect(ofBackup).toMatchObject({
		code: 2,
		err: expect.stringContaining("week.key.json is the key of a later edition"),
	});
	await handIn("Third Edition", { five: 1, seven: 4 });

	await runCli(["mark", "in", "--key", "week.key.json", "--out", "marks.csv", "--threads", "1"]);
	const rows = readFileSync("marks.csv", "utf8").split("\n");
	expect(rows.find((row) => row.includes("First Edition"))).toMatch(/,4,4,/);
	expect(rows.find((row) => row.includes("Third Edition"))).toMatch(/,2,4,/);
});

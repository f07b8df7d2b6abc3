import { expect, test } from "vitest";
import { quorate } from "../../support/hosts/cli-process.ts";
import { buildHandIn, Course, moodlePath } from "./course.ts";

test("processes that set marks concurrently do not overwrite each other's marks", async () => {
	const ids = [1, 2, 3];
	const course = new Course(
		Object.fromEntries(ids.map((id) => [moodlePath(`Student ${id}`, id), buildHandIn(`Student ${id}`)])),
	);
	await course.mark();
	course.editTexts(({ name }) => ({ comment: `For ${name}` }));
	const mergeArguments = ["mark", "--merge", "--key", "key.json", "--out", "marks.csv"];
	const runs = await Promise.all(
		ids.map((id) =>
			quorate([...mergeArguments, "--set", `Student ${id}:one-link/why=${id / 2}`], { cwd: course.path }),
		),
	);
	expect(runs).toMatchObject(ids.map(() => ({ code: 0 })));
	await course.mark();
	expect(course.columns(["points", "comment"], "marks/texts.csv")).toEqual(
		ids.map((id) => `${id / 2}|For Student ${id}`),
	);
});

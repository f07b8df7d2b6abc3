import { readFileSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { installedCoursePath } from "../../../src/main/catalog/course-catalog.ts";
import { LessonTests } from "../../../src/renderer/features/course/state/lesson-tests.ts";
import { publish } from "../../../src/renderer/features/teacher/state/publish.ts";
import type { TeachingHost } from "../../../src/renderer/features/teacher/state/teaching.ts";
import { uploadParts } from "../../../src/renderer/state/upload.ts";
import { type Course, courseJson, readCourse } from "../../../src/teaching/course/course.ts";
import { defaultPublication, type Publication } from "../../../src/teaching/course/publication.ts";
import { type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { CourseAuthor, courseFixture, quizLesson } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const first = readCourse(readFileSync(courseFixture, "utf8"), "course");
const second: Course = { ...first, edition: 2, assignments: [], items: first.items.slice(0, 2) };
let programFolder: TempFolder;
let lab: TestLab;
let client: LabClient;

vi.mock("../../../src/main/catalog/answer-policy.ts", async (importOriginal) => ({
	...(await importOriginal<object>()),
	teacherFolders: () => [programFolder.path],
}));

beforeEach(() => {
	programFolder = new TempFolder();
	lab = testLab();
	client = lab.connectClient();
});
afterEach(async () => {
	await lab.close();
	programFolder.remove();
});

const install = (course: Course, isConfirmed = false) =>
	uploadParts(client, new File([courseJson(course)], "a.course.json"), (upload) =>
		client.call("courses.install", { upload, isConfirmed }),
	);
const list = () => client.call("courses.list", { language: "en" });
const editions = async () => (await list()).courses.map(({ edition }) => edition);
const assignments = async () => (await client.call("progress.listAssignments", {})).assignments;

test("only a newer edition replaces a course without confirmation", async () => {
	await Promise.all([install(second), install(first)]);
	expect(await install(first)).toMatchObject({ isInstalled: false, relation: "older", formerEdition: 2 });
	expect(await install({ ...second, title: "Other" })).toMatchObject({ isInstalled: false, relation: "diverged" });
	await expect(install({ ...second, edition: 3, items: [] })).rejects.toThrow(/damaged/);
	expect(await editions()).toEqual([2]);
	await install(first, true);
	expect(await editions()).toEqual([1]);

	writeFileSync(installedCoursePath(lab.folder, first.id), "{");
	expect((await list()).invalid).toHaveLength(1);
	await install(first);
	expect(await editions()).toEqual([1]);
});

test("two courses and the user's own lesson of the same name stay apart", async () => {
	new CourseAuthor(lab.folder).addLesson("quiz", quizLesson.replace("Quiz", "Mine"));
	const other = { ...first, id: "f".repeat(16) };
	await install(first);
	await install(other);
	expect(new Set((await list()).courses.map(({ items }) => items[0]?.id)).size).toBe(2);
	await client.call("courses.remove", { course: other.id });
	const titleOf = async (lesson: string) =>
		(await client.call("lessons.read", { lesson, language: "de-AT" })).lesson.title;
	expect([await titleOf("quiz"), await titleOf("quiz-27ad1e3f")]).toEqual(["Mine", "Rätsel"]);
	expect((await client.call("labs.describe", { lab: "counter-945b70e9" })).guide).toBe("Crash the server.");
	expect(await assignments()).toHaveLength(1);
	await install(second);
	expect(await assignments()).toEqual([]);
});

test("the newest edition beside the program is installed at the start, and a broken file is reported", async () => {
	await lab.close();
	writeFileSync(programFolder.file("a.course (1).json"), courseJson(second));
	writeFileSync(programFolder.file("a.course.json"), courseJson(first));
	writeFileSync(programFolder.file("b.course.json"), courseJson(first).slice(0, 99));
	lab = testLab();
	client = lab.connectClient();
	expect(await list()).toMatchObject({
		courses: [{ edition: 2 }],
		invalid: [{ problem: expect.stringContaining("incomplete") }],
	});
	expect((await list()).courses[0]?.supplied).toBeUndefined();
});

test("an edition beside the program that is not the installed one is offered for as long as they differ", async () => {
	const file = programFolder.file("a.course.json");
	const shown = async () => (await list()).courses.map(({ title, supplied }) => [title, supplied]);
	await lab.close();
	writeFileSync(file, courseJson(second));
	lab = testLab();
	client = lab.connectClient();
	await install({ ...second, edition: 3, title: "Later" });
	expect(await shown()).toEqual([["Later", [{ file, edition: 2, relation: "older" }]]]);
	await install(
		{ ...second, version: 3, edition: 4, ancestors: ["0".repeat(32), "1".repeat(32)], title: "Other" },
		true,
	);
	expect(await shown()).toEqual([["Other", [{ file, edition: 2, relation: "diverged" }]]]);
	await expect(client.call("courses.installSupplied", { file: courseFixture })).rejects.toThrow("did not come with");
	await client.call("courses.installSupplied", { file });
	expect(await shown()).toEqual([[second.title, undefined]]);
});

test("a course's edition updates the library's assignment, unless the student has a newer one", async () => {
	const assignment = first.assignments[0]!;
	const corrected = (edition: number) => ({
		...assignment,
		version: 10 as const,
		edition,
		title: `Edition ${edition}`,
	});
	const titles = async () => (await assignments()).map(({ title }) => title);
	await install(first);
	await install({ ...first, version: 2, edition: 2, assignments: [corrected(2)] });
	expect(await titles()).toEqual(["Edition 2"]);
	await uploadParts(client, new File([JSON.stringify(corrected(4))], "a.json"), (upload) =>
		client.call("progress.storeAssignment", { upload }),
	);
	await install({ ...first, version: 2, edition: 3, assignments: [corrected(3)] });
	await install(first, true);
	expect(await titles()).toEqual(["Edition 4"]);
});

test("a course reports a claim that its lesson's run contradicts, until the lesson is corrected", async () => {
	const author = new CourseAuthor(lab.folder);
	const tests = new LessonTests(client);
	const problemsWith = async (condition: string): Promise<readonly string[] | undefined> => {
		author.addLesson("claims", pingLesson.replace("## Answers\n", `## Answers\n\n::claim{condition="${condition}"}\n`));
		tests.requests.request([{ kind: "lesson", id: "claims", title: "Claims" }]);
		await tests.requests.whenIdle();
		return tests.store.get().problems.get("claims");
	};
	expect(await problemsWith("count messageDelivered == 0")).toEqual([expect.stringMatching(/line 15: .* is not true/)]);
	expect(await problemsWith("count messageDelivered > 0")).toEqual([]);
});

type SaveOutcome = "saved" | "cancelled" | "download" | undefined;

/** Publishes the library's only course, as the dialog does. */
async function publishWith(
	outcome: SaveOutcome,
	{ confirmed = [] as string[], form = "file" as Publication["form"] } = {},
): Promise<boolean> {
	const host = { client, attempt: (call: unknown) => call, save: async () => outcome } as unknown as TeachingHost;
	const item = (await client.call("teaching.list", {})).items[0]!;
	const shown = (await client.call("coursePlans.check", { course: item.id })).rewordings.map(({ id }) => id);
	return publish(host, { item, publication: { ...defaultPublication, form }, shown, confirmed });
}

test("a save that is cancelled or fails leaves no edition", async () => {
	const author = new CourseAuthor(lab.folder);
	const lastEdition = () => author.plans.lastEdition(author.course);
	author.addLesson("quiz", quizLesson);
	await publishWith("cancelled");
	expect(lastEdition()).toBeUndefined();
	await publishWith("saved");
	const released = lastEdition();
	await publishWith("cancelled");
	expect(lastEdition()).toMatchObject({ edition: 1 });

	author.addLesson("quiz", quizLesson.replace("] two", "] four"));
	const unseen = client.call("coursePlans.publish", { course: author.course, shown: [], confirmed: [] });
	await expect(unseen).rejects.toThrow("An option has just changed");
	const { rewordings } = await client.call("coursePlans.check", { course: author.course });
	const confirmed = rewordings.map(({ id }) => id);
	for (const failure of ["cancelled", undefined] as const) {
		await publishWith(failure, { confirmed });
		expect(lastEdition()).toEqual(released);
	}
	await publishWith("download", { confirmed });
	expect(lastEdition()?.lessons[0]?.history?.formerOptions).toHaveProperty("majority");
});

test.each([
	["saved", true],
	["download", true],
	["cancelled", false],
	[undefined, false],
] as const)(
	"after a package's save ends as %s, it has an edition and its form is remembered: %s",
	async (outcome, isMade) => {
		const author = new CourseAuthor(lab.folder);
		author.addLesson("quiz", quizLesson);
		expect(await publishWith(outcome, { form: "platform" })).toBe(isMade);
		expect(author.plans.lastEdition(author.course) !== undefined).toBe(isMade);
		expect(author.plans.lastPublication(author.course).publication.form === "platform").toBe(isMade);
	},
);

/** Labs and lessons in the library: in the window's lists, on the command line, and in assignments. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { labIds, readLab } from "../../src/main/catalog/lab-catalog.ts";
import { workerTasks } from "../../src/main/teaching/assignment/worker-tasks.ts";
import { lessonIds } from "../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "../../src/main/teaching/marking/marking-folder.ts";
import { parseLastJson, runCli } from "../support/hosts/command-line.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { createHandIn, pingLesson } from "../support/teaching/assignment.ts";

const fastPings = readLab("ping")
	.text.replace("title: Ping", "title: Fast pings")
	.replace("default: 1s", "default: 100ms");
const lessonText = pingLesson.replace("lab: ping", "lab: fast-pings");
let lab: TestLab;
let client: LabClient;
let announced: Promise<unknown>;

function write(path: string, content: string | Uint8Array): void {
	mkdirSync(dirname(join(lab.folder, path)), { recursive: true });
	writeFileSync(join(lab.folder, path), content);
}

const problemsOf = (invalid: readonly { readonly file: string; readonly problem: string }[]) =>
	Object.fromEntries(invalid.map(({ file, problem }) => [relative(lab.folder, file).replaceAll("\\", "/"), problem]));

function writeLibrary(): void {
	write("labs/fast-pings/lab.yaml", fastPings);
	write("labs/ping/lab.yaml", fastPings);
	write("labs/broken/lab.yaml", "title: [");
	write("labs/binary/lab.yaml", Uint8Array.of(0, 0, 0));
	write("labs/My Lab/lab.yaml", fastPings);
	write("labs/loose.yaml", fastPings);
	write("lessons/one-link/lesson.md", lessonText);
	write("lessons/split-brain/lesson.md", lessonText);
	write("lessons/broken/lesson.md", "no head");
	write("lessons/loose.md", lessonText);
}

beforeAll(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.call("labs.list", {});
	announced = nextPush(client, "ownFiles");
	writeLibrary();
});

afterAll(() => lab.close());

test("a library lab is listed and runs; unusable files are named, and a shipped name keeps its meaning", async () => {
	const { labs, invalid } = await client.call("labs.list", {});
	expect(labs.map(({ id, isOwn }) => [id, isOwn])).toEqual([
		...labIds().map((id) => [id, undefined]),
		["fast-pings", true],
	]);
	expect(problemsOf(invalid)).toEqual({
		"labs/My Lab/lab.yaml": expect.stringContaining("lower-case"),
		"labs/binary/lab.yaml": expect.stringContaining("not a text file"),
		"labs/broken/lab.yaml": expect.stringMatching(/^line 1/),
		"labs/ping/lab.yaml": expect.stringContaining("used instead"),
		"labs/loose.yaml": expect.stringContaining("its own folder"),
	});
	expect(invalid.flatMap((file) => file.lab ?? [])).toEqual(["binary", "broken", "ping"]);
	expect((await client.call("runs.start", startRequest("fast-pings", { untilUs: 1_000 }))).run.title).toBe(
		"Fast pings",
	);
	expect((await client.call("labs.describe", { lab: "fast-pings" })).lab).toMatchObject({
		id: "fast-pings",
		title: "Fast pings",
	});
	expect((await client.call("labs.describe", { lab: "ping" })).lab.title).toBe("Ping");
	await expect(client.call("labs.describe", { lab: "fast-ping" })).rejects.toThrow("did you mean fast-pings?");
});

test("a library lesson is listed and carries its library lab; unusable files are named", async () => {
	const { lessons, invalid } = await client.call("lessons.list", { language: "en" });
	expect(lessons.filter(({ isOwn }) => isOwn).map(({ id }) => id)).toEqual(["one-link"]);
	expect(lessons).toHaveLength(lessonIds().length + 1);
	expect(Object.keys(problemsOf(invalid)).toSorted()).toEqual([
		"lessons/broken/lesson.md",
		"lessons/loose.md",
		"lessons/split-brain/lesson.md",
	]);
	expect((await client.call("lessons.read", { lesson: "one-link", language: "en" })).lesson.labs).toEqual({
		"fast-pings": fastPings,
	});
	expect((await client.call("lessons.read", { lesson: "split-brain", language: "en" })).lesson.title).not.toBe(
		"One link",
	);
	const uploaded = [{ lesson: "uploaded", text: lessonText, questions: [] }];
	expect((await client.call("assignments.questions", { lessons: uploaded })).lessons[0]?.title).toBe("One link");
});

test("the command line finds the library's labs and lessons by name", async () => {
	const run = await runCli(["run", "fast-pings", "--until", "100ms", "--library", lab.folder]);
	expect(run.out + run.err).toContain("Fast pings");
	vi.stubEnv("QUORATE_LIBRARY", lab.folder);
	const taken = await runCli(["run", "ping", "--until", "100ms"]);
	vi.unstubAllEnvs();
	expect(taken.out + taken.err).toMatch(/Quorate has a lab with the name ping/);
	const checked = await runCli(["lessons", "one-link", "--seeds", "1", "--json", "--library", lab.folder]);
	expect(parseLastJson(checked)).toMatchObject({ steps: 2, findings: [] });
});

test("windows are notified of files that another program adds to the library", async () => {
	expect(await announced).toEqual({});
});

test("an assignment from the library is solved and marked without that library", async () => {
	const lessons = [{ lesson: "one-link", text: null, questions: [] }];
	const made = await client.call("assignments.make", { title: "Fast", lessons, seeds: 1, points: {} });
	const key = MarkingFolder.in(lab.folder, made.assignment).readKey();
	expect(key.parts[0]?.isOpen).toBe(false);
	onTestFinished(writeLibrary);
	for (const folder of ["labs", "lessons"]) rmSync(join(lab.folder, folder), { recursive: true });

	const path = createHandIn({
		folder: lab.folder,
		key,
		student: { name: "Ada", number: "" },
		answers: { answers: "2", cut: "cut client-1 server-1" },
	});
	const { flags, questions } = workerTasks.markHandIn({
		file: { path, file: "a", hash: "", platformId: null, name: "" },
		key,
	});
	expect(flags).toEqual([]);
	expect(questions[0]).toMatchObject({ state: "wrong", expected: expect.stringMatching(/^(19|20) messages$/) });
	expect(questions.at(-1)).toMatchObject({ question: "cut", state: "right" });
});

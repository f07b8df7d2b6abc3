/**
 * Files that a release wrote give the results that it gave. If a test here fails, change the product and not the
 * archives in test/fixtures/releases. Sessions are in sessions/backward-compatibility.gate.test.ts.
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { strFromU8, unzipSync } from "fflate/browser";
import { describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { Drafts, type DraftsDependencies } from "../../src/main/lab-service/editor/drafts.ts";
import { WriteLock } from "../../src/main/lab-service/library/write-lock.ts";
import { CourseMaterial } from "../../src/main/teaching/course/make-course.ts";
import { scormPackage } from "../../src/main/teaching/course/scorm-package.ts";
import { planMarking } from "../../src/main/teaching/marking/marking-plan.ts";
import { SavedResults } from "../../src/main/teaching/marking/saved-results.ts";
import { ProgressStore } from "../../src/main/teaching/progress/progress-store.ts";
import { uploadParts } from "../../src/renderer/state/upload.ts";
import { readAssignment, readKey } from "../../src/teaching/assignment/assignment.ts";
import { isFinalResult } from "../../src/teaching/assignment/marked-hand-in.ts";
import { readCourse } from "../../src/teaching/course/course.ts";
import { listCorrectableQuestions } from "../../src/teaching/marking/correctable-questions.ts";
import { correctKey } from "../../src/teaching/marking/key-correction.ts";
import { testLab } from "../support/hosts/lab-window.ts";
import { summarizeLibrary } from "../support/hosts/library-summary.ts";
import { expectReleasedMarks, repeatBatch, setUpFilesOf } from "../support/hosts/release-archive.ts";
import { Computer } from "../teaching/progress/fixtures.ts";

const read = (path: string): string => readFileSync(path, "utf8");
const readJson = (path: string) => JSON.parse(read(path));

const releases = ["005b8fab", "92d67826", "6c8c6553", "7043e85d", "ee29046e", "aac4432bb"];

describe.each(releases)("the files of release %s", (release) => {
	setUpFilesOf(release);

	test("the assignment is the one in its key", () => {
		const { assignment } = readKey(read("marking/release.key.json"), "key");
		expect(readAssignment(read("marking/release.assignment.json"), "assignment")).toEqual(assignment);
	});

	test("the saved results and the teacher's decisions give the same marks", () => expectReleasedMarks("cache"));

	test("the saved results are final, so marking continues without replaying a hand-in", () => {
		const saved = new SavedResults("marking/marks", readKey(read("marking/release.key.json"), "key"));
		expect([...saved.read().values()].map(isFinalResult)).toEqual([true, true]);
	});

	test.each([
		{
			command: ["sweep", "--set", "loss=0,0.1,0.2", "--measure", "p50 of ping", "--seeds", "2"],
			out: "runs.csv",
			resultOf: read,
		},
		{
			command: ["search", "--check", "answered", "--seeds", "4"],
			out: "found.json",
			// The command line in it depends on how Quorate was installed.
			resultOf: (path: string) => ({ ...readJson(path), command: "" }),
		},
	])("a $command.0 refuses the release's part, and gives its result again", async ({ command, out, resultOf }) => {
		await repeatBatch([...command, "./batches/lab.yaml", "--threads", "1", "--out", `batches/${out}`]);
		expect(resultOf(`batches/${out}`)).toEqual(resultOf(`expected/${out}`));
	});

	test("the progress database and the progress file have the same log", () => {
		const address = { learner: "student-a", work: null, lesson: "exercise-broadcast" };
		const other = new Computer();
		other.import(read("student-a.progress.json"));
		for (const store of [new ProgressStore("library", () => 0), other.store])
			expect(store.read(address)).toEqual(readJson("expected/progress.json"));
	});

	test("the draft opens with its programs", async () => {
		const ownLabs = {} as DraftsDependencies["ownLabs"];
		const drafts = new Drafts({ libraryFolder: "library", ownLabs, lock: new WriteLock("library") });
		expect(await drafts.read("sample-draft", null)).toEqual(readJson("expected/draft.json"));
	});
});

describe.each(["005b8fab", "aac4432bb", "aac4432bb-shell"])("the marks that release %s saved", (release) => {
	setUpFilesOf(release);

	test("stay when the folder is marked again", () => expectReleasedMarks("both"));

	test("hold for every question but a corrected one", () => {
		const key = readKey(read("marking/release.key.json"), "key");
		const question = listCorrectableQuestions(key).find(({ name }) => name.endsWith("/why"))?.name ?? "";
		const corrected = correctKey(key, { question, fullPoints: true });
		const saved = new SavedResults("marking/marks", corrected);
		expect([saved.read().size, saved.readAll().size]).toEqual([0, 2]);
		for (const results of saved.readAll().values()) {
			const kept = planMarking(corrected, saved.digests, results).complete({ questions: [], flags: [] });
			const others = results[0]?.result.questions.filter(({ kind }) => kind !== "write");
			expect(kept.questions).toEqual(others);
		}
	});
});

// Those of the other releases take longer: released-hand-ins.gate.test.ts.
describe.each(["005b8fab", "92d67826", "ee29046e"])("the hand-ins of release %s", (release) => {
	setUpFilesOf(release);

	test("give the same marks, with the teacher's decisions", () => expectReleasedMarks("handIns"));
});

describe.each(["92d67826", "6c8c6553", "7043e85d", "ee29046e", "aac4432bb"])("the files of release %s", (release) => {
	setUpFilesOf(release);

	test("a sweep of programs gives the same digests again", async () => {
		const out = "batches/programs.csv";
		await repeatBatch(["sweep", "./batches/programs/lab.yaml", "--seeds", "2", "--threads", "1", "--out", out]);
		expect(read(out)).toBe(read("expected/programs.csv"));
	});
});

describe.each([
	{ release: "6c8c6553", edition: 1 },
	{ release: "7043e85d", edition: 2 },
])("the library of release $release", ({ release, edition }) => {
	setUpFilesOf(release);

	/** The service closes before the folder is removed. */
	async function withLibrary(work: (client: LabClient) => Promise<void>): Promise<void> {
		const { service, connectClient } = testLab(resolve("library"));
		await work(connectClient()).finally(() => service.close());
	}

	test("opens with its courses, assignments, progress and drafts", () =>
		withLibrary(async (client) => {
			expect(await summarizeLibrary(client)).toEqual(readJson("expected/library.json"));
		}));

	test("has the course file's edition installed", () =>
		withLibrary(async (client) => {
			const file = new File([read("networks.course.json")], "networks.course.json");
			const install = (upload: string) => client.call("courses.install", { upload, isConfirmed: false });
			expect(await uploadParts(client, file, install)).toMatchObject({ relation: "same", edition });
		}));

	test("publishes its unchanged course as the same edition", () => {
		const course = readCourse(read("networks.course.json"), "course");
		expect(new CourseMaterial({ library: "library", course: course.id }).publish()).toEqual(course);
	});
});

describe("the course of release 7043e85d", () => {
	setUpFilesOf("7043e85d");

	test("gets the same SCORM manifest, so that a platform keeps the students' work", () => {
		const course = readCourse(read("networks.course.json"), "course");
		const { "imsmanifest.xml": manifest = new Uint8Array() } = unzipSync(scormPackage(course, new Uint8Array()));
		expect(strFromU8(manifest)).toBe(read("expected/imsmanifest.xml"));
	});
});

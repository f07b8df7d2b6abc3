// Also runs under Wine.
import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { installedCourses } from "../../src/main/catalog/course-catalog.ts";
import { prepareLibrary } from "../../src/main/catalog/library-place.ts";
import { reportMissingLibrary } from "../../src/main/cli/library-flag.ts";
import { acquireFileLock } from "../../src/main/database/file-lock.ts";
import { Library } from "../../src/main/lab-service/library/library.ts";
import { newRecord, OwnerRecords } from "../../src/main/lab-service/library/owner-records.ts";
import { CodeCopies } from "../../src/main/lab-service/progress/code-copies.ts";
import { readStoredAssignment, storeAssignment } from "../../src/main/lab-service/progress/stored-assignments.ts";
import { listFiles } from "../../src/main/library-merge/file-tree.ts";
import { openLibrary } from "../../src/main/library-merge/open-library.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { PlanFolder } from "../../src/main/teaching/course/plan-folder.ts";
import { ProgressStore } from "../../src/main/teaching/progress/progress-store.ts";
import type { AssignmentKey } from "../../src/teaching/assignment/assignment.ts";
import { courseJson } from "../../src/teaching/course/course.ts";
import { describeProgress, practise, SchoolComputer, writeFiles } from "../support/hosts/school-computer.ts";
import { recordPing } from "../support/sessions/ping-session.ts";
import { leaveUnclosed } from "../support/sessions/unclosed-session.ts";
import { createHandIn, goodAnswers, makeTestAssignment } from "../support/teaching/assignment.ts";
import { CourseAuthor, quizLesson } from "../support/teaching/course.ts";
import { Marker } from "../support/teaching/marker.ts";

let school: SchoolComputer;
let home = "";
let library = "";

beforeEach(() => {
	school = new SchoolComputer();
	({ home, library } = school);
});
afterEach(() => school.root.remove());

const read = (path: string): string => readFileSync(join(library, path), "utf8");

/** @returns the text of the notice */
async function expectMerged(): Promise<string> {
	const { folder, notice } = await school.start();
	expect([notice?.text, notice?.error?.advice]).toEqual([expect.stringContaining("is now in your library"), ""]);
	expect(folder).toBe(library);
	expect(await school.start()).toEqual({ folder: library });
	return notice?.error?.kept ?? "";
}

test("work from an outage that only the command line saw is merged", async () => {
	await school.start();
	school.disconnect();
	const notes: string[] = [];
	await reportMissingLibrary({ note: (text) => void notes.push(text) }, school.computer);
	expect(notes).toEqual([expect.stringContaining("is missing")]);
	writeFiles(home, { "labs/shop/lab.yaml": "our shop" });
	school.connect();
	await expectMerged();
	expect(read("labs/shop/lab.yaml")).toBe("our shop");
});

describe("sessions, labs, lessons and drafts", () => {
	test("new work moves into the library, and a taken name gets a number", async () => {
		await school.start();
		const known = { "run.quorate": "theirs", ".layouts/run.json": "their layout", "labs/shop/lab.yaml": "their shop" };
		writeFiles(library, { ...known, "lessons/quiz/lesson.md": "their quiz", ".drafts/draft-12345678.json": "{}" });
		const draft = { format: "quorate-draft", text: "lab: shop", base: { lab: "shop", sha256: "0" } };
		await school.duringOutage(() => {
			writeFiles(home, {
				"run.quorate": "ours",
				".layouts/run.json": "our layout",
				"other.quorate": "other",
				"labs/shop/lab.yaml": "our shop",
				"labs/shop/lib/program.js": "code",
				"lessons/quiz/lesson.md": "lab: shop\n::run{lab=shop} ::run{lab=shop-old}",
				".drafts/draft-12345678.json": JSON.stringify(draft),
				".trash/old 1.quorate": "deleted",
			});
			practise(home, { digit: "a", name: "Ada", lesson: "quiz" });
		});

		expect(await expectMerged()).toContain("another lab called shop, so this one is now shop-2");
		expect(Object.keys(known).map(read)).toEqual(Object.values(known));
		expect(["run 2.quorate", ".layouts/run 2.json", "other.quorate", ".trash/old 1.quorate"].map(read)).toEqual([
			"ours",
			"our layout",
			"other",
			"deleted",
		]);
		expect(["labs/shop-2/lab.yaml", "labs/shop-2/lib/program.js"].map(read)).toEqual(["our shop", "code"]);
		expect(read("lessons/quiz-2/lesson.md")).toBe("lab: shop-2\n::run{lab=shop-2} ::run{lab=shop-old}");
		expect(JSON.parse(read(".drafts/draft-12345678-2.json"))).toEqual({
			...draft,
			base: { lab: "shop-2", sha256: "0" },
		});
		expect(describeProgress(library)).toEqual(["Ada: quiz-2"]);
		expect(listFiles(home)).toEqual([".progress.db", "copied-to.txt"]);
		expect(readFileSync(join(home, ".progress.db"), "latin1")).not.toContain("Ada");
	});

	test("the old copy in the home folder brings nothing back, and an edit replaces only an unchanged version", async () => {
		const names = ["deleted", "edited-here", "edited-there", "edited-twice"];
		writeFiles(home, Object.fromEntries(names.map((name) => [`labs/${name}/lab.yaml`, "old"])));
		writeFiles(home, { "deleted.quorate": "old", "noted.quorate": "old" });
		const finished = practise(home, { digit: "b", name: "Bob", lesson: "raft" });
		await prepareLibrary(school.computer);
		new ProgressStore(library).remove({ learner: finished });
		for (const name of ["labs/deleted", "deleted.quorate"]) rmSync(join(library, name), { recursive: true });
		writeFiles(library, { "labs/edited-there/lab.yaml": "there", "labs/edited-twice/lab.yaml": "there" });
		await school.duringOutage(() =>
			writeFiles(home, {
				"labs/edited-here/lab.yaml": "here",
				"labs/edited-twice/lab.yaml": "here",
				"noted.quorate": "here",
			}),
		);

		await expectMerged();
		const labs = readdirSync(join(library, "labs")).map((lab) => `${lab} ${read(`labs/${lab}/lab.yaml`)}`);
		expect(labs.toSorted()).toEqual([
			"edited-here here",
			"edited-there there",
			"edited-twice there",
			"edited-twice-2 here",
		]);
		expect(
			readdirSync(library)
				.filter((name) => name.endsWith(".quorate"))
				.map(read),
		).toEqual(["here"]);
		expect(describeProgress(library)).toEqual([]);
	});

	test("a session whose writer was killed arrives with all its events", async () => {
		await school.start();
		const eventCountOf = (path: string): number => {
			const session = openSession(path);
			const { eventCount } = session.head();
			session.close();
			return eventCount;
		};
		const path = join(home, "run.quorate");
		let recorded = 0;
		await school.duringOutage(() => {
			recordPing(path);
			recorded = eventCountOf(path);
			leaveUnclosed(path);
		});
		await expectMerged();
		expect(eventCountOf(join(library, "run.quorate"))).toBe(recorded);
	});

	test("work is merged although the home folder was erased, and so does not know the drive", async () => {
		writeFiles(library, { "old.quorate": "old" });
		school.disconnect();
		// Like a drive letter without a drive, this cannot be created.
		writeFileSync(school.root.file("drive"), "");
		expect((await school.start()).folder).toBe(home);
		practise(home, { digit: "a", name: "Ada", lesson: "raft" });
		rmSync(school.root.file("drive"));
		school.connect();
		await expectMerged();
		expect(describeProgress(library)).toEqual(["Ada: raft"]);
	});

	test("nothing is taken from a Quorate that still works in the home folder", async () => {
		await school.start();
		school.disconnect();
		const first = await openLibrary(school.computer);
		writeFiles(home, { "run.quorate": "ours" });
		school.connect();
		const { folder, notice } = await school.start().finally(first.close);
		expect([folder, notice?.error?.advice]).toEqual([library, expect.stringContaining("Another Quorate")]);
		expect(existsSync(join(home, "run.quorate"))).toBe(true);
		await expectMerged();
		expect(read("run.quorate")).toBe("ours");
	});

	test("an item that cannot be merged stays, is named, and holds up no other", async () => {
		await school.start();
		await school.duringOutage(() => writeFiles(home, { "busy.quorate": "busy", "free.quorate": "free" }));
		const lock = acquireFileLock(join(home, "busy.quorate"));
		const { notice } = await school.start().finally(() => lock.release());
		expect(notice).toMatchObject({ tone: "warning", error: { advice: expect.stringContaining("busy.quorate") } });
		expect([read("free.quorate"), existsSync(join(library, "busy.quorate"))]).toEqual(["free", false]);
		await expectMerged();
		expect(read("busy.quorate")).toBe("busy");
	});

	test("a second library that was never a fallback is left alone", async () => {
		writeFiles(home, { "mine.quorate": "" });
		writeFiles(library, { "school.quorate": "" });
		expect((await school.start()).notice?.text).toContain("second library");
		expect(listFiles(home)).toContain("mine.quorate");
	});
});

describe("progress", () => {
	test("a learner who worked on both sides has the work of both", async () => {
		practise(home, { digit: "a", name: "Ada", lesson: "before" });
		await school.start();
		practise(library, { digit: "a", name: "Ada", lesson: "there" });
		await school.duringOutage(() => practise(home, { digit: "a", name: "Ada", lesson: "here" }));
		await expectMerged();
		expect(describeProgress(library)).toEqual(["Ada: before here there"]);
	});

	test("a name that was typed again joins its learner in a personal library, but not a namesake in a class's", async () => {
		await school.start();
		practise(library, { digit: "a", name: "Ada", lesson: "there" });
		practise(library, { digit: "1", name: null, lesson: "there" });
		await school.duringOutage(() => {
			practise(home, { digit: "b", name: "ada", lesson: "here" });
			practise(home, { digit: "2", name: null, lesson: "here" });
		});
		await expectMerged();
		expect(describeProgress(library)).toEqual([": here there", "ada: here there"]);

		practise(library, { digit: "c", name: "Max", lesson: "there" });
		await school.duringOutage(() => practise(home, { digit: "d", name: "Max", lesson: "here" }));
		await expectMerged();
		expect(describeProgress(library).filter((line) => line.startsWith("Max"))).toEqual(["Max: here", "Max: there"]);
	});

	test("a student number finds the learner, who gets the assignment, its answers and the record of the hand-in", async () => {
		const { assignment } = await makeTestAssignment({ seeds: 1 });
		const begin = (folder: string, digit: string, lesson: string) => {
			const learner = practise(folder, { digit, name: "Ada", lesson: "raft" });
			const store = new ProgressStore(folder);
			const request = { learner, assignment: assignment.id, student: { name: "Ada", number: "41" } };
			const work = store.selectWork(request).learner.works[0]?.work ?? "";
			store.append({ learner, work, lesson, writer: digit.repeat(16), actions: [{ kind: "next", to: 1 }] });
			return { learner, work };
		};
		await school.start();
		practise(library, { digit: "c", name: "Max", lesson: "raft" });
		const { learner, work } = begin(library, "a", "first");
		await school.duringOutage(() => {
			storeAssignment(home, assignment);
			new ProgressStore(home).recordHandIn({ ...begin(home, "b", "second"), digest: "saved" });
		});
		await expectMerged();
		const store = new ProgressStore(library);
		expect(store.list().flatMap(({ works }) => works)).toMatchObject([
			{ work, lessons: [{ lesson: "first" }, { lesson: "second" }] },
		]);
		expect(store.listHandIns({ learner }).handIns).toMatchObject([{ work, digest: "saved" }]);
		expect(readStoredAssignment(library, assignment.id)).toEqual(assignment);
	});

	test("code from another editor arrives, although Quorate had not read it yet", async () => {
		await school.start();
		const key = { learner: "a".repeat(32), work: null, lesson: "exercise" };
		await school.duringOutage(async () => {
			practise(home, { digit: "a", name: "Ada", lesson: "exercise" });
			const store = new ProgressStore(home);
			const logs = { read: async () => store.read(key).log, append: async () => {} };
			const request = { ...key, block: "task", file: "node.js", starter: "// start", create: true };
			const path = (await new CodeCopies(home, logs).sync(request)).path ?? "";
			writeFileSync(path, "// solved");
			writeFileSync(join(path, "../ideas.txt"), "ideas");
		});
		await expectMerged();
		expect(new ProgressStore(library).read(key).log.at(-1)).toMatchObject({ kind: "code", text: "// solved" });
		expect(read(`code/${key.learner}/exercise/task/ideas.txt`)).toBe("ideas");
		expect(listFiles(join(home, "code"))).toEqual([]);
	});
});

describe("owners", () => {
	const sessionsOf = async (owner: string | null): Promise<readonly string[]> =>
		(await new Library(library).list(owner)).map(({ session }) => session).toSorted();

	function save(folder: string, owner: string, name: string): void {
		writeFiles(folder, { [`${name}.quorate`]: "the same run" });
		new Library(folder).owners.write(name, newRecord(owner));
	}

	test("sessions, labs, drafts and the trash stay with their learner, also under another name or id", async () => {
		await school.start();
		const ada = practise(library, { digit: "a", name: "Ada", lesson: "raft" });
		save(library, ada, "run");
		const typedAgain = "c".repeat(32);
		let linkId = "";
		await school.duringOutage(() => {
			save(home, practise(home, { digit: "b", name: "Bob", lesson: "raft" }), "run");
			save(home, practise(home, { digit: "c", name: "Ada", lesson: "paxos" }), "notes");
			linkId = new Library(home).owners.read("notes")?.id ?? "";
			save(home, typedAgain, "deleted");
			new Library(home).trash("deleted", 1);
			writeFiles(home, {
				"shared.quorate": "",
				"labs/shop/lab.yaml": "",
				[`.drafts/${typedAgain}/draft-12345678.json`]: "{}",
			});
			new OwnerRecords(home, "labs").write("shop", newRecord(typedAgain));
		});
		await expectMerged();
		expect(await Promise.all([ada, "b".repeat(32), null].map(sessionsOf))).toEqual([
			["notes", "run", "shared"],
			["run 2", "shared"],
			["shared"],
		]);
		expect(new Library(library).owners.read("notes")).toEqual({ owner: ada, id: linkId });
		expect(new Library(library).trashOwners.read("deleted 1")?.owner).toBe(ada);
		expect(new OwnerRecords(library, "labs").read("shop")?.owner).toBe(ada);
		expect(listFiles(join(library, ".drafts"))).toEqual([`${ada}/draft-12345678.json`]);
		expect(listFiles(home)).toEqual([".progress.db", "copied-to.txt"]);
	});

	const findInHome = (text: string): readonly string[] =>
		listFiles(home).filter((path) => `${path} ${readFileSync(join(home, path), "latin1")}`.includes(text));

	test("the first copy keeps the owners, and leaves only shared work in the old library", async () => {
		const ada = practise(home, { digit: "a", name: "Ada", lesson: "raft" });
		save(home, ada, "old");
		save(home, ada, "deleted");
		new Library(home).trash("deleted", 1);
		const paths = [
			"labs/shop/lab.yaml",
			".layouts/old.json",
			`.drafts/${ada}/draft-12345678.json`,
			`code/${ada}/ideas.txt`,
			`.batches/${ada}/sweep.json`,
		];
		writeFiles(home, { ...Object.fromEntries(paths.map((path) => [path, "by Ada"])), "shared.quorate": "" });
		new OwnerRecords(home, "labs").write("shop", newRecord(ada));
		await school.start();
		expect([await sessionsOf(ada), await sessionsOf(null)]).toEqual([["old", "shared"], ["shared"]]);
		expect([describeProgress(library), paths.map(read)]).toEqual([["Ada: raft"], paths.map(() => "by Ada")]);
		expect(listFiles(home)).toEqual([".progress.db", "copied-to.txt", "shared.quorate"]);
		expect(["Ada", ada].flatMap(findInHome)).toEqual([]);
	});

	test("a copy from an earlier start loses its learners too, except those with work that the library lacks", async () => {
		const names = ["Ada", "Bob", "Max"];
		const [, , max = ""] = names.map((name, index) => practise(home, { digit: `${index}`, name, lesson: "before" }));
		save(home, max, "notes");
		await prepareLibrary(school.computer);
		practise(home, { digit: "1", name: "Bob", lesson: "here" });
		writeFiles(home, { "notes.quorate": "a later note" });
		for (const [index, name] of names.entries()) practise(library, { digit: `${index}`, name, lesson: "there" });
		await school.start();
		expect(describeProgress(home)).toEqual(["Bob: before here", "Max: before"]);
		expect(findInHome("a later note")).toEqual(["notes.quorate"]);
	});

	test.skipIf(process.platform === "win32")("a lab that both libraries reach through a link is kept", async () => {
		const ada = practise(home, { digit: "a", name: "Ada", lesson: "raft" });
		writeFiles(school.root.file("elsewhere"), { "shop/lab.yaml": "the only one" });
		symlinkSync(school.root.file("elsewhere"), join(home, "labs"));
		new OwnerRecords(home, "labs").write("shop", newRecord(ada));
		await school.start();
		expect(read("labs/shop/lab.yaml")).toBe("the only one");
	});

	test("a new session in an old copy brings back a learner who had finished", async () => {
		const ada = practise(home, { digit: "a", name: "Ada", lesson: "raft" });
		save(home, ada, "old");
		await prepareLibrary(school.computer);
		new Library(library).erase("old");
		new ProgressStore(library).remove({ learner: ada });
		await school.duringOutage(() => save(home, ada, "new"));
		await expectMerged();
		expect([describeProgress(library), await sessionsOf(ada)]).toEqual([["Ada: raft"], ["new"]]);
	});

	test("an outage record of format 1 tells earlier files from new ones, and has the learner's id in the library", async () => {
		const ada = practise(library, { digit: "a", name: "Ada", lesson: "there" });
		await school.start();
		writeFiles(home, { "earlier.quorate": "earlier" });
		utimesSync(join(home, "earlier.quorate"), 1_000_000_000, 1_000_000_000);
		save(home, practise(home, { digit: "b", name: "Ada L.", lesson: "here" }), "new");
		writeFiles(home, { ".outage.json": readFileSync(new URL("../fixtures/library/outage-1.json", import.meta.url)) });
		await expectMerged();
		expect([describeProgress(library), await sessionsOf(ada)]).toEqual([["Ada L.: here there"], ["new"]]);
	});
});

describe("a teacher's work", () => {
	let key: AssignmentKey;
	beforeAll(async () => {
		key = await makeTestAssignment({ seeds: 1 });
	});

	const markerIn = (folder: string): Marker => new Marker(join(folder, ".marking", key.assignment.id), key);
	const question = (): string => `${key.parts[0]?.cases[0]?.id}/why`;

	/** Opens a download from Canvas with one file, on that day. */
	async function download(folder: string, name: string, { day = 1, why = "Because." } = {}): Promise<void> {
		const student = { name, number: "" };
		const path = createHandIn({ folder: school.root.path, key, student, answers: { ...goodAnswers, why } });
		utimesSync(path, day * 86_400, day * 86_400);
		const file = `${name.toLowerCase()}_${name.charCodeAt(0)}_500_work.quorate`;
		await markerIn(folder).folder.add(path, { name: file, download: `${name}${day}` });
	}

	const pointsOf = async (name: string): Promise<number | null> =>
		(await markerIn(library).findAnswer(name, question())).mark.points;

	test("an assignment that was made and marked during the outage arrives whole", async () => {
		await school.start();
		await school.duringOutage(async () => {
			await download(home, "Ada");
			await markerIn(home).give("Ada", question(), { points: 1.5 });
		});
		await expectMerged();
		expect(listFiles(join(home, ".marking"))).toEqual([]);
		expect(await pointsOf("Ada")).toBe(1.5);
	});

	test("hand-ins and marks of both sides are combined, and the latest download counts", async () => {
		await school.start();
		await download(library, "Ada");
		await markerIn(library).give("Ada", question(), { points: 1 });
		await download(library, "Cy", { day: 3, why: "Wednesday" });
		await school.duringOutage(async () => {
			await download(home, "Bob", { day: 2 });
			await download(home, "Cy", { day: 2, why: "Tuesday" });
			await markerIn(home).give("Bob", question(), { points: 2 });
		});
		await expectMerged();
		expect([await pointsOf("Ada"), await pointsOf("Bob")]).toEqual([1, 2]);
		expect((await markerIn(library).findAnswer("Cy", question())).mark.answer).toBe("Wednesday");
	});

	test("different marks for one answer wait for the teacher's choice", async () => {
		await download(home, "Ada");
		await school.start();
		await markerIn(library).give("Ada", question(), { points: 1 });
		await school.duringOutage(() => markerIn(home).give("Ada", question(), { points: 2 }));
		const { notice } = await school.start();
		const [backup = ""] = listFiles(join(library, "not merged"));
		expect(notice).toMatchObject({ tone: "warning", error: { advice: expect.stringContaining(backup) } });
		expect(await pointsOf("Ada")).toBe(1);

		await markerIn(library).merge(read(`not merged/${backup}`), "theirs");
		await expectMerged();
		expect([await pointsOf("Ada"), listFiles(join(library, "not merged"))]).toEqual([2, []]);
	});

	test("a course gets the items of both sides, and of two different editions neither is lost", async () => {
		await school.start();
		const theirs = new CourseAuthor(library);
		theirs.addLesson("quiz", quizLesson);
		const { id } = theirs.publish();
		await school.duringOutage(() => {
			const ours = new CourseAuthor(home);
			ours.addLesson("quiz", quizLesson.replace("Quiz", "Second quiz"));
			writeFiles(home, { [`.courses/${id}.json`]: courseJson(ours.publish()) });
		});
		expect(await expectMerged()).toContain("two different editions");
		expect(new PlanFolder(library).plan(id).items.map((item) => item.id)).toEqual(["quiz", "quiz-2"]);
		expect(new PlanFolder(library).lastEdition(id)?.lessons[0]?.title).toBe("Quiz");
		expect(read("not merged/Networks.course.json")).toContain("Second quiz");
		expect(installedCourses(library).values).toMatchObject([{ id }]);
	});
});

// Also runs under Wine.
/** What the platform's copy holds, what it leaves out when it is full, and which copies it refuses to read. */
import { readFileSync } from "node:fs";
import { zstdCompressSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { LearnerView } from "../../../src/contract/progress-calls.ts";
import { shortHash } from "../../../src/main/teaching/progress/format-1.ts";
import { decodeCopyBody } from "../../../src/main/teaching/progress/platform/copy-body.ts";
import { isCourseCompleted } from "../../../src/renderer/features/platform/state/completion.ts";
import { stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { ActionLog, ActionOf } from "../../../src/teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { copyCharsMax, formatCopy, parseCopy } from "../../../src/teaching/platform/copy-text.ts";
import { toGivenNameFirst } from "../../../src/teaching/platform/scorm.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { answer } from "../progress/fixtures.ts";
import { Device } from "./device.ts";
import { FakePlatform } from "./fake-platform.ts";
import { incompressibleText } from "./samples.ts";

const assignment = "fedcba9876543210";
const sample = readFileSync(new URL("../../fixtures/progress/platform-1/copy.txt", import.meta.url), "utf8").trim();

const code = (text: string): ActionOf<"code"> => ({ kind: "code", block: "program", text, isKept: true });
/** Takes about 2,000 characters of the copy for each answer. */
const longAnswers = (count: number, seed: number): ActionLog =>
	Array.from({ length: count }, (_, index) => answer(incompressibleText(1_900, seed + index), `q${index}`));

test("a full copy gives up earlier code, then finished practice, and never an assignment or the current code", async () => {
	const platform = new FakePlatform();
	const device = await new Device(platform).open();
	const state = () => device.visit.sync.store.get();
	const elsewhere = (): Promise<Device> => new Device(platform).open();
	const versions = [1, 2, 3, 4, 5].map((seed) => code(incompressibleText(8_000, seed)));
	const { lesson } = readCachedLesson("commit");
	const steps = lesson.steps.map((_, to) => ({ kind: "next" as const, to }));
	const finished = stampActions({ lesson, isAssigned: false }, [...steps, { kind: "finish" }]);
	await device.work("exercise", [...versions, { kind: "finish" }]);
	await device.work("commit", [...longAnswers(8, 100), ...finished]);
	expect(state()).toMatchObject({ status: "sent", omitted: "nothing" });

	await device.work("repeated", [{ kind: "finish" }, { kind: "repeat" }, ...longAnswers(8, 200)]);
	expect(state()).toMatchObject({ status: "sent", omitted: "earlierCode" });
	expect(await (await elsewhere()).log("commit")).toEqual(await device.log("commit"));

	await device.visit.learners.beginAssignedWork(assignment, { name: "Test Student", number: "7" });
	await device.work("homework", [...longAnswers(14, 300), { kind: "finish" }], assignment);
	expect(state()).toMatchObject({ status: "sent", omitted: "finishedPractice" });
	const other = await elsewhere();
	expect(await other.log("homework", assignment)).toEqual(await device.log("homework", assignment));
	expect(await other.log("repeated")).toEqual(await device.log("repeated"));
	expect(foldLog(await other.log("exercise")).blocks.get("program")?.codeVersions.javascript).toEqual([
		versions[4]?.text,
	]);
	expect(await other.log("commit")).toEqual(finished);
	expect(resolveWork(lesson, finished)).toMatchObject({ isDone: true, missedSteps: [] });

	const lastCopy = platform.suspendData;
	await device.work("homework", longAnswers(8, 400), assignment);
	expect([state().status, platform.suspendData]).toEqual(["tooLarge", lastCopy]);
	// Reading the shortened copy takes nothing away from the browser.
	await (await device.open()).wait();
	expect([(await device.log("commit")).length, (await device.log("exercise")).length]).toEqual([
		8 + finished.length,
		6,
	]);
});

test("the sample of format 1 opens with its practice, code and assignment", async () => {
	const platform = new FakePlatform();
	platform.plant(sample);
	const device = await new Device(platform).open();
	expect(await device.log("quiz")).toEqual([answer("Zoë’s answer"), code("// mine"), { kind: "finish" }]);
	expect(await device.log("homework", assignment)).toEqual([answer("three")]);
});

test("a copy that is cut or has a changed character is damaged, or gives the same work", async () => {
	const read = (text: string) => {
		const copy = parseCopy(text);
		return typeof copy === "string" ? copy : decodeCopyBody(copy.body);
	};
	const original = read(sample);
	const position = fc.integer({ min: 1, max: sample.length - 1 });
	const property = fc.property(position, fc.string({ maxLength: 2 }), fc.boolean(), (index, inserted, isCut) => {
		const result = read(sample.slice(0, index) + inserted + (isCut ? "" : sample.slice(index + 1)));
		if (typeof result !== "string") expect(result).toEqual(original);
	});
	await fc.assert(property, { seed: 1, numRuns: 500 });
});

test.each([
	["a newer progress format", '{"format":"quorate-progress","version":99}', "newer"],
	["other JSON", '{"format":"quorate-progress","version":6}', "damaged"],
	["more than a progress file may have", " ".repeat(17_000_000), "damaged"],
])("a body with a correct checksum and %s is not read", (_, json, expected) => {
	const base64 = zstdCompressSync(json).toString("base64");
	expect(decodeCopyBody(`${shortHash(base64)}:${base64}`)).toBe(expected);
});

test("the longest copy that Quorate writes fits the platform, and a longer one is refused", () => {
	const longest = formatCopy({ counter: 10 ** 15 - 1, body: "a".repeat(63_968) });
	expect([longest.length <= copyCharsMax, typeof parseCopy(longest), parseCopy(`${longest}a`)]).toEqual([
		true,
		"object",
		"damaged",
	]);
});

test.each([
	["Student, Test", "Test Student"],
	["Test Student", "Test Student"],
	["{lang=es}García López,  José María", "José María García López"],
	["Student, Test, Jr.", "Student Test Jr."],
])("the platform's name %j is %j, which is one person", (given, expected) => {
	expect(toGivenNameFirst(given)).toBe(expected);
});

test("a course is completed when its lessons, and those of its active assigned work, are finished", () => {
	const done = (lesson: string, isDone = true) => ({ lesson, step: 0, isDone });
	const lab = { kind: "lab", id: "ping", title: "" } as const;
	const course = {
		items: [
			lab,
			{ kind: "lesson", id: "quiz", title: "" },
			{ kind: "lesson", id: "misbehaving", title: "" },
			{ kind: "assignment", id: assignment, title: "" },
		],
		assignments: [{ id: assignment, lessonCount: 2 }],
		lacks: ["nodeThreads"],
	} as const;
	const work = {
		assignment,
		work: "",
		student: { name: "", number: "" },
		isActive: true,
		lessons: [done("a"), done("b")],
	};
	const learner: LearnerView = { id: "", people: [], lesson: null, savedMs: 0, lessons: [done("quiz")], works: [work] };
	expect(isCourseCompleted(course, learner)).toBe(true);
	const unfinished = [
		{ lessons: [done("quiz", false)] },
		{ works: [] },
		{ works: [{ ...work, isActive: false }] },
		{ works: [{ ...work, lessons: [done("a")] }] },
	];
	for (const change of unfinished) expect(isCourseCompleted(course, { ...learner, ...change })).toBe(false);
	expect(isCourseCompleted({ ...course, items: [lab] }, learner)).toBe(false);
});

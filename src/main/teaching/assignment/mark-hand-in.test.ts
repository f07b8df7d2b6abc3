import { truncateSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createHandIn, goodAnswers, makeTestAssignment } from "../../../../test/support/teaching/assignment.ts";
import { edit, forge } from "../../../../test/support/teaching/forged-hand-in.ts";
import { TempFolder } from "../../../../test/support/temp-folder.ts";
import { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { computeTotal } from "../../../teaching/assignment/marked-hand-in.ts";
import { assignCases } from "../../../teaching/assignment/student.ts";
import { engineContext } from "../../run/engine-context.ts";
import { createPlanCache } from "../lesson-catalog/lesson-catalog.ts";
import { markHandIn } from "./mark-hand-in.ts";

const folder = new TempFolder();
const simulator = new LessonSimulator(engineContext, createPlanCache());
let answerKey: AssignmentKey;
beforeAll(async () => {
	answerKey = await makeTestAssignment();
});
afterAll(() => folder.remove());

const mark = (path: string) =>
	markHandIn({ path, file: "a", hash: "", platformId: null, name: "ada_17" }, answerKey, simulator);
const ada = { name: "Ada Lovelace", number: "" };
let fileCount = 0;
const writeHandIn = (options: Partial<Parameters<typeof createHandIn>[0]> = {}): string =>
	createHandIn({ folder: folder.path, key: answerKey, student: ada, fileName: `${++fileCount}.quorate`, ...options });

describe("a hand-in", () => {
	test("is marked against a replay of its run", () => {
		const { flags, questions, isMarked, student } = mark(
			writeHandIn({ answers: { ...goodAnswers, order: "1, 2, 3" } }),
		);
		expect(flags).toEqual([]);
		expect({ isMarked, student }).toEqual({ isMarked: true, student: ada });
		expect(questions.map(({ question, state }) => [question, state])).toEqual([
			["answers", "none"],
			["who", "right"],
			["order", expect.stringMatching(/right|partly|wrong/)],
			["why", "toMark"],
			["cut", "right"],
		]);
		expect(questions[3]).toMatchObject({
			answer: goodAnswers.why,
			expected: "Because the answer takes time.",
			points: null,
		});
	});

	test("gets points for a number only if it matches the student's own run", () => {
		const [first] = mark(writeHandIn({ answers: { answers: "0" } })).questions;
		expect(first?.state).toBe("wrong");
		const expectedCount = /^(\d+) messages$/.exec(first?.expected ?? "")?.[1] ?? "";
		expect(Number(expectedCount)).toBeGreaterThan(0);
		expect(mark(writeHandIn({ answers: { answers: expectedCount } })).questions[0]).toMatchObject({
			state: "right",
			points: 2,
		});
	});

	test("gets no points for a task whose goal was not reached", () => {
		expect(mark(writeHandIn({ answers: { cut: "crash client-1" } })).questions[4]).toMatchObject({
			question: "cut",
			state: "wrong",
			points: 0,
		});
	});
});

describe("a hand-in is flagged without aborting marking", () => {
	const flagKinds = (path: string): readonly string[] => mark(path).flags.map(({ kind }) => kind);
	const withoutUserCommands = (commands: Parameters<NonNullable<Parameters<typeof forge>[1]["commands"]>>[0]) =>
		commands.filter(({ origin }) => origin !== "user");

	test("when its events were edited, even with recomputed checksums", () => {
		const edited = writeHandIn();
		edit(edited, "UPDATE parts SET records = zeroblob(length(records)) WHERE block = 0");
		expect(flagKinds(edited)).toEqual(["events"]);
		const resealed = writeHandIn();
		forge(resealed, { records: (words) => words.set([words[4] === 0 ? 1 : 0], 4) });
		expect(mark(resealed).flags).toEqual([
			{ kind: "events", reason: expect.stringContaining("Events in the file were changed: from 0") },
		]);
	});

	test("when its answers do not match their checksum (the seal), and is still marked", () => {
		const path = writeHandIn({ answers: { who: "1" } });
		edit(path, `UPDATE fields SET value = replace(value, '"chosen":[0]', '"chosen":[1]') WHERE name = 'handIn'`);
		const { flags, questions } = mark(path);
		expect(flags.map(({ kind }) => kind)).toEqual(["seal"]);
		expect(questions[1]).toMatchObject({ question: "who", state: "right" });
	});

	test("when its commands do not reproduce its events", () => {
		const edited = writeHandIn();
		edit(edited, "DELETE FROM commands WHERE origin = 'user'");
		expect(flagKinds(edited)).toEqual(["commands"]);
		const resealed = writeHandIn();
		forge(resealed, { commands: withoutUserCommands });
		expect(mark(resealed).flags).toEqual([
			{
				kind: "commands",
				reason: expect.stringContaining("The first that does not fit: cut client-1 server-1 at 2 s"),
			},
		]);
	});

	test.each([0, 50, 5_000, 20_000])("when it is truncated to %d bytes", (bytes) => {
		const path = writeHandIn();
		truncateSync(path, bytes);
		expect(mark(path)).toMatchObject({ isMarked: false, student: { name: "ada_17" }, flags: [{ kind: "incomplete" }] });
	});

	test("when it is not a session file", () => {
		const path = folder.file("essay.quorate");
		writeFileSync(path, "I have no idea. ".repeat(100));
		expect(flagKinds(path)).toEqual(["incomplete"]);
	});

	test("when it contains another student's run", () => {
		const { assignment } = answerKey;
		const seedOf = (name: string) => assignCases(assignment, { name, number: "" })[0]?.seed;
		const otherName = ["Grace", "Alan", "Edsger", "Barbara"].find((name) => seedOf(name) !== seedOf(ada.name)) ?? "";
		const { flags, isMarked } = mark(writeHandIn({ casesOfStudent: { name: otherName, number: "" } }));
		expect(flags).toEqual([{ kind: "student", reason: expect.stringContaining(`its seed is ${seedOf(otherName)}`) }]);
		expect(isMarked).toBe(true);
	});

	test("when it belongs to another assignment", async () => {
		const otherAnswerKey = await makeTestAssignment({ title: "Two links", seeds: 1 });
		const marked = mark(writeHandIn({ key: otherAnswerKey }));
		expect(marked).toMatchObject({
			isMarked: false,
			flags: [{ kind: "assignment", reason: expect.stringContaining("Two links") }],
		});
	});

	test("when its session format is newer, and gets no total", () => {
		const path = writeHandIn();
		edit(path, "PRAGMA user_version = 7");
		expect(flagKinds(path)).toEqual(["version"]);
		expect(computeTotal(mark(path)).points).toBeNull();
	});
});

test("the students' assignment file contains no answers", () => {
	const studentFileJson = JSON.stringify(answerKey.assignment, (name, value: unknown) =>
		name === "labs" ? undefined : value,
	);
	const secrets = ["takes time", '"isRight":true', "cut client-1 server-1", "count messageDelivered"];
	expect(secrets.filter((secret) => !JSON.stringify(answerKey.parts).includes(secret))).toEqual([]);
	expect(secrets.filter((secret) => studentFileJson.includes(secret))).toEqual([]);
	const [part] = answerKey.assignment.parts;
	expect(part?.cases[0]?.seeds.length).toBe(8);
});

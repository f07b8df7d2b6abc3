// Also runs under Wine.
/** A student restores their work from a hand-in. */
import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { readHandInBackup } from "../../../src/main/teaching/assignment/hand-in-backup.ts";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { readHandInLog } from "../../../src/main/teaching/assignment/hand-in-logs.ts";
import { Recordings } from "../../../src/main/teaching/assignment/recordings.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import type { HandInBackup } from "../../../src/main/teaching/progress/restore-hand-in.ts";
import { required } from "../../../src/shared/errors.ts";
import { answerText, deriveAnswers, type LoggedLesson } from "../../../src/teaching/assignment/answers.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import type { ActionLog, LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { compactLog, foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { expressionsInLesson } from "../../../src/teaching/lesson/text/expressions.ts";
import { answer, Computer, draft } from "./fixtures.ts";

const assignment = "0123456789abcdef";
const student = { name: "Ada Lovelace", number: "7" };
const command = (line: string): LessonAction => ({ kind: "command", block: "task", line, offsetUs: 0 });
const code = (text: string): LessonAction => ({ kind: "code", block: "program", text });

let clockMs = 1_900_000_000_000;

/** A computer on which Ada works. All desks share one clock. */
class Desk extends Computer {
	begin(who = student): this {
		this.store.create({ learner: "ada", people: [who.name] });
		this.store.selectWork({ learner: "ada", assignment, student: who });
		return this;
	}

	get #key(): { readonly learner: string; readonly work: string } {
		const [learner, ...others] = this.store.list();
		expect(others).toEqual([]);
		return { learner: learner?.id ?? "", work: learner?.works[0]?.work ?? "" };
	}

	get actions(): ActionLog {
		return this.log(this.#key.learner, this.#key.work);
	}

	get input(): object {
		const { blocks } = foldLog(this.actions);
		const why = blocks.get("why");
		return {
			why: (why?.attempts.at(-1) ?? why?.draft)?.text,
			commands: blocks.get("task")?.moves.map((move) => move.kind === "command" && move.line) ?? [],
			code: blocks.get("program")?.codeVersions.javascript.at(-1),
		};
	}

	do(...actions: ActionLog): this {
		clockMs += 1_000;
		this.nowMs = clockMs;
		this.append(this.#key.learner, actions, this.#key);
		return this;
	}

	handIn(): HandInBackup {
		clockMs += 1_000;
		const lessons = [{ lesson: "commit", log: compactLog(this.actions) }];
		return { assignment, student, work: this.#key.work, savedMs: clockMs, lessons };
	}

	restore(...handIns: readonly HandInBackup[]): this {
		for (const handIn of handIns) this.transfer.restoreHandIn(handIn, null);
		return this;
	}
}

/** Ada hands in, changes everything, and hands in again. */
function twoHandIns(): { readonly home: Desk; readonly older: HandInBackup; readonly newer: HandInBackup } {
	const home = new Desk().begin().do(answer("first"), command("a"), code("1"), { kind: "next", to: 1 });
	const older = home.handIn();
	home.do({ kind: "reopen", block: "why" }, answer("second"), command("b"), code("2"));
	return { home, older, newer: home.handIn() };
}
const newerInput = { why: "second", commands: ["a", "b"], code: "2" };

test("a new computer gets the student, the work's id and all input, and a second restore changes nothing", () => {
	const { newer } = twoHandIns();
	const desk = new Desk().restore(newer);
	expect(desk.input).toEqual(newerInput);
	const learners = desk.store.list();
	expect(learners).toMatchObject([{ people: [student.name], works: [{ work: newer.work, student, isActive: true }] }]);
	const { actions } = desk;
	expect([desk.restore(newer).actions, desk.store.list()]).toEqual([actions, learners]);
});

test("the computer that saved a hand-in is not changed by it", () => {
	const { home, older, newer } = twoHandIns();
	const { actions } = home;
	expect(home.restore(newer).actions).toEqual(actions);
	expect(compactLog(home.restore(older).actions)).toEqual(compactLog(actions));
});

test("the newer of two hand-ins wins in either order, and no command is repeated", () => {
	const { older, newer } = twoHandIns();
	expect(new Desk().restore(older, newer).input).toEqual(newerInput);
	expect(new Desk().restore(newer, older).input).toEqual(newerInput);
});

test("later work in the library stays, even a draft, and the hand-in fills in the rest", () => {
	const { newer } = twoHandIns();
	const desk = new Desk().begin().do(draft("later"), command("c")).restore(newer);
	expect(desk.input).toEqual({ why: "later", commands: ["c"], code: "2" });
	expect(desk.do(code("3")).restore(newer).input).toMatchObject({ code: "3" });
});

test("a field that was left empty later does not keep the answer of a hand-in out", () => {
	const { newer } = twoHandIns();
	expect(new Desk().begin().do(draft("")).restore(newer).input).toEqual(newerInput);
});

test("a progress file and a hand-in of the same work merge in either order", () => {
	const { home, newer } = twoHandIns();
	const file = home.do(command("c")).transfer.exportFile("ada");
	const [first, second] = [new Desk().restore(newer), new Desk()];
	for (const desk of [first, second]) desk.import(file);
	for (const desk of [first, second.restore(newer)]) expect(desk.input).toEqual(home.input);
});

test("a student who has only entered their name gets the id of their work back", () => {
	const { newer } = twoHandIns();
	expect(new Desk().begin().restore(newer).store.list()).toMatchObject([{ id: "ada", works: [{ work: newer.work }] }]);
});

test("a namesake without a number keeps their own work", () => {
	const namesake = { ...student, number: "" };
	const desk = new Desk().begin(namesake).do(answer("mine"));
	const [before] = desk.store.list();
	desk.restore({ ...twoHandIns().newer, student: namesake });
	expect(desk.store.list()).toHaveLength(2);
	expect(desk.store.list()).toContainEqual(before);
});

describe("a released hand-in restores the answers that marking reads from it", () => {
	const fixtures = join(import.meta.dirname, "../../fixtures");
	const paths = readdirSync(fixtures, { recursive: true, encoding: "utf8" }).filter((path) =>
		/^(assignments.*|progress.*hand-in)\.quorate$/.test(path),
	);
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	const answersOf = (logged: LoggedLesson): readonly (readonly unknown[])[] =>
		simulator
			.run(deriveAnswers(logged), expressionsInLesson(logged.lesson))
			.map((given) => [given.question.id, answerText(given), given.verdict]);

	test.each(paths)("%s", (name) => {
		const path = join(fixtures, name);
		// The key of format 14 is also the sample of a backup with marks.
		const keyName =
			readdirSync(dirname(path)).find((file) => file.endsWith(".key.json")) ?? "../../marking/backup-9.key.json";
		const key = readKeyFile(join(dirname(path), keyName));
		const backup = required(readHandInBackup(path), "a hand-in");
		const { store, transfer } = new Computer();
		const learner = transfer.restoreHandIn(backup, null);
		const { session, handIn } = openHandIn(path);
		const source = {
			recordings: new Recordings(path, required(session, "a session")),
			handIn: required(handIn, "answers"),
		};
		expect(learner.works).toMatchObject([{ work: handIn?.work, student: handIn?.student }]);
		expect(backup.answers.length).toBeGreaterThan(0);
		for (const assigned of assignCases(key.assignment, backup.student)) {
			const { log } = store.read({ learner: learner.id, work: backup.work, lesson: assigned.lesson.id });
			// Format 1 read this as the number 200. Its student sees what they typed, and is asked for a valid value.
			const asTyped = ["far", "200 s", { problem: expect.any(String) }];
			const marked = answersOf(readHandInLog(source, assigned));
			expect(answersOf({ ...assigned, log })).toEqual(
				marked.map((given) => (name.endsWith("loose.quorate") && given[0] === "far" ? asTyped : given)),
			);
		}
		source.recordings.close();
	});
});

/** Corrects an assignment, and plays a student who works on several of its editions. */
import { join } from "node:path";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { type PlannedCorrection, planCorrection } from "../../../src/main/teaching/assignment/correct-assignment.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { saveHandIn } from "../../../src/main/teaching/assignment/save-hand-in.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { required } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { type CorrectionChoices, noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { handInEditionOf } from "../../../src/teaching/assignment/hand-in.ts";
import type { MarkedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { findQuestion } from "../../../src/teaching/assignment/questions.ts";
import { type AssignedCase, assignCases } from "../../../src/teaching/assignment/student.ts";
import { optionTexts, stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());

export function plan(key: AssignmentKey, lesson: string, choices: Partial<CorrectionChoices> = {}): PlannedCorrection {
	const text = { text: lesson, fileName: "renamed/lesson.md", id: "renamed", language: "en" };
	return planCorrection({ key, lessons: [text], choices: { ...noChoices, ...choices } });
}

export function mark(path: string, key: AssignmentKey): MarkedHandIn {
	return markHandIn({ path, file: "", hash: "", platformId: null, name: "" }, key, simulator);
}

/** Logs actions as the window does, for an assignment of one lesson. */
export class Pupil {
	readonly log: LessonAction[] = [];
	readonly #student: { readonly name: string; readonly number: string };
	#key: AssignmentKey;

	constructor(name: string, key: AssignmentKey) {
		this.#student = { name, number: "" };
		this.#key = key;
		this.open(key);
	}

	get #case(): AssignedCase {
		return required(assignCases(this.#key.assignment, this.#student)[0], "a case");
	}

	act(...actions: readonly LessonAction[]): void {
		this.log.push(...stampActions({ lesson: this.#case.lesson, isAssigned: true }, actions));
	}

	/** Opens the students' file of this key, and turns all its pages. */
	open(key: AssignmentKey): void {
		this.#key = key;
		this.act(...this.#case.lesson.steps.map((_, to) => ({ kind: "next" as const, to })));
	}

	/** @param input the texts of the options to choose, or a text to type */
	answer(block: string, input: string | readonly string[]): void {
		const options = optionTexts(required(findQuestion(this.#case.lesson, block), block));
		const chosen = typeof input === "string" ? [] : input.map((text) => options.indexOf(text));
		this.act(
			{ kind: "reopen", block },
			{ kind: "answer", block, chosen, text: typeof input === "string" ? input : "" },
		);
	}

	handIn(folder: string): string {
		const { id, title, quorate } = this.#key.assignment;
		const header = {
			assignment: id,
			title,
			quorate,
			student: this.#student,
			work: "0".repeat(16),
			...handInEditionOf(this.#key.assignment),
		};
		const path = join(folder, `${this.#student.name} ${this.log.length}.quorate`);
		const { lesson, seed } = this.#case;
		saveHandIn(path, { header, lessons: [{ lesson, seed, log: this.log }], attachments: [], nowMs: 0 }, simulator);
		return path;
	}
}

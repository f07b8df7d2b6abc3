/** Simulates a browser tab: the lesson page's controllers, connected to a real lab service. */

import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { createPlanCache, readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type HandInContent, loadHandIn } from "../../../src/renderer/features/assignments/state/hand-in-content.ts";
import { Learners } from "../../../src/renderer/features/learners/state/learner.ts";
import { LessonController } from "../../../src/renderer/features/lessons/state/lesson-controller.ts";
import { interpolateValues } from "../../../src/renderer/features/lessons/state/step-view.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { assert } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import type { MarkedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import type { AnswerInput } from "../../../src/teaching/lesson/progress/action-log.ts";
import { type BlockProgress, findOpenBlock, type LessonCase } from "../../../src/teaching/lesson/progress/progress.ts";
import { defaultLessonSeed } from "../../../src/teaching/lesson/progress/simulation.ts";
import type { TestLab } from "../../support/hosts/lab-window.ts";

const getPlan = createPlanCache();
const student = { name: "Student A", number: "" };

export class LessonTab {
	readonly errors: unknown[] = [];
	readonly rejections: string[] = [];
	readonly notices: string[] = [];
	readonly host: RunHost;
	readonly learners: Learners;
	readonly #lab: TestLab;
	#controller: LessonController | undefined;
	#assignment: string | null = null;

	constructor(lab: TestLab) {
		const client = lab.connectClient();
		const fail = (error: unknown): undefined => void this.errors.push(error);
		this.#lab = lab;
		this.host = {
			client,
			fail,
			show: () => {},
			notify: (_, text) => void this.notices.push(text),
			showRejection: (text) => void this.rejections.push(text),
			attempt: (reply) => reply.catch(fail),
		};
		this.learners = new Learners({ client, fail, remembered: { get: () => null, set: () => {} } });
	}

	get lesson(): LessonController {
		assert(this.#controller !== undefined, "a lesson is open");
		return this.#controller;
	}

	get openBlock(): BlockProgress | undefined {
		return findOpenBlock(this.lesson.state.step);
	}

	block(key: string): BlockProgress {
		const progress = this.lesson.state.progress.flatMap(({ blocks }) => blocks).find((block) => block.key === key);
		assert(progress !== undefined, `block ${key} has been reached`);
		return progress;
	}

	/** Replaces the placeholders in a text of the current step with values from the run, as the page does. */
	renderText(markdown: string, blockIndex: number): string {
		const { values, lesson } = this.lesson.state;
		return interpolateValues(markdown, values.byBlockIndex[blockIndex], lesson);
	}

	/**
	 * Opens a lesson in practice mode.
	 * @param step 1-based, as the page shows it
	 */
	async practise(source: string | Lesson, step?: number): Promise<void> {
		const lesson = typeof source === "string" ? readLesson(source).lesson : source;
		this.#assignment = null;
		await this.learners
			.logStore({ lesson: lesson.id, assignment: null })
			.append([{ kind: "next", to: (step ?? 0) - 1 }]);
		await this.#open({ lesson, seed: defaultLessonSeed, isAssigned: false });
	}

	/** Opens a lesson in practice mode, where the student left it. */
	openLesson(lesson: Lesson): Promise<void> {
		this.#assignment = null;
		return this.#open({ lesson, seed: defaultLessonSeed, isAssigned: false });
	}

	/** Opens the first lesson of an assignment. */
	async openAssignment({ assignment }: Pick<AssignmentKey, "assignment">): Promise<void> {
		if (this.learners.assignedWork(assignment.id) === null)
			await this.learners.beginAssignedWork(assignment.id, student);
		const [assigned] = assignCases(assignment, this.learners.assignedWork(assignment.id)?.student ?? student);
		assert(assigned !== undefined, "the assignment has a lesson");
		this.#assignment = assignment.id;
		await this.#open({ ...assigned, isAssigned: true });
	}

	reload(): Promise<void> {
		return this.#open(this.lesson.state);
	}

	/** Opens a second tab for the same learner and lesson. */
	async duplicate(): Promise<LessonTab> {
		const tab = new LessonTab(this.#lab);
		await tab.learners.load();
		tab.learners.choose(this.learners.current?.id ?? null);
		tab.#assignment = this.#assignment;
		await tab.#open(this.lesson.state);
		return tab;
	}

	async answer(input: Partial<AnswerInput>): Promise<void> {
		assert(this.openBlock !== undefined, "a question is open");
		void this.lesson.edit(this.openBlock, input);
		await this.lesson.performMainAction();
	}

	handInContent({ assignment }: AssignmentKey): Promise<HandInContent> {
		const work = this.learners.assignedWork(assignment.id);
		assert(work !== null, "the assignment has been started");
		return loadHandIn({ client: this.host.client, learners: this.learners }, assignment, work);
	}

	/** Creates the hand-in file and marks it with a new simulator, so that no cached run is reused. */
	async handIn(key: AssignmentKey): Promise<MarkedHandIn & { readonly path: string }> {
		const { file } = await this.host.client.call("assignments.handIn", (await this.handInContent(key)).request);
		const { path } = this.#lab.service.files.get(file.ticket);
		return {
			path,
			...markHandIn(
				{ path, file: file.name, hash: "", platformId: null, name: "" },
				key,
				new LessonSimulator(engineContext, getPlan),
			),
		};
	}

	close(): void {
		this.#controller?.close();
	}

	async #open({ lesson, seed, isAssigned }: LessonCase): Promise<void> {
		this.close();
		const controller = await LessonController.open(
			this.host,
			{ lesson, seed, isAssigned },
			this.learners.logStore({ lesson: lesson.id, assignment: this.#assignment }),
		);
		this.#controller = controller;
		controller.store.subscribe(() => controller.state.activity === "running" && controller.player.skip());
		await controller.settled;
	}
}

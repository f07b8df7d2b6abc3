/** Opens lessons and assignments, and switches between a lesson and its run in the full workspace. */

import { describeUnmetNeeds } from "../../contract/capabilities.ts";
import { lessonNeeds } from "../../contract/material-needs.ts";
import { type Assignment, editionOf, readAssignment } from "../../teaching/assignment/assignment.ts";
import { formatDeadline } from "../../teaching/assignment/deadline.ts";
import { compareAssignments, newerAssignment } from "../../teaching/assignment/lineage.ts";
import type { AssignedCase } from "../../teaching/assignment/student.ts";
import type { CourseItem } from "../../teaching/course/course.ts";
import type { Lesson } from "../../teaching/lesson/lesson.ts";
import type { ActionLog } from "../../teaching/lesson/progress/action-log.ts";
import { recentWorkMs, withApplicableOpening } from "../../teaching/lesson/progress/earlier-question.ts";
import { defaultLessonSeed } from "../../teaching/lesson/progress/simulation.ts";
import type { LessonPart } from "../../teaching/lesson/step-count.ts";
import { flushJournals } from "../features/lessons/state/action-journal.ts";
import { LessonController } from "../features/lessons/state/lesson-controller.ts";
import { findStepOfPart } from "../features/lessons/state/lesson-part.ts";
import { displayedRunPoint } from "../features/lessons/state/step-view.ts";
import { findClosedItem } from "../features/start/state/course-path.ts";
import type { AppHost } from "../shell/app-host.ts";
import { uploadParts } from "../state/upload.ts";
import { userLanguage } from "../state/user-language.ts";
import { strings } from "../strings.ts";

interface OpenOptions {
	/** Appended to the lesson's log first. */
	readonly actions?: ActionLog;
	/** Without it, the lesson opens where the student left it. */
	readonly part?: LessonPart;
}

export class Lessons {
	readonly #app: AppHost;

	constructor(app: AppHost) {
		this.#app = app;
	}

	/** Opens a lesson, first asking for the learner's name if there is no current learner. */
	choose(id: string, part: LessonPart = "required"): void {
		if (this.#app.learners.current === null) this.#app.openDialog({ kind: "learner", lesson: id, part });
		else void this.open(id, { part });
	}

	/** Opens a finished lesson at its first step, without the earlier answers. */
	repeat(id: string): Promise<void> {
		return this.open(id, { actions: [{ kind: "repeat" }] });
	}

	open(id: string, { actions = [], part }: OpenOptions = {}): Promise<void> {
		if (this.#refuseIfClosed({ kind: "lesson", id })) return Promise.resolve();
		return this.#open("start", async () => {
			const { lesson } = await this.#app.client.call("lessons.read", { lesson: id, language: userLanguage() });
			const { learners } = this.#app;
			const logStore = learners.logStore({ lesson: id, assignment: null });
			await flushJournals();
			const isFinished = (lessonId: string): boolean =>
				learners.progressOf(lessonId)?.isFailing ?? learners.progressOf(lessonId)?.isDone === true;
			const { lesson: lastLesson = null, savedMs = 0 } = learners.current ?? {};
			const recent =
				lastLesson === null || Date.now() - savedMs > recentWorkMs
					? null
					: { lesson: lastLesson, log: await learners.logStore({ lesson: lastLesson, assignment: null }).append([]) };
			const opened = withApplicableOpening(lesson, await logStore.append(actions), { isFinished, recent });
			const lessonCase = { lesson: opened, seed: defaultLessonSeed, isAssigned: false };
			const controller = await LessonController.open(this.#app, lessonCase, logStore);
			const step = part === undefined ? undefined : findStepOfPart(controller.state, part);
			if (step !== undefined) await controller.openStep(step);
			return controller;
		});
	}

	#refuseIfClosed(item: Pick<CourseItem, "kind" | "id">): boolean {
		const closed = findClosedItem(this.#app, item);
		if (closed === undefined) return false;
		this.#app.notify("note", strings.course.notOpen(closed.title, formatDeadline(closed.opens)));
		return true;
	}

	async #open(page: "start" | "assignment", load: () => Promise<LessonController>): Promise<void> {
		if (this.#app.state.isOpening) return;
		this.#app.goHome(page);
		this.#app.store.set({ isOpening: true });
		const lesson = await this.#app.attempt(load());
		this.#app.store.set({ isOpening: false, lesson: lesson ?? null });
		if (lesson !== undefined && page === "start")
			this.#warnOfNeeds(strings.host.subjects.lesson, [lesson.state.lesson]);
	}

	#warnOfNeeds(subject: string, lessons: readonly Lesson[]): void {
		const { lacks } = this.#app.state;
		if (lacks.length === 0) return;
		const unmet = describeUnmetNeeds(subject, { needs: lessons.flatMap((lesson) => lessonNeeds(lesson)), lacks });
		if (unmet !== null) this.#app.notify("warning", unmet, { advice: strings.host.continueInstalled });
	}

	/** Also stores it for the start page. If that fails, the student is notified and can still work. */
	async openAssignment(assignment: Assignment): Promise<void> {
		const { client } = this.#app;
		const stored = await this.#app.attempt(client.call("progress.readAssignment", { assignment: assignment.id }));
		const known = stored?.json == null ? assignment : readAssignment(stored.json, assignment.id);
		const relation = compareAssignments(assignment, { to: known });
		const file = new File([JSON.stringify(assignment)], "assignment.json");
		await this.#app.attempt(uploadParts(client, file, (upload) => client.call("progress.storeAssignment", { upload })));
		const newer = newerAssignment(assignment, known);
		this.#showAssignment(newer);
		if (relation === "same" && newer.deadline !== assignment.deadline)
			this.#app.notify("note", strings.assignment.olderDeadline);
		const editions = [editionOf(assignment), editionOf(known)] as const;
		if (relation === "older") this.#app.notify("note", strings.assignment.olderEdition(...editions));
		if (relation === "diverged") this.#app.notify("warning", strings.assignment.divergedEdition(...editions));
	}

	/** @returns false if it is not open yet, or if the library lacks it; the start page then asks for its file */
	async reopenAssignment(id: string): Promise<boolean> {
		if (this.#refuseIfClosed({ kind: "assignment", id })) {
			this.#app.goHome();
			return false;
		}
		const reply = await this.#app.attempt(this.#app.client.call("progress.readAssignment", { assignment: id }));
		if (reply?.json == null) {
			this.#app.goHome();
			this.#app.notify("note", strings.app.reopenAssignment);
			return false;
		}
		this.#showAssignment(readAssignment(reply.json, id));
		return true;
	}

	#showAssignment(assignment: Assignment): void {
		// In this order, the history gets no entry for the assignment that was open before.
		this.#app.store.set({ assignment });
		this.#app.goHome("assignment");
		const lessons = assignment.parts.flatMap(({ cases }) => cases.map(({ lesson }) => lesson));
		this.#warnOfNeeds(strings.host.subjects.assignment, lessons);
	}

	/** Opens the student's variant of an assigned lesson. Progress is logged under the assignment. */
	async openAssigned({ lesson, seed }: AssignedCase): Promise<void> {
		const { assignment } = this.#app.state;
		if (assignment === null) return;
		const log = this.#app.learners.logStore({ lesson: lesson.id, assignment: assignment.id });
		await this.#open("assignment", () => LessonController.open(this.#app, { lesson, seed, isAssigned: true }, log));
	}

	/** Returns to the page from which the lesson was opened. */
	leave(): void {
		this.#app.goHome(this.#app.state.lesson?.state.isAssigned === true ? "assignment" : "start");
	}

	/** Opens a copy of the lesson's run in the full workspace, at the same simulation time. */
	async explore(): Promise<void> {
		const { lesson, isOpening } = this.#app.state;
		if (lesson === null || isOpening) return;
		const presentUs = displayedRunPoint(lesson.state, lesson.state.step)?.atUs ?? 0;
		const cursorUs = lesson.state.run?.controller.state.cursorUs ?? null;
		this.#app.store.set({ isOpening: true });
		const run = await this.#app.attempt(lesson.explore());
		if (run != null && this.#app.state.lesson === lesson) await this.#app.openRun(run);
		this.#app.store.set({ isOpening: false });
		// A rewound step has its cursor 1 µs before the step's time. The copy starts at that time, so it needs no seek.
		if (run != null && cursorUs !== null && cursorUs < presentUs - 1) this.#app.state.current?.seek(cursorUs);
		const learner = this.#app.learners.current;
		if (run == null || learner === null) return;
		const noteCount = (await this.#app.attempt(lesson.countOtherNotes(learner.id, run))) ?? 0;
		if (noteCount > 0) this.#app.notify("note", strings.lesson.earlierNotes(noteCount));
	}

	returnToLesson(): void {
		const { lesson } = this.#app.state;
		if (lesson === null || !this.#app.state.isExploring) return;
		this.#app.leaveRun();
	}
}

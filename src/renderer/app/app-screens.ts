/** Translates between the window's state and routes. */

import { assignCases } from "../../teaching/assignment/student.ts";
import type { Editors } from "../features/lab-editor/state/editors.ts";
import type { LessonEditors } from "../features/lesson-editor/state/lesson-editors.ts";
import type { Marking } from "../features/marking/state/marking.ts";
import type { AppHost } from "../shell/app-host.ts";
import type { Screens } from "../shell/navigation.ts";
import type { Route } from "../shell/route.ts";
import type { Lessons } from "./lessons.ts";

interface ScreensHost extends AppHost {
	readonly lessons: Lessons;
	readonly marking: Marking;
	readonly editors: Editors;
	readonly lessonEditors: LessonEditors;
	openSession(session: string, branch: number): Promise<void>;
}

/** Each resolves when that part is loaded. The lists include the learners. */
export interface Loading {
	readonly learners: Promise<unknown>;
	readonly lists: Promise<unknown>;
}

export class AppScreens implements Screens {
	readonly #app: ScreensHost;
	readonly #loaded: Loading;

	constructor(app: ScreensHost, loaded: Loading) {
		this.#app = app;
		this.#loaded = loaded;
	}

	subscribe(listener: () => void): void {
		this.#app.store.subscribe(listener);
		this.#app.marking.store.subscribe(listener);
		this.#app.editors.store.subscribe(listener);
		this.#app.lessonEditors.store.subscribe(listener);
	}

	route(): Route | null {
		const { isOpening, page, assignment, course, lesson, current } = this.#app.state;
		if (isOpening) return null;
		const markedAssignment = page === "marking" ? this.#app.marking.store.get().opened?.assignment : undefined;
		const editor = page === "editor" ? this.#app.editors.store.get().route : null;
		const { owner } = this.#app.learners;
		const showsOwnWork = current !== null || page === "editor" || page === "lessonEditor";
		return {
			page,
			...(showsOwnWork && owner !== null && { owner }),
			...((page === "course" || page === "term") && course !== null && { course }),
			...(editor === null ? {} : { editor }),
			...(page === "lessonEditor" && { lessonEditor: this.#app.lessonEditors.store.get().route }),
			assignment: (page === "assignment" ? assignment?.id : markedAssignment) ?? null,
			lesson: lesson?.id ?? null,
			run: current === null ? null : { session: current.state.run.session, branch: current.state.run.branch },
		};
	}

	async show(route: Route): Promise<void> {
		const app = this.#app;
		if (route.owner !== undefined) {
			await this.#loaded.learners;
			// Back must not lead the next learner to this one's work.
			if (route.owner !== app.learners.owner) return app.goHome();
		}
		const currentRoute = this.route();
		const isLessonOpen =
			route.lesson !== null && route.lesson === currentRoute?.lesson && route.assignment === currentRoute.assignment;
		if (isLessonOpen) app.lessons.returnToLesson();
		else {
			if (!(await this.#showPage(route))) return;
			if (route.lesson === null && route.run === null) return;
			await this.#loaded.lists;
			// The user or the host may have opened something else meanwhile.
			const latestRoute = this.route();
			if (latestRoute?.page !== route.page || latestRoute.lesson !== null || latestRoute.run !== null) return;
			if (route.lesson !== null) await this.#showLesson(route.lesson);
		}
		if (route.run === null) return;
		await app.openSession(route.run.session, route.run.branch);
	}

	/** @returns false when another page is shown instead */
	async #showPage({ page, assignment, course, editor, lessonEditor }: Route): Promise<boolean> {
		const app = this.#app;
		if (page === "editor") {
			if (editor !== undefined && (await app.editors.restore(editor))) return true;
			app.goHome("build");
			return false;
		}
		if (page === "lessonEditor") {
			if (lessonEditor !== undefined && (await app.lessonEditors.restore(lessonEditor))) return true;
			app.goHome(app.state.areAnswersOff ? "start" : "write");
			return false;
		}
		if (page === "assignment") {
			await this.#loaded.lists; // otherwise the page would ask a known student for their name
			if (assignment !== null) return app.lessons.reopenAssignment(assignment);
			app.goHome();
			return false;
		}
		if (app.state.areAnswersOff && ["teacher", "course", "marking", "term", "write"].includes(page)) {
			app.goHome();
			return false;
		}
		if (page === "marking") return this.#resumeMarking(assignment);
		if (course !== undefined) app.store.set({ course });
		app.goHome((page === "course" || page === "term") && course === undefined ? "teacher" : page);
		return true;
	}

	/** @returns false if the library no longer has the assignment */
	async #resumeMarking(assignment: string | null): Promise<boolean> {
		const app = this.#app;
		const isOpen = app.marking.store.get().opened?.assignment === assignment;
		const { items } = isOpen ? { items: [] } : await app.client.call("teaching.list", {});
		if (assignment === null || !(isOpen || items.some(({ id }) => id === assignment))) {
			app.goHome("teacher");
			return false;
		}
		if (!isOpen) await app.attempt(app.marking.open(assignment));
		app.goHome("marking");
		return true;
	}

	/** A lesson stays closed if its student has finished on this computer. */
	async #showLesson(id: string): Promise<void> {
		const { state, learners, lessons } = this.#app;
		if (learners.current === null) return;
		if (state.page !== "assignment" || state.assignment === null) return lessons.open(id);
		const work = learners.assignedWork(state.assignment.id);
		const assigned =
			work === null ? undefined : assignCases(state.assignment, work.student).find(({ lesson }) => lesson.id === id);
		if (assigned !== undefined) return lessons.openAssigned(assigned);
	}
}

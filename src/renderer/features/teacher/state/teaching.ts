/** The teacher's list of courses and assignments, and the actions on its items. No rendering. */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";
import type { ClassEffect } from "../../../../contract/term-calls.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import type { ItemAction } from "../../../shell/app-state.ts";
import type { Messages } from "../../../shell/messages.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { Store } from "../../../state/store.ts";
import { uploadParts } from "../../../state/upload.ts";
import { strings } from "../../../strings.ts";
import type { PointsQuestion } from "../../course/state/course-planner.ts";
import type { LessonEditors } from "../../lesson-editor/state/lesson-editors.ts";
import type { Marking } from "../../marking/state/marking.ts";
import { Corrections, hasChanges } from "./corrections.ts";
import { Merges } from "./merges.ts";
import { SeedTests } from "./seed-tests.ts";

export interface TeachingHost extends AppHost {
	readonly messages: Messages;
	readonly marking: Marking;
	readonly lessonEditors: LessonEditors;
	readonly lessons: { reopenAssignment(id: string): Promise<boolean> };
	save(ticket: string): Promise<CallReply<"files.save">["kind"] | undefined>;
}

interface TeachingState extends CallReply<"teaching.list"> {
	readonly isLoaded: boolean;
	/** The items with changes that students do not have. */
	readonly changedIds: readonly string[];
	readonly pointsQuestion: PointsQuestion | null;
	/** The backups and course files that are being opened. */
	readonly opening: readonly File[];
}

export class Teaching {
	readonly store = new Store<TeachingState>({
		items: [],
		invalid: [],
		isLoaded: false,
		changedIds: [],
		pointsQuestion: null,
		opening: [],
	});
	readonly seedTests: SeedTests;
	readonly corrections: Corrections;
	readonly merges: Merges;
	readonly #host: TeachingHost;
	readonly #lists: LatestRequest;
	readonly #changeLists: LatestRequest;
	#markingOrigin: { readonly course: string; readonly assignment: string } | null = null;

	constructor(host: TeachingHost) {
		const { client } = host;
		const fail = (error: unknown): void => host.fail(error);
		this.#host = host;
		this.seedTests = new SeedTests(host);
		this.corrections = new Corrections({ client, seedTests: this.seedTests, fail });
		this.merges = new Merges({
			host,
			reload: (assignment, options) => this.#reload(assignment, options),
			whileOpening: (file, work) => this.#whileOpening(file, work),
		});
		this.#lists = new LatestRequest({
			run: async () => this.store.set({ ...(await client.call("teaching.list", {})), isLoaded: true }),
			fail,
		});
		this.#changeLists = new LatestRequest({
			run: async (_, signal) => {
				const { ids } = await client.call("teaching.listChanged", {});
				if (!signal.aborted) this.store.set({ changedIds: ids });
			},
			fail,
		});
	}

	/** Resolves before `changedIds` is up to date. Never rejects. */
	refresh(): Promise<void> {
		this.#lists.request();
		this.#changeLists.request();
		return this.#lists.whenIdle();
	}

	/** Call before `refresh`, whose search for changes can take seconds. One that is in flight is out of date. */
	markPublished({ id, assignments }: Pick<TeachingItem, "id" | "assignments">): void {
		const published = [id, ...assignments.map((assignment) => assignment.id)];
		this.#changeLists.abort();
		this.store.set({ changedIds: this.store.get().changedIds.filter((other) => !published.includes(other)) });
	}

	async #find(id: string): Promise<TeachingItem | undefined> {
		await this.refresh();
		return this.store.get().items.find((item) => item.id === id);
	}

	/** Null closes the question. */
	askAboutPoints(pointsQuestion: PointsQuestion | null): void {
		this.store.set({ pointsQuestion });
	}

	editCourse(course = randomHex(8)): void {
		this.#host.store.set({ course });
		this.#host.goHome("course");
	}

	/** Opens a lesson of an assignment in the lesson editor, and puts it into the library first if necessary. */
	async editLesson(assignment: string, part: number): Promise<void> {
		const lesson = await this.corrections.ownWorkingCopy(assignment, part);
		await this.#host.lessonEditors.open({ kind: "library", id: lesson }, { returnsToTeacher: true });
	}

	async openPublishDialog(id: string): Promise<void> {
		const item = await this.#find(id);
		if (item !== undefined) this.#host.openDialog({ kind: "publish", item });
	}

	/** Performs the action, unless the teacher must first look at changes. */
	async request(action: ItemAction, id: string, { fromCourse }: { readonly fromCourse?: string } = {}): Promise<void> {
		const item = await this.#find(id);
		if (item === undefined) return;
		if (action === "mark" && this.#host.state.lacks.includes("marking")) {
			const options = item.kind === "course" ? {} : { action: this.backupAction(id) };
			return this.#host.notify("warning", strings.host.markElsewhere, options);
		}
		if (action === "mark" && item.kind === "course") return this.#openTerm(id);
		this.#markingOrigin = fromCourse === undefined ? null : { course: fromCourse, assignment: id };
		await Promise.all(item.assignments.map((assignment) => this.corrections.review(assignment.id)));
		if (item.assignments.some((assignment) => hasChanges(this.corrections.of(assignment.id))))
			this.#host.openDialog({ kind: "takeChanges", item, action });
		else await this.perform(action, item);
	}

	/** @throws QuorateError */
	async perform(action: ItemAction, { kind, id }: TeachingItem): Promise<void> {
		if (action === "mark") return this.#mark(id);
		await this.#host.client.call("teaching.try", { id });
		if (kind === "course") this.#host.goHome();
		else if (!(await this.#host.lessons.reopenAssignment(id))) return;
		const back = { label: strings.teaching.backToList, perform: () => this.#host.goHome("teacher") };
		this.#host.notify("note", strings.teaching.trying, { action: back });
	}

	#openTerm(course: string): void {
		this.#host.store.set({ course });
		this.#host.goHome("term");
	}

	/** Leads from an assignment's marking back to the course's table, if it was opened there, or else to the list. */
	wayBackFrom(assignment: string | undefined): { readonly label: string; go(): void } {
		const origin = this.#markingOrigin;
		if (origin === null || origin.assignment !== assignment)
			return { label: strings.teacher.title, go: () => this.#host.goHome("teacher") };
		return { label: strings.term.title, go: () => this.#openTerm(origin.course) };
	}

	async #mark(assignment: string): Promise<void> {
		await this.#host.marking.open(assignment);
		this.#host.goHome("marking");
	}

	backupAction(assignment: string): { readonly label: string; perform(): void } {
		return { label: strings.teaching.saveBackup, perform: () => void this.#host.attempt(this.saveBackup(assignment)) };
	}

	async saveBackup(assignment: string): Promise<void> {
		const { client } = this.#host;
		const { file } = await client.call("marking.download", { assignment, kind: "key" });
		const outcome = await this.#host.save(file.ticket);
		if (outcome !== undefined && outcome !== "cancelled") this.#host.notify("note", strings.merging.saved);
		// A download may be cancelled unnoticed, so the reminder stays until the key is opened from its file.
		if (outcome !== "saved") return;
		await client.call("teaching.recordBackup", { id: assignment });
		await this.refresh();
	}

	/** Outside the teacher's list, this opens the marking if it may leave the screen. */
	async #reload(assignment: string, { mayLeave }: { readonly mayLeave: boolean }): Promise<void> {
		const { state, marking } = this.#host;
		this.corrections.reset(assignment);
		if (mayLeave && state.page !== "teacher") return this.#mark(assignment);
		await (marking.store.get().opened?.assignment === assignment && state.page === "marking"
			? marking.open(assignment)
			: this.refresh());
	}

	async #whileOpening<Result>(file: File, work: () => Promise<Result>): Promise<Result> {
		this.store.set({ opening: [...this.store.get().opening, file] });
		try {
			return await work();
		} finally {
			this.store.set({ opening: this.store.get().opening.filter((other) => other !== file) });
		}
	}

	/** Continues a course from its file. @throws QuorateError */
	async openCourse(file: File, confirmed: readonly ClassEffect[] = []): Promise<void> {
		const { client } = this.#host;
		const { relation, effects } = await this.#whileOpening(file, () =>
			uploadParts(client, file, (upload) => client.call("coursePlans.reopen", { upload, confirmed })),
		);
		if (effects !== undefined) return this.askAboutPoints({ effects, confirm: () => this.openCourse(file, effects) });
		const isUsual = relation !== "older" && relation !== "diverged";
		this.#host.notify(isUsual ? "note" : "warning", strings.teaching.courseOpened[isUsual ? "usual" : relation]);
		await this.refresh();
	}

	/** @returns whether it was copied; a failure has been reported */
	async copyCourse(request: CallRequest<"teaching.copyCourse">): Promise<boolean> {
		const copy = await this.seedTests.run(request.title, () => this.#host.client.call("teaching.copyCourse", request));
		await this.refresh();
		return copy !== undefined;
	}

	async delete(id: string): Promise<void> {
		await this.#host.client.call("teaching.delete", { id });
		this.corrections.reset(id);
		await this.refresh();
	}
}

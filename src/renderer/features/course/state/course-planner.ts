/** The state of the teacher's course screen. Every edit is stored at once. No rendering. */
import type { CallReply } from "../../../../contract/calls.ts";
import type { ClassEffect } from "../../../../contract/term-calls.ts";
import { applyPlanEdit, type CoursePlan, emptyPlan, type PlanEdit } from "../../../../teaching/course/course-plan.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { uploadParts } from "../../../state/upload.ts";

/** A change of a course's assignments that waits for the teacher, because it changes students' points. */
export interface PointsQuestion {
	readonly effects: readonly ClassEffect[];
	confirm(): Promise<void>;
}

interface PlannerHost extends Pick<AppHost, "client" | "attempt"> {
	readonly teaching: { askAboutPoints(question: PointsQuestion): void };
}

interface PlannerState extends Omit<CallReply<"coursePlans.list">, "plans"> {
	/** Null until it is loaded. */
	readonly plan: CoursePlan | null;
	/** Null until the selected material has been checked. */
	readonly check: CallReply<"coursePlans.check"> | null;
}

export class CoursePlanner {
	readonly store = new Store<PlannerState>({ assignments: [], invalid: [], plan: null, check: null });
	readonly #host: PlannerHost;
	readonly #course: string;
	/** Counts edits and loads, so that a late reply cannot undo a later change. */
	#revision = 0;
	readonly #checks = new LatestRequest({
		run: async (_, signal) => {
			const check = await this.#host.client.call("coursePlans.check", { course: this.#course });
			if (!signal.aborted) this.store.set({ check });
		},
	});

	/** @param course a new course is stored with its first edit */
	constructor(host: PlannerHost, course: string) {
		this.#host = host;
		this.#course = course;
	}

	/** Reads the library again. */
	async load(): Promise<void> {
		const revision = ++this.#revision;
		const listed = await this.#host.attempt(this.#host.client.call("coursePlans.list", {}));
		if (listed === undefined) return;
		const { plans, ...material } = listed;
		this.store.set(material);
		const plan = plans.find(({ id }) => id === this.#course) ?? emptyPlan(this.#course);
		if (revision === this.#revision) this.store.set({ plan });
		this.#check();
	}

	/**
	 * An edit that changes students' points is stored only once the teacher has confirmed them.
	 * @throws QuorateError if the edit could not be stored; the stored plan is then shown again
	 */
	async edit(edit: PlanEdit, confirmed: readonly ClassEffect[] = []): Promise<void> {
		const { plan } = this.store.get();
		if (plan === null) return;
		const revision = ++this.#revision;
		const changesMaterial = edit.kind === "add" || edit.kind === "remove";
		this.store.set({ plan: applyPlanEdit(plan, edit), ...(changesMaterial && { check: null }) });
		if (changesMaterial) this.#checks.abort();
		try {
			const request = { course: plan.id, edit, confirmed };
			const { effects, ...stored } = await this.#host.client.call("coursePlans.edit", request);
			if (effects !== undefined)
				this.#host.teaching.askAboutPoints({ effects, confirm: () => this.edit(edit, effects) });
			if (revision === this.#revision) this.store.set({ plan: stored });
		} catch (error) {
			await this.load();
			throw error;
		}
		if (changesMaterial) this.#check();
	}

	async addAssignments(files: readonly File[]): Promise<void> {
		const { client } = this.#host;
		for (const file of files) {
			const { item } = await uploadParts(client, file, (upload) =>
				client.call("coursePlans.offerAssignment", { upload }),
			);
			await this.edit({ kind: "add", item });
			await this.load();
		}
	}

	#check(): void {
		this.#checks.abort();
		this.#checks.request();
	}
}

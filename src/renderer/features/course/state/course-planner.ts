/** The state of the teacher's course screen. Every edit is stored at once. No rendering. */
import type { CallReply, CallRequest } from "../../../../application/contract/calls.ts";
import {
	applyPlanEdit,
	type CoursePlan,
	emptyPlan,
	type PlanEdit,
} from "../../../../application/course/course-plan.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { Store } from "../../../state/store.ts";
import { uploadParts } from "../../../state/upload.ts";
import { strings } from "../../../strings.ts";

type PlannerHost = Pick<AppHost, "client" | "attempt" | "notify"> & {
	save(ticket: string): Promise<CallReply<"files.save">["kind"] | undefined>;
};

interface PlannerState extends CallReply<"coursePlans.list"> {
	/** Null until the plans are loaded. */
	readonly plan: CoursePlan | null;
	/** Null until the selected material has been checked. */
	readonly check: CallReply<"coursePlans.check"> | null;
	/** The ids of the rewordings that the teacher has ticked. */
	readonly confirmed: readonly string[];
	readonly isSaving: boolean;
	/** A new edition that was passed to the browser, which does not tell whether it was saved. */
	readonly downloaded: MadeEdition | null;
	/** A SCORM package was saved or passed to the browser, and the teacher has not closed its settings yet. */
	readonly showsSetup: boolean;
}

/** Includes its ticks, which return if it is taken back. */
type MadeEdition = CallRequest<"coursePlans.takeBack"> & Pick<PlannerState, "confirmed">;

const newPlanId = (): string => randomHex(8);

export class CoursePlanner {
	readonly store = new Store<PlannerState>({
		plans: [],
		assignments: [],
		invalid: [],
		plan: null,
		check: null,
		confirmed: [],
		isSaving: false,
		downloaded: null,
		showsSetup: false,
	});
	readonly #host: PlannerHost;
	/** Counts edits and loads, so that a late reply cannot undo a later change. */
	#revision = 0;
	readonly #checks = new LatestRequest<string>({
		run: async (course, signal) => {
			const check = await this.#host.client.call("coursePlans.check", { course });
			if (!signal.aborted) this.store.set({ check });
		},
	});

	constructor(host: PlannerHost) {
		this.#host = host;
	}

	/** Reads the library again. At first, it shows the plan that was edited last. */
	async load(): Promise<void> {
		const revision = ++this.#revision;
		const listed = await this.#host.attempt(this.#host.client.call("coursePlans.list", {}));
		if (listed === undefined) return;
		this.store.set(listed);
		const shownId = this.store.get().plan?.id ?? listed.plans[0]?.id ?? newPlanId();
		const plan = listed.plans.find((stored) => stored.id === shownId) ?? emptyPlan(shownId);
		if (revision === this.#revision) this.store.set({ plan });
		this.#check();
	}

	/** Shows the plan at once, so that the next edit cannot reach the former one. */
	show(id = newPlanId()): Promise<void> {
		const plan = this.store.get().plans.find((stored) => stored.id === id) ?? emptyPlan(id);
		this.store.set({ plan, check: null, confirmed: [], downloaded: null });
		return this.load();
	}

	/** @throws QuorateError if the edit could not be stored; the stored plan is then shown again */
	async edit(edit: PlanEdit): Promise<void> {
		const { plan } = this.store.get();
		if (plan === null) return;
		const revision = ++this.#revision;
		const changesMaterial = edit.kind === "add" || edit.kind === "remove";
		this.store.set({ plan: applyPlanEdit(plan, edit), ...(changesMaterial && { check: null }) });
		if (changesMaterial) this.#checks.abort();
		try {
			const stored = await this.#host.client.call("coursePlans.edit", { course: plan.id, edit });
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

	async reopen(file: File): Promise<void> {
		const { client } = this.#host;
		const { course, relation } = await uploadParts(client, file, (upload) =>
			client.call("coursePlans.reopen", { upload }),
		);
		if (relation === "older") this.#host.notify("warning", strings.coursePlan.hasLaterEdition);
		await this.show(course);
	}

	async delete(course: string): Promise<void> {
		await this.#host.client.call("coursePlans.delete", { course });
		this.store.set({ plan: null, check: null, confirmed: [], downloaded: null });
		await this.load();
	}

	async save(course: string, page?: CallRequest<"coursePlans.publish">["page"]): Promise<void> {
		const { isSaving, check, confirmed } = this.store.get();
		if (isSaving) return;
		this.store.set({ isSaving: true });
		const shown = check?.rewordings.map(({ id }) => id) ?? [];
		const file = await this.#host.attempt(
			this.#host.client.call("coursePlans.publish", { course, shown, confirmed, ...(page && { page }) }),
		);
		const outcome = file && (await this.#host.save(file.ticket));
		const isUnsaved = outcome === undefined || outcome === "cancelled";
		if (file?.newEdition != null) {
			const made = { course, edition: file.newEdition, confirmed };
			if (isUnsaved) await this.takeBack(made);
			else this.store.set({ check: null, confirmed: [], downloaded: outcome === "download" ? made : null });
		}
		this.store.set({ isSaving: false, showsSetup: page?.platform !== undefined && !isUnsaved });
		await this.load();
	}

	async takeBack({ confirmed, ...edition }: MadeEdition): Promise<void> {
		const ticked = new Set([...confirmed, ...this.store.get().confirmed]);
		this.store.set({ check: null, confirmed: [...ticked], downloaded: null });
		await this.#host.attempt(this.#host.client.call("coursePlans.takeBack", edition));
		this.#check();
	}

	#check(): void {
		const { plan } = this.store.get();
		this.#checks.abort();
		if (plan !== null) this.#checks.request(plan.id);
	}
}

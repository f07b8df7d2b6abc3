/** The state of a course's table of marks, which is derived again after every change. No rendering. */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { ClassEdit, ClassEffect } from "../../../../contract/term-calls.ts";
import { markingLimits } from "../../../../teaching/marking/records.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { readFileBytes } from "../../../state/file-text.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import type { Marking } from "../../marking/state/marking.ts";

export type TermView = CallReply<"teaching.term">;

interface TermHost extends Pick<AppHost, "client" | "fail"> {
	readonly marking: Pick<Marking, "save">;
	save(ticket: string): Promise<unknown>;
}

interface TermState {
	/** Null until it is loaded, or if that has failed. */
	readonly view: TermView | null;
	readonly isLoaded: boolean;
	readonly isMarking: boolean;
}

export class Term {
	readonly store = new Store<TermState>({ view: null, isLoaded: false, isMarking: false });
	readonly course: string;
	readonly #host: TermHost;
	readonly #loads = new LatestRequest({
		run: async () => {
			try {
				// The teacher may have come straight from typing a mark.
				await this.#host.marking.save();
				this.store.set({ view: await this.#host.client.call("teaching.term", { course: this.course }) });
			} finally {
				this.store.set({ isLoaded: true });
			}
		},
		fail: (error) => this.#host.fail(error),
	});

	constructor(host: TermHost, course: string) {
		this.#host = host;
		this.course = course;
	}

	/** Never rejects. */
	refresh(): Promise<void> {
		this.#loads.request();
		return this.#loads.whenIdle();
	}

	async save(format: CallRequest<"teaching.exportTerm">["format"]): Promise<void> {
		const { ticket } = await this.#host.client.call("teaching.exportTerm", { course: this.course, format });
		await this.#host.save(ticket);
	}

	/** Marks the hand-ins that have no result under their present key. */
	async markOutdated(): Promise<void> {
		const outdated = this.store.get().view?.table.columns.filter(({ state }) => state === "outdated") ?? [];
		this.store.set({ isMarking: true });
		try {
			for (const { id } of outdated) {
				await this.#host.client.call("marking.run", { assignment: id });
				await this.refresh();
			}
		} finally {
			this.store.set({ isMarking: false });
		}
	}

	/** @throws QuorateError */
	async readClassList(file: File): Promise<CallReply<"teaching.readClassList">> {
		const table = await readFileBytes(file, markingLimits.windowFileBytes);
		return this.#host.client.call("teaching.readClassList", { course: this.course, table, name: file.name });
	}

	async preview(edit: ClassEdit): Promise<readonly ClassEffect[]> {
		return (await this.#host.client.call("teaching.previewClass", { course: this.course, edit })).effects;
	}

	async editClass(edit: ClassEdit): Promise<void> {
		await this.#host.client.call("teaching.editClass", { course: this.course, edit });
		await this.refresh();
	}
}

/** Opens the backup of an assignment, and merges it once the teacher has seen its effects. No rendering. */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { MergeChoices, MergeReview } from "../../../../teaching/marking/merge/merge-review.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { uploadParts } from "../../../state/upload.ts";
import { strings } from "../../../strings.ts";
import type { Marking } from "../../marking/state/marking.ts";

const labels = strings.merging;

type OpenedKey = CallReply<"teaching.openKey">;

export interface MergesDependencies {
	readonly host: AppHost & { readonly marking: Marking };
	/** Shows the assignment again after its key or its marks have changed. Only `mayLeave` allows another screen. */
	reload(assignment: string, options: { readonly mayLeave: boolean }): Promise<void>;
	/** Shows that the file is being opened until the work ends. */
	whileOpening(file: File, work: () => Promise<void>): Promise<void>;
}

export class Merges {
	readonly #host: MergesDependencies["host"];
	readonly #reload: MergesDependencies["reload"];
	readonly #whileOpening: MergesDependencies["whileOpening"];

	constructor({ host, reload, whileOpening }: MergesDependencies) {
		this.#whileOpening = whileOpening;
		this.#host = host;
		this.#reload = reload;
	}

	async #call(file: File, request: Omit<CallRequest<"teaching.openKey">, "upload">): Promise<OpenedKey> {
		const { client, marking } = this.#host;
		await marking.save();
		return uploadParts(client, file, (upload) => client.call("teaching.openKey", { upload, ...request }));
	}

	/** Opening a file can take minutes. @returns a test of whether the teacher has turned to nothing else since */
	#watchScreen(): () => boolean {
		const { page, current, lesson } = this.#host.state;
		return () => {
			const { state } = this.#host;
			return state.dialog === null && state.page === page && state.current === current && state.lesson === lesson;
		};
	}

	/** @returns the review if the teacher must see it first */
	async #finish({ assignment, title, outcome, review }: OpenedKey, mayLeave: boolean): Promise<MergeReview | null> {
		if (outcome === "review") return review;
		const host = this.#host;
		const isWorthNotice = outcome !== "added" || host.state.page === "teacher" || !mayLeave;
		await this.#reload(assignment, { mayLeave });
		const text = [labels.opened[outcome](title), ...(outcome === "merged" ? [] : review.notes)].join(" ");
		if (isWorthNotice) host.notify("note", text, outcome === "merged" ? { action: this.undoAction(assignment) } : {});
		return null;
	}

	/** @throws QuorateError */
	open(file: File): Promise<void> {
		const isWaiting = this.#watchScreen();
		return this.#whileOpening(file, async () => {
			const opened = await this.#call(file, {});
			const review = await this.#finish(opened, isWaiting());
			if (review === null) return;
			const perform = (): void => this.#host.openDialog({ kind: "merge", file, title: opened.title, review });
			if (isWaiting()) perform();
			else
				this.#host.notify("warning", labels.awaitsReview(file.name), { action: { label: labels.showReview, perform } });
		});
	}

	/** Changes nothing. @throws QuorateError */
	review(file: File, choices: MergeChoices): Promise<Pick<OpenedKey, "review">> {
		return this.#call(file, { choices });
	}

	/** @returns a new review if the one that the teacher has seen is out of date @throws QuorateError */
	async confirm(file: File, choices: MergeChoices, { id }: MergeReview): Promise<MergeReview | null> {
		const { dialog } = this.#host.state;
		const opened = await this.#call(file, { choices, seenReview: id });
		const isWaiting = this.#host.state.dialog === dialog;
		if (isWaiting && opened.outcome !== "review") this.#host.openDialog(null);
		return this.#finish(opened, isWaiting);
	}

	undoAction(assignment: string): { readonly label: string; perform(): void } {
		return { label: labels.undo, perform: () => void this.#host.attempt(this.#undo(assignment)) };
	}

	async #undo(assignment: string): Promise<void> {
		const isWaiting = this.#watchScreen();
		await this.#host.marking.save();
		await this.#host.client.call("teaching.undoMerge", { id: assignment });
		await this.#reload(assignment, { mayLeave: isWaiting() });
		this.#host.notify("note", labels.undone);
	}
}

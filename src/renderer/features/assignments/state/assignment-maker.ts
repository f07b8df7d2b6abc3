/**
 * Creates an assignment, or corrects one. Outlives its dialog, so that closing that loses neither the form nor the two files. No
 * rendering.
 */
import type { CorrectionChoices, CorrectionReview } from "../../../../application/assignment/correction/correction.ts";
import type { CallReply, CallRequest } from "../../../../application/contract/calls.ts";
import type { LabClient } from "../../../../application/contract/client.ts";
import type { ProgramLanguage } from "../../../../shared/program/language.ts";
import { Store } from "../../../state/store.ts";
import type { UnsavedItem } from "../../../state/unsaved-work.ts";
import { strings } from "../../../strings.ts";
import { noPickedLessons, type PickedLessons } from "./picked-lessons.ts";

/** By `lesson/question`; missing entries get the default. */
export type Points = { readonly [name: string]: number };

type MadeFiles = CallReply<"assignments.make">;
type MadeFile = "assignment" | "key";

type CorrectionRequest = CallRequest<"assignments.reviewCorrection">;

export interface CorrectionForm {
	readonly source: CorrectionRequest["source"];
	readonly choices: CorrectionChoices;
}

export interface AssignmentForm {
	/** Set if the lessons correct an existing assignment, which keeps the settings below. */
	readonly correction?: CorrectionForm;
	readonly title: string;
	/** Built-in and library lessons. */
	readonly selectedIds: readonly string[];
	readonly picked: PickedLessons;
	readonly seeds: number;
	readonly groupSize: number;
	readonly deadline: string | null;
	readonly areSolversOff?: boolean;
	readonly points: Points;
	/** The only language that students may use. Without it, they can use all that an exercise allows. */
	readonly language?: ProgramLanguage | undefined;
}

export type MakingPhase =
	| { readonly kind: "editing" }
	| { readonly kind: "making"; readonly done: number; readonly total: number }
	/** `review` is set for a correction. */
	| {
			readonly kind: "made";
			readonly review: CorrectionReview | undefined;
			readonly files: MadeFiles;
			readonly unsaved: readonly MadeFile[];
	  };

export interface MakerState {
	readonly form: AssignmentForm;
	readonly phase: MakingPhase;
}

export interface AssignmentMakerDependencies {
	readonly client: LabClient;
	fail(error: unknown): void;
	/** @returns undefined after a failure, which has been reported */
	save(ticket: string): Promise<CallReply<"files.save">["kind"] | undefined>;
}

const initialState: MakerState = {
	form: { title: "", selectedIds: [], picked: noPickedLessons, seeds: 30, groupSize: 1, deadline: null, points: {} },
	phase: { kind: "editing" },
};

export const assignedLessonsOf = ({
	picked,
	selectedIds,
}: AssignmentForm): CallRequest<"assignments.make">["lessons"] => [
	...picked.lessons.map(({ id, text, labFiles, pictureFiles }) => ({
		lesson: id,
		text,
		labFiles,
		pictureFiles,
		questions: [],
	})),
	...selectedIds.map((lesson) => ({ lesson, text: null, questions: [] })),
];

function newAssignmentRequest(form: AssignmentForm): CallRequest<"assignments.make"> {
	const lessons = assignedLessonsOf(form);
	const points = Object.fromEntries(
		Object.entries(form.points).filter(([name]) => lessons.some(({ lesson }) => name.startsWith(`${lesson}/`))),
	);
	return {
		title: form.title.trim(),
		lessons,
		seeds: form.seeds,
		groupSize: form.groupSize,
		deadline: form.deadline,
		areSolversOff: form.areSolversOff === true,
		points,
		...(form.language !== undefined && { languages: [form.language] }),
	};
}

/** A title that the teacher has deleted stays as it was. */
export function correctionRequest(form: AssignmentForm, { source, choices }: CorrectionForm): CorrectionRequest {
	const lessons = assignedLessonsOf(form);
	const title = choices.title?.trim() || undefined;
	return { source, lessons, choices: { ...choices, title } };
}

export const canMake = ({ form, phase }: MakerState): boolean =>
	phase.kind === "editing" && form.title.trim() !== "" && assignedLessonsOf(form).length > 0;

/** An assignment is being made, or one of its files is not saved. */
export const isUnfinished = ({ phase }: MakerState): boolean =>
	phase.kind === "making" || (phase.kind === "made" && phase.unsaved.length > 0);

export class AssignmentMaker {
	readonly store = new Store(initialState);
	readonly #dependencies: AssignmentMakerDependencies;

	constructor(dependencies: AssignmentMakerDependencies) {
		this.#dependencies = dependencies;
	}

	get state(): MakerState {
		return this.store.get();
	}

	edit(changes: Partial<AssignmentForm>): void {
		if (this.state.phase.kind === "editing") this.store.set({ form: { ...this.state.form, ...changes } });
	}

	reset(): void {
		this.store.set(initialState);
	}

	/**
	 * After a failure, the form can be edited again. Never rejects.
	 * @param review for a correction: the one that the teacher has read
	 */
	async make(review?: CorrectionReview): Promise<void> {
		if (review === undefined ? !canMake(this.state) : this.state.phase.kind !== "editing") return;
		const { client, fail } = this.#dependencies;
		const { form } = this.state;
		this.store.set({ phase: { kind: "making", done: 0, total: review === undefined ? form.seeds : 0 } });
		const unsubscribe = client.on("assignmentProgress", (progress) =>
			this.store.set({ phase: { kind: "making", ...progress } }),
		);
		try {
			const files = await (form.correction && review
				? client.call("assignments.correct", { ...correctionRequest(form, form.correction), review })
				: client.call("assignments.make", newAssignmentRequest(form)));
			const unsaved: readonly MadeFile[] = review?.edition === null ? ["key"] : ["assignment", "key"];
			this.store.set({ phase: { kind: "made", review, files, unsaved } });
		} catch (error) {
			this.store.set({ phase: { kind: "editing" } });
			fail(error);
		} finally {
			unsubscribe();
		}
	}

	async save(file: MadeFile): Promise<void> {
		const before = this.state.phase;
		if (before.kind !== "made") return;
		const outcome = await this.#dependencies.save(before.files[file].ticket);
		if (outcome !== "saved" && outcome !== "download") return;
		const { client, fail } = this.#dependencies;
		const { assignment, key } = before.files;
		// An edition exists once either file does. A new assignment is offered only with its key, which marking needs.
		if (before.review !== undefined)
			await client.call("assignments.keepCorrection", { ticket: key.ticket }).catch(fail);
		const { phase } = this.state;
		if (phase.kind === "made" && phase.files === before.files)
			this.store.set({ phase: { ...phase, unsaved: phase.unsaved.filter((other) => other !== file) } });
		if (before.review === undefined && file === "key")
			await client.call("coursePlans.offerAssignment", { ticket: assignment.ticket }).catch(fail);
	}

	/** Drops the files, and returns to the form that they were made from. */
	discard(): void {
		if (this.state.phase.kind === "made") this.store.set({ phase: { kind: "editing" } });
	}

	/** Call when a dialog opens or closes. Clears the form once both files are saved. */
	clearIfSaved(): void {
		if (this.state.phase.kind === "made" && !isUnfinished(this.state)) this.reset();
	}

	listUnsaved(): readonly UnsavedItem[] {
		const { form, phase } = this.state;
		return phase.kind === "made"
			? phase.unsaved.map((file) => ({ place: form.title, name: strings.making.files[file], text: null }))
			: [];
	}
}

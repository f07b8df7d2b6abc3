/** Creates an assignment in the library. Outlives its dialog, so that closing that does not lose the form. No rendering. */

import type { CallRequest } from "../../../../contract/calls.ts";
import type { ProgramLanguage } from "../../../../shared/program/language.ts";
import { qualifiedQuestionId } from "../../../../teaching/assignment/questions.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { noPickedLessons, type PickedLessons, toLessonRequests } from "./picked-lessons.ts";
import type { Teaching } from "./teaching.ts";

/** By `lesson/question`; missing entries get the default. */
export type Points = { readonly [name: string]: number };

export interface AssignmentForm {
	readonly title: string;
	/** Built-in and library lessons. */
	readonly selectedIds: readonly string[];
	readonly picked: PickedLessons;
	/** The ids of the ticked optional stages, by lesson. */
	readonly optionalStages?: ReadonlyMap<string, readonly string[]>;
	readonly seeds: number;
	readonly groupSize: number;
	readonly deadline: string | null;
	readonly areSolversOff?: boolean;
	readonly points: Points;
	/** The only language that students may use. Without it, they can use all that an exercise allows. */
	readonly language?: ProgramLanguage | undefined;
}

const emptyForm: AssignmentForm = {
	title: "",
	selectedIds: [],
	picked: noPickedLessons,
	seeds: 30,
	groupSize: 1,
	deadline: null,
	points: {},
};

export const assignedLessonsOf = ({
	picked,
	selectedIds,
	optionalStages,
}: AssignmentForm): CallRequest<"assignments.make">["lessons"] =>
	[...toLessonRequests(picked), ...selectedIds.map((lesson) => ({ lesson, text: null, questions: [] }))].map(
		(request) => {
			const ticked = optionalStages?.get(request.lesson);
			return ticked === undefined ? request : { ...request, optionalStages: [...ticked] };
		},
	);

function toRequest(form: AssignmentForm): CallRequest<"assignments.make"> {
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

export const canMake = (form: AssignmentForm): boolean =>
	form.title.trim() !== "" && assignedLessonsOf(form).length > 0;

type MakerHost = AppHost & { readonly teaching: Teaching };

export class AssignmentMaker {
	readonly store = new Store({ form: emptyForm, isMaking: false });
	readonly #host: MakerHost;

	constructor(host: MakerHost) {
		this.#host = host;
	}

	get form(): AssignmentForm {
		return this.store.get().form;
	}

	edit(changes: Partial<AssignmentForm>): void {
		if (!this.store.get().isMaking) this.store.set({ form: { ...this.form, ...changes } });
	}

	/** An unticked stage loses its points, because the assignment then has no such question. */
	toggleStage({ lesson, question }: { readonly lesson: string; readonly question: string }): void {
		const { optionalStages = new Map<string, readonly string[]>(), points } = this.form;
		const before = optionalStages.get(lesson) ?? [];
		const ticked = before.includes(question) ? before.filter((id) => id !== question) : [...before, question];
		const { [qualifiedQuestionId(lesson, question)]: _, ...otherPoints } = points;
		this.edit({ optionalStages: new Map(optionalStages).set(lesson, ticked), points: otherPoints });
	}

	/** After a failure, the form can be edited again. Never rejects. */
	async make(): Promise<void> {
		const host = this.#host;
		if (this.store.get().isMaking || !canMake(this.form)) return;
		const request = toRequest(this.form);
		this.store.set({ isMaking: true });
		const made = await host.teaching.seedTests.run(request.title, () => host.client.call("assignments.make", request));
		if (made === undefined) return this.store.set({ isMaking: false });
		await host.teaching.refresh();
		if (host.state.dialog?.kind === "makeAssignment") host.openDialog(null);
		this.store.set({ form: emptyForm, isMaking: false });
		for (const warning of made.warnings) host.notify("warning", warning);
		host.notify("note", strings.making.made(request.title));
	}
}

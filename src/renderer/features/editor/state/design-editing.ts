/** Edits a design: a lab in which its task decides what may change. No I/O, no rendering. */

import { toFinding } from "../../../../application/lab-editor/advice/check-lab.ts";
import {
	applyDesignEdits,
	forAllOfKind,
	type ReviewedDesign,
} from "../../../../application/lab-editor/edits/design-edits.ts";
import type {
	Catalogue,
	EditResult,
	LabEdit,
	LabProblem,
	OutlineEntry,
} from "../../../../application/lab-editor/model.ts";
import { type DesignReview, reviewDesign } from "../../../../shared/design/review.ts";
import { type DesignTask, isGiven } from "../../../../shared/design/task.ts";
import { listNames } from "../../../../shared/lab/service-calls.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { type Drop, isError, selectedEntry } from "./editing-state.ts";
import { LabEditing } from "./lab-editing.ts";

const labels = strings.design;

export interface DesignState extends DesignReview {
	/** Whether a form changes a setting on all nodes of the selected kind. */
	readonly changesAll: boolean;
}

/** The other warnings are for a lab's author, and are about things that a task fixes. */
function forDesigner(problem: LabProblem): readonly LabProblem[] {
	const { cause } = problem;
	if (cause?.code === "need-unmet") return [{ ...problem, message: labels.cannotStart(cause.missing) }];
	const isAboutDesign = cause?.code === "receiver-unreachable" || cause?.code === "receiver-unserved";
	return isError(problem) || isAboutDesign ? [problem] : [];
}

export class DesignEditing extends LabEditing {
	readonly task: DesignTask;
	readonly design: Store<DesignState>;

	constructor(text: string, task: DesignTask, catalogue: Catalogue) {
		super(text, catalogue);
		this.task = task;
		this.design = new Store<DesignState>({ ...reviewDesign(task, this.state.text, catalogue), changesAll: true });
		this.document.subscribe(({ docChanged }) => {
			if (docChanged && this.state.isReadable) this.design.set(reviewDesign(task, this.state.text, catalogue));
		});
	}

	/** Null if the text has never been readable. */
	get reviewed(): ReviewedDesign | null {
		const { outline } = this.state;
		return outline && { task: this.task, outline, machines: this.design.get().machines };
	}

	/** Names a group by its members, because a student need not know patterns such as `server-{n}`. */
	nameOf(entry: OutlineEntry): string {
		const members = this.state.outline?.vertices.filter((vertex) => vertex.entry === entry) ?? [];
		return members.length === 0 ? entry.label : listNames(members.map(({ name }) => name));
	}

	override add(edit: LabEdit, drop?: Drop): void {
		if (edit.kind !== "addReadyPart") return;
		const selected = selectedEntry(this.state);
		const { region, edits = [] } = drop ?? { region: selected?.kind === "region" ? selected.label : undefined };
		if (!this.apply([...edits, { ...edit, region }])) return;
		const added = selectedEntry(this.state);
		if (added !== undefined) this.selectNodes([added.label]);
	}

	/** The lab editor's notes are about links that it rewires, which it never does in a design. */
	override move(edits: readonly LabEdit[], selected: readonly string[]): void {
		if (this.apply(edits)) this.selectNodes(selected);
	}

	override noteOn(node: string): string {
		if (!isGiven(this.task, node)) return "";
		const { services = [] } = this.state.outline?.vertices.find(({ name }) => name === node)?.entry ?? {};
		const { settings = [] } = this.task.rules;
		const isAdjustable = services.some(({ service }) => settings.some((open) => open.startsWith(`${service}.`)));
		return isAdjustable ? labels.givenAdjustable : labels.given;
	}

	override offersRegion(nodes: readonly string[], region: string | undefined): boolean {
		const { machines } = this.design.get();
		const { regions = [] } = this.task.rules;
		return regions.some((name) => name === region) && nodes.every((node) => machines.some(({ name }) => name === node));
	}

	/** Adds the changes to fixed things. They come first, because correcting them may correct the others. */
	override setProblems(problems: readonly LabProblem[]): void {
		const found = this.state.isReadable ? this.design.get().problems : [];
		const changes = found.map((problem) => ({ ...toFinding("error", problem), variant: "" }));
		const others = problems.flatMap(forDesigner).filter(({ from }) => !changes.some((change) => change.from === from));
		super.setProblems([...changes, ...others]);
	}

	protected override tryEdits(text: string, edits: readonly LabEdit[]): EditResult {
		const { reviewed } = this;
		const isRepeated = reviewed !== null && this.design.get().changesAll;
		return applyDesignEdits(text, isRepeated ? edits.flatMap((edit) => forAllOfKind(reviewed, edit)) : edits, this);
	}
}

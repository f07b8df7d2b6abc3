/** Edits a design: a lab in which its task decides what may change. No I/O, no rendering. */

import { toFinding } from "../../../../lab-editor/advice/check-lab.ts";
import {
	applyDesignEdits,
	forAllOfKind,
	type ReviewedDesign,
	regionOfNewMachine,
} from "../../../../lab-editor/edits/design-edits.ts";
import type { Catalogue, EditResult, LabEdit, LabProblem, OutlineEntry, Point } from "../../../../lab-editor/model.ts";
import { readOutline } from "../../../../lab-editor/outline.ts";
import { asMap, asText, rawAt } from "../../../../lab-editor/raw-data.ts";
import { type DesignReview, reviewDesign } from "../../../../shared/design/review.ts";
import { type DesignTask, isGiven, isOpenSetting } from "../../../../shared/design/task.ts";
import { listNames } from "../../../../shared/lab/service-calls.ts";
import { appliesTo, requirementsOf } from "../../../../shared/lab/service-needs.ts";
import { pluralise } from "../../../../shared/plural.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { type Drop, isError, selectedEntry } from "./editing-state.ts";
import { LabEditing } from "./lab-editing.ts";

const labels = strings.design;

export interface DesignState extends DesignReview {
	/** Whether a form changes a setting on all nodes of the selected kind. */
	readonly changesAll: boolean;
}

type Place = Pick<Drop, "region" | "edits"> & { readonly position?: Point };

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

	/** The student's choices in a version of the design, in one line. */
	summarise(text: string): string {
		const { task } = this;
		const { regions = [], links = [] } = task.rules;
		const { machines } = reviewDesign(task, text, this.catalogue);
		const { data = {}, entries = [], edges = [] } = readOutline(text) ?? {};
		const parts = [...Map.groupBy(machines, ({ name, part }) => part?.title ?? name)].map(([title, all]) => {
			const spread = pluralise(new Set(all.map(({ region }) => region)).size, "region");
			return `${all.length} × ${title}${regions.length > 1 ? ` in ${spread}` : ""}`;
		});
		const settings = entries
			.flatMap(({ services }) => services)
			.flatMap(({ service, path }) =>
				Object.entries(asMap(rawAt(data, [...path, "config"])))
					.filter(([key]) => isOpenSetting(task, { service, key }))
					.map(([key, value]) => `${key} “${asText(value)}”`),
			);
		const linkCount = links.length > 0 ? [pluralise(edges.length, "link")] : [];
		return [...parts, ...linkCount, ...new Set(settings)].join(", ");
	}

	/** A machine gets a position even from a click, because later edits would move it otherwise. */
	#place({ part, position }: Extract<LabEdit, { kind: "addReadyPart" }>, drop: Drop | undefined): Place {
		const { task, places } = this;
		const { machines } = this.design.get();
		const { regions = [] } = task.rules;
		const selected = selectedEntry(this.state);
		const region = regionOfNewMachine(task, machines, selected?.kind === "region" ? selected.label : undefined);
		if (places === null) return { region, edits: [] };
		const siblings = machines.filter((machine) => machine.part?.id === part).map(({ name }) => name);
		if (drop === undefined || position === undefined) return places.dropBeside(siblings, region);
		if (regions.some((name) => name === drop.region)) return { ...drop, position };
		const nearest = places.nearestRegion(position, regions);
		// A frame that grew to the point of the drop could cover other regions.
		return regions.length > 1 ? places.dropBeside(siblings, nearest) : { ...drop, position, region: nearest };
	}

	override add(edit: LabEdit, drop?: Drop): void {
		if (edit.kind !== "addReadyPart") return;
		const { region, position, edits } = this.#place(edit, drop);
		if (!this.apply([...edits, { ...edit, region, position }])) return;
		const added = selectedEntry(this.state);
		if (added !== undefined) this.selectNodes([added.label]);
	}

	/** The lab editor's notes are about links that it rewires, which it never does in a design. */
	override move(edits: readonly LabEdit[], selected: readonly string[]): void {
		if (this.apply(edits)) this.selectNodes(selected);
	}

	/** Finding the parts that a design needs is the student's task. */
	override get idleParts(): undefined {
		return undefined;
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
		super.setProblems([...changes, ...others.map((problem) => this.#nameMissingPart(problem))]);
	}

	#nameMissingPart(problem: LabProblem): LabProblem {
		const { outline } = this.state;
		if (problem.cause?.code !== "helper-missing" || outline === null) return problem;
		const servicePath = outline.pathAt(problem.from).slice(0, 4);
		const { service, config } = asMap(rawAt(outline.data, servicePath));
		const helper = requirementsOf(this.catalogue, asText(service)).find(
			(need) => need.onlyWith !== undefined && appliesTo(need, asMap(config)),
		);
		const part = this.task.rules.parts.find(({ node }) =>
			node.services?.some((each) => each.service === helper?.service),
		);
		if (part === undefined) return problem;
		const reason = labels.needsPart(problem.cause.key, part.title);
		return { ...problem, message: reason, cause: { ...problem.cause, reason } };
	}

	protected override tryEdits(text: string, edits: readonly LabEdit[]): EditResult {
		const { reviewed } = this;
		const isRepeated = reviewed !== null && this.design.get().changesAll;
		return applyDesignEdits(text, isRepeated ? edits.flatMap((edit) => forAllOfKind(reviewed, edit)) : edits, this);
	}
}

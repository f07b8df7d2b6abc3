/**
 * Edits one lab: applies the actions of the plan, the palette and the forms to its text, and tracks the selection. No
 * I/O, no rendering.
 */
import { Transaction } from "@codemirror/state";
import { findIdleParts, type IdleParts } from "../../../../lab-editor/advice/idle-parts.ts";
import { isUnfinished } from "../../../../lab-editor/advice/next-steps.ts";
import { applyEdit } from "../../../../lab-editor/edits/apply-edit.ts";
import { inlineParameterEdits, removeCheckEdits } from "../../../../lab-editor/edits/parameter-edits.ts";
import type {
	Catalogue,
	EditResult,
	Field,
	LabEdit,
	LabProblem,
	OutlineEntry,
	OutlineVertex,
} from "../../../../lab-editor/model.ts";
import { entryAt, readOutline } from "../../../../lab-editor/outline.ts";
import type { Path } from "../../../../shared/lab/problems.ts";
import { programService } from "../../../../shared/program/program.ts";
import { EditorDocument } from "../../../state/editor-document.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import {
	type Drop,
	type EditingState,
	isError,
	type LabSection,
	type PlacedProblem,
	type PlaceFinder,
	type PlanTarget,
	pathKey,
	sectionOf,
	selectedEntry,
	type Tool,
} from "./editing-state.ts";
import { followSentences } from "./follow-sentences.ts";
import { isMarked, namesOf, type PlanMarks, type PlanPicker } from "./plan-picking.ts";
import { isTextPreferred, preferText } from "./text-preference.ts";

const labels = strings.editor;

/** Input that could not be written into the text, such as a name that is taken. */
export interface RefusedInput {
	readonly input: string;
	readonly message: string;
	/** The field's value in the text at that time. */
	readonly replaces: string;
}

export class LabEditing {
	readonly document: EditorDocument;
	readonly store: Store<EditingState>;
	/** Null until the plan is shown. */
	places: PlaceFinder | null = null;
	/** By path. Kept here, so that the input is still there when its form is shown again. */
	readonly #refusedInputs = new Map<string, RefusedInput>();
	readonly #services: Catalogue;
	#catalogue: Catalogue;
	readonly #onProgramAdded: () => void;
	#isSettingField = false;
	/** The field that was typed into last, and the text before that began. Null after any other change. */
	#typing: { readonly key: string; readonly baseText: string } | null = null;

	/** @param onProgramAdded called before the palette's program is added, whose file the lab then needs */
	constructor(fileText: string, catalogue: Catalogue, onProgramAdded: () => void = () => {}) {
		this.#onProgramAdded = onProgramAdded;
		this.document = new EditorDocument(
			fileText,
			followSentences(catalogue, () => this.state.outline),
		);
		this.#services = catalogue;
		this.#catalogue = catalogue;
		const outline = readOutline(this.document.text) ?? null;
		this.store = new Store<EditingState>({
			text: this.document.text,
			outline,
			isReadable: outline !== null,
			problems: [],
			unfinished: [],
			programMeasures: [],
			selection: null,
			planSelection: {},
			note: "",
			section: "lab",
			tool: "select",
			linkStart: null,
			picker: null,
			marks: {},
			isTextShown: outline === null || isTextPreferred(),
			refusal: "",
			outsideEdits: 0,
			canUndo: false,
			canRedo: false,
		});
		this.document.subscribe((transaction) => this.#onTransaction(transaction));
	}

	get state(): EditingState {
		return this.store.get();
	}

	select(entry: OutlineEntry | undefined): void {
		this.selectPath(entry?.path ?? null);
	}

	/** Selects a value within an entry, such as a line of a variant's scenario. */
	selectPath(selection: Path | null): void {
		const entry = selectedEntry({ outline: this.state.outline, selection });
		const planSelection = entry !== undefined && entry === selectedEntry(this.state) ? this.state.planSelection : {};
		this.store.set({
			selection,
			planSelection,
			section: sectionOf(entry) ?? this.state.section,
			refusal: "",
			note: "",
		});
	}

	/** Selects nodes, switches or regions on the plan. The forms show the entry of the last one. */
	selectNodes(nodes: readonly string[]): void {
		this.select(this.state.outline?.vertices.find(({ name }) => name === nodes.at(-1))?.entry);
		this.store.set({ planSelection: { nodes } });
	}

	/** @param isAdded toggles a node or switch, and keeps the other selected ones */
	selectTarget({ entry, picked }: PlanTarget, isAdded = false): void {
		const { nodes = [] } = this.state.planSelection;
		if (picked.kind === "link") {
			this.select(entry);
			this.store.set({ planSelection: { links: picked.links } });
		} else if (!isAdded || picked.kind === "region") this.selectNodes(picked.names);
		else if (isMarked({ nodes }, picked)) this.selectNodes(nodes.filter((name) => !picked.names.includes(name)));
		else this.selectNodes([...nodes.filter((name) => this.#vertex(name)?.kind !== "region"), ...picked.names]);
	}

	showSection(section: LabSection): void {
		this.store.set({ selection: null, planSelection: {}, section });
	}

	/** Also cancels picking. */
	setTool(tool: Tool): void {
		const { picker } = this.state;
		this.store.set({ tool, linkStart: null, refusal: "", picker: null });
		picker?.onCancel();
	}

	/** Starts, updates or ends picking on the plan. A picker that is replaced or removed here is not notified. */
	setPicker(picker: PlanPicker | null): void {
		this.store.set(picker === null ? { picker } : { picker, tool: "select", linkStart: null, refusal: "" });
	}

	/** Highlights parts of the plan until the next call. */
	setMarks(marks: PlanMarks): void {
		this.store.set({ marks });
	}

	showText(isTextShown: boolean): void {
		preferText(isTextShown);
		this.store.set({ isTextShown });
	}

	/** Applies the current tool to a part of the plan. */
	activate(target: PlanTarget, isAdded = false): void {
		const { name } = target;
		const { tool, linkStart, picker } = this.state;
		if (picker !== null) {
			if (picker.accepts.includes(target.picked.kind)) picker.onPick(target.picked);
		} else if (tool === "select" || name === undefined) this.selectTarget(target, isAdded);
		else if (linkStart === null) this.store.set({ linkStart: name, refusal: "" });
		else this.connect([linkStart, name]);
	}

	/** Equal ends cancel the link. */
	connect(between: readonly [string, string]): void {
		this.store.set({ linkStart: null });
		if (between[0] !== between[1]) this.apply({ kind: "connect", between });
	}

	/** The nodes and links that the editor marks because no request reaches them. */
	get idleParts(): IdleParts | undefined {
		const { outline } = this.state;
		return outline === null ? undefined : findIdleParts(outline, this.#services);
	}

	/**
	 * Applies an edit that adds parts, and puts its nodes into the region of the drop, or else into the selected region.
	 */
	add(edit: LabEdit, drop?: Drop): void {
		if (edit.kind === "addPart" && edit.part === "program") this.#onProgramAdded();
		const selected = selectedEntry(this.state);
		const {
			region,
			covered = [],
			edits = [],
		} = drop ?? { region: selected?.kind === "region" ? selected.label : undefined };
		// The new names are known only from the result.
		const trial =
			region === undefined && covered.length === 0 ? undefined : applyEdit(this.document.text, edit, this.catalogue);
		const vertices = (trial?.isApplied === true ? readOutline(trial.text)?.vertices : undefined) ?? [];
		const added = vertices.filter(({ name }) => this.#vertex(name) === undefined);
		const newRegion = added.find(({ kind }) => kind === "region")?.name;
		const names = newRegion === undefined ? added.map(({ name }) => name) : covered;
		const regionChange: readonly LabEdit[] =
			names.length === 0 ? [] : [{ kind: "setRegion", names, region: newRegion ?? region }];
		this.apply([...edits, edit, ...regionChange]);
	}

	/** Applies the edits of a move, selects the moved parts, and says what a new region means for their links. */
	move(edits: readonly LabEdit[], selected: readonly string[]): void {
		if (!this.apply(edits)) return;
		this.selectNodes(selected);
		const change = edits.find((edit) => edit.kind === "setRegion");
		const nodes = change?.names.filter((name) => this.#vertex(name)?.kind === "node") ?? [];
		if (change === undefined || nodes.length === 0) return;
		const links = this.state.outline?.edges.filter(({ between }) => between.some((name) => nodes.includes(name))) ?? [];
		const { region } = change;
		const hasOwnLinks = links.some(({ entry }) => entry.kind === "link");
		this.store.set({
			note:
				region === undefined
					? labels.leftRegion
					: hasOwnLinks
						? labels.keptLinks(region)
						: labels.enteredRegion(region),
		});
	}

	/** @param node null if the service was dropped beside the nodes */
	addService(service: string, node: OutlineEntry | null | undefined = selectedEntry(this.state)): void {
		if (node?.kind !== "node") this.store.set({ refusal: labels.selectNodeFirst });
		else if (this.apply({ kind: "addService", path: node.path, service })) this.select(node);
	}

	/** Removes one link, or the nodes of one symbol. */
	removeTarget({ entry, between, picked }: PlanTarget): void {
		if (between !== undefined) this.#removeAndDeselect([{ kind: "disconnect", between }]);
		else if (picked.kind === "link") this.remove(entry.path);
		else this.#removeVertices(namesOf(picked));
	}

	/** Removes the selected parts of the plan, or the selected entry of a list. */
	removeSelection(): void {
		const { nodes = [], links = [] } = this.state.planSelection;
		const entry = selectedEntry(this.state);
		if (nodes.length > 0) this.#removeVertices(nodes);
		else if (links.length === 1 || (links.length > 1 && entry?.kind !== "link"))
			this.#removeAndDeselect(links.map((between) => ({ kind: "disconnect", between })));
		else if (entry !== undefined) this.removeEntry(entry);
		else this.store.set({ refusal: labels.selectToDelete });
	}

	/** A check takes the parameter of its limit along, and a parameter leaves its value where it was used. */
	removeEntry(entry: OutlineEntry): void {
		const { outline } = this.state;
		if (outline === null) return;
		const inlined = entry.kind === "parameter" ? inlineParameterEdits(outline, entry.path, this.catalogue) : [];
		this.#removeAndDeselect(
			entry.kind === "check"
				? removeCheckEdits(outline, entry, this.catalogue)
				: [...inlined, { kind: "remove", path: entry.path }],
		);
	}

	#removeVertices(names: readonly string[]): void {
		const groups = [...Map.groupBy(this.state.outline?.vertices ?? [], ({ entry }) => entry)];
		// Later entries first, so that the paths of the others stay valid.
		const edits = groups.toReversed().flatMap(([{ path }, members]): readonly LabEdit[] => {
			const removed = members.filter(({ name }) => names.includes(name));
			if (removed.length === members.length) return [{ kind: "remove", path }];
			return removed.toReversed().map(({ name }) => ({ kind: "removeVertex", name }));
		});
		this.#removeAndDeselect(edits);
	}

	#removeAndDeselect(edits: readonly LabEdit[]): void {
		if (this.apply(edits)) this.select(undefined);
	}

	remove(path: Path): void {
		const isEntry = this.state.outline?.entries.some((entry) => pathKey(entry.path) === pathKey(path));
		// The path of the selection may now lead to another entry.
		if (this.apply({ kind: "remove", path }) && isEntry) this.select(undefined);
	}

	/**
	 * Applies edits as one undo step and selects the last entry that they added. If one is refused, nothing changes and
	 * the plan shows why.
	 */
	apply(edit: LabEdit | readonly LabEdit[]): boolean {
		const result = this.tryEdits(this.document.text, [edit].flat());
		if (!result.isApplied) {
			this.store.set({ refusal: result.message });
			return false;
		}
		this.document.change(result.changes);
		if (result.added !== undefined)
			this.select(selectedEntry({ outline: this.state.outline, selection: result.added }));
		return true;
	}

	protected tryEdits(text: string, edits: readonly LabEdit[]): EditResult {
		return applyEdit(text, edits, this.catalogue);
	}

	/** What the plan writes below a node's name. */
	noteOn(_node: string): string {
		return "";
	}

	/** Whether the plan offers to move these nodes into a region, or out of all regions. */
	offersRegion(_nodes: readonly string[], _region: string | undefined): boolean {
		return true;
	}

	/** No undo step, because Undo cannot take back the name in the library. @returns false if nothing changed */
	setId(id: string): boolean {
		const result = applyEdit(this.document.text, { kind: "set", path: ["id"], value: id }, this.catalogue);
		if (!result.isApplied || result.changes.length === 0) return false;
		this.document.update({ changes: result.changes, annotations: Transaction.addToHistory.of(false) });
		return true;
	}

	/** Writes a field's input into the text, even if it is not a valid value. @returns false if it was refused */
	setField({ path, type, input: replaces }: Field, input: string): boolean {
		// Each keystroke starts from the same text. Otherwise the quotes that "2" needs would stay around "2s".
		const baseText = this.#typing?.key === pathKey(path) ? this.#typing.baseText : this.document.text;
		const result = this.tryEdits(baseText, [{ kind: "setField", path, type, input }]);
		if (!result.isApplied) {
			this.#refusedInputs.set(pathKey(path), { input, message: result.message, replaces });
			return false;
		}
		this.#refusedInputs.delete(pathKey(path));
		this.#isSettingField = true;
		this.document.type(result.text);
		this.#isSettingField = false;
		// Empty input removes a list item, whose path then leads to the next one.
		this.#typing = input.trim() === "" ? null : { key: pathKey(path), baseText };
		return true;
	}

	refusedInput({ path, input }: Field): RefusedInput | undefined {
		const refused = this.#refusedInputs.get(pathKey(path));
		return refused?.replaces === input ? refused : undefined;
	}

	forgetRefusedInput({ path }: Field): void {
		this.#refusedInputs.delete(pathKey(path));
	}

	/** The names of the service that runs programs include their measures, for completion. */
	get catalogue(): Catalogue {
		return this.#catalogue;
	}

	/** @param programMeasures undefined while the lab has errors; the last names then stay */
	setProgramMeasures(programMeasures = this.state.programMeasures): void {
		if (programMeasures.join() === this.state.programMeasures.join()) return;
		this.#catalogue = this.#services.map((service) =>
			service.name === programService ? { ...service, names: [...(service.names ?? []), ...programMeasures] } : service,
		);
		this.store.set({ programMeasures });
	}

	/** @param problems of the current text */
	setProblems(problems: readonly LabProblem[]): void {
		const { outline, isReadable } = this.state;
		const placed = problems.map((problem) => ({
			...problem,
			path: (isReadable ? outline?.pathAt(problem.from) : undefined) ?? [],
		}));
		const unfinished = placed.filter(
			(problem) => outline !== null && isError(problem) && isUnfinished(outline, this.catalogue, problem),
		);
		const mistakes = placed.filter((problem) => !unfinished.includes(problem));
		this.store.set({ unfinished, problems: mistakes.toSorted((a, b) => Number(isError(b)) - Number(isError(a))) });
	}

	/** Puts the text cursor on a problem, which also selects the part that has it. Unfolds the text if no form shows it. */
	goTo({ from, path }: PlacedProblem): void {
		const entry = selectedEntry({ outline: this.state.outline, selection: path });
		if (entry === undefined || entry.kind === "variant") this.store.set({ isTextShown: true });
		this.document.update({
			selection: { anchor: Math.min(from, this.document.text.length) },
			scrollIntoView: true,
			userEvent: "select",
		});
	}

	#vertex(name: string): OutlineVertex | undefined {
		return this.state.outline?.vertices.find((vertex) => vertex.name === name);
	}

	#onTransaction(transaction: Transaction): void {
		if (transaction.docChanged) this.#onTextChange(transaction);
		const isCursorMoved =
			transaction.selection !== undefined &&
			["select", "input", "delete"].some((event) => transaction.isUserEvent(event));
		const { outline, isReadable } = this.state;
		if (!isCursorMoved || !isReadable || outline === null) return;
		const entry = entryAt(outline, transaction.newSelection.main.head);
		if (entry === undefined) this.showSection("lab");
		else this.select(entry);
	}

	#onTextChange({ changes }: Transaction): void {
		const { text, canUndo, canRedo } = this.document;
		this.#typing = null;
		const outline = readOutline(text);
		const { problems, outsideEdits, isTextShown, planSelection } = this.state;
		const exists = (name: string): boolean => outline?.vertices.some((vertex) => vertex.name === name) === true;
		this.store.set({
			text,
			canUndo,
			canRedo,
			outline: outline ?? this.state.outline,
			isReadable: outline !== undefined,
			isTextShown: isTextShown || outline === undefined,
			planSelection: [planSelection.nodes ?? [], ...(planSelection.links ?? [])].flat().every(exists)
				? planSelection
				: {},
			note: "",
			// Until the next check replaces them, the problems move with their text.
			problems: problems.map((problem) => ({ ...problem, from: mapOffset(problem.from), to: mapOffset(problem.to) })),
			outsideEdits: this.#isSettingField ? outsideEdits : outsideEdits + 1,
			linkStart: null,
			refusal: "",
		});

		function mapOffset(offset: number): number {
			return changes.mapPos(Math.min(offset, changes.length));
		}
	}
}

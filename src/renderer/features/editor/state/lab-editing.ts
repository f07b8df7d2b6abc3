/**
 * Edits one lab: applies the actions of the plan, the palette and the forms to its text, and tracks the selection. No
 * I/O, no rendering.
 */
import type { Transaction } from "@codemirror/state";
import type { Path } from "../../../../shared/lab/problems.ts";
import { applyEdit } from "../../../../shared/lab-editor/apply-edit.ts";
import type {
	Catalogue,
	Field,
	LabEdit,
	LabProblem,
	OutlineEntry,
	PartKind,
	Point,
} from "../../../../shared/lab-editor/model.ts";
import { entryAt, readOutline } from "../../../../shared/lab-editor/outline.ts";
import { EditorDocument } from "../../../state/editor-document.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import {
	type EditingState,
	isError,
	type LabSection,
	type PlanTarget,
	pathKey,
	sectionOf,
	selectedEntry,
	type Tool,
} from "./editing-state.ts";
import type { PlanMarks, PlanPicker } from "./plan-picking.ts";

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
	readonly catalogue: Catalogue;
	readonly store: Store<EditingState>;
	/** By path. Kept here, so that the input is still there when its form is shown again. */
	readonly #refusedInputs = new Map<string, RefusedInput>();
	readonly #onProgramAdded: () => void;
	#isSettingField = false;
	/** The field that was typed into last, and the text before that began. Null after any other change. */
	#typing: { readonly key: string; readonly baseText: string } | null = null;

	/** @param onProgramAdded called before the palette's program is added, whose file the lab then needs */
	constructor(fileText: string, catalogue: Catalogue, onProgramAdded: () => void = () => {}) {
		this.#onProgramAdded = onProgramAdded;
		this.document = new EditorDocument(fileText);
		this.catalogue = catalogue;
		const outline = readOutline(this.document.text) ?? null;
		this.store = new Store<EditingState>({
			text: this.document.text,
			outline,
			isReadable: outline !== null,
			problems: [],
			selection: null,
			section: "lab",
			tool: "select",
			linkStart: null,
			picker: null,
			marks: {},
			isTextShown: outline === null,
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
		this.store.set({ selection, section: sectionOf(entry) ?? this.state.section, refusal: "" });
	}

	showSection(section: LabSection): void {
		this.store.set({ selection: null, section });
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
		this.store.set({ isTextShown });
	}

	/** Applies the current tool to a part of the plan. */
	activate(target: PlanTarget): void {
		const { entry, name } = target;
		const { tool, linkStart, picker } = this.state;
		if (picker !== null) {
			if (picker.accepts.includes(target.picked.kind)) picker.onPick(target.picked);
		} else if (tool === "delete") this.removeTarget(target);
		else if (tool === "select" || name === undefined) this.select(entry);
		else if (linkStart === null) this.store.set({ linkStart: name, refusal: "" });
		else this.connect([linkStart, name]);
	}

	/** Equal ends cancel the link. */
	connect(between: readonly [string, string]): void {
		this.store.set({ linkStart: null });
		if (between[0] !== between[1]) this.apply({ kind: "connect", between });
	}

	addPart(
		part: PartKind,
		{ position, region }: { readonly position?: Point; readonly region?: string | undefined } = {},
	): void {
		const selected = selectedEntry(this.state);
		const selectedRegion = position === undefined && selected?.kind === "region" ? selected.label : undefined;
		if (part === "program") this.#onProgramAdded();
		this.apply({ kind: "addPart", part, position, region: region ?? selectedRegion });
	}

	/** @param node null if the service was dropped beside the nodes */
	addService(service: string, node: OutlineEntry | null | undefined = selectedEntry(this.state)): void {
		if (node?.kind !== "node") this.store.set({ refusal: labels.selectNodeFirst });
		else if (this.apply({ kind: "addService", path: node.path, service })) this.select(node);
	}

	removeTarget({ entry, between }: PlanTarget): void {
		if (between === undefined) this.remove(entry.path);
		else if (this.apply({ kind: "disconnect", between })) this.store.set({ selection: null });
	}

	remove(path: Path): void {
		const isEntry = this.state.outline?.entries.some((entry) => pathKey(entry.path) === pathKey(path));
		// The path of the selection may now lead to another entry.
		if (this.apply({ kind: "remove", path }) && isEntry) this.store.set({ selection: null });
	}

	/**
	 * Applies edits as one undo step and selects the last entry that they added. If one is refused, nothing changes and
	 * the plan shows why.
	 */
	apply(edit: LabEdit | readonly LabEdit[]): boolean {
		const result = applyEdit(this.document.text, edit, this.catalogue);
		if (!result.isApplied) {
			this.store.set({ refusal: result.message });
			return false;
		}
		this.document.change(result.changes);
		if (result.added !== undefined)
			this.select(selectedEntry({ outline: this.state.outline, selection: result.added }));
		return true;
	}

	/** Writes a field's input into the text, even if it is not a valid value. @returns false if it was refused */
	setField({ path, type, input: replaces }: Field, input: string): boolean {
		// Each keystroke starts from the same text. Otherwise the quotes that "2" needs would stay around "2s".
		const baseText = this.#typing?.key === pathKey(path) ? this.#typing.baseText : this.document.text;
		const result = applyEdit(baseText, { kind: "setField", path, type, input }, this.catalogue);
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

	/** @param problems of the current text */
	setProblems(problems: readonly LabProblem[]): void {
		const { outline, isReadable } = this.state;
		const placed = problems.map((problem) => ({
			...problem,
			path: (isReadable ? outline?.pathAt(problem.from) : undefined) ?? [],
		}));
		this.store.set({ problems: placed.toSorted((a, b) => Number(isError(b)) - Number(isError(a))) });
	}

	/** Puts the text cursor on a problem, which also selects the part that has it. */
	goTo({ from }: LabProblem): void {
		this.document.update({
			selection: { anchor: Math.min(from, this.document.text.length) },
			scrollIntoView: true,
			userEvent: "select",
		});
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
		const { problems, outsideEdits } = this.state;
		this.store.set({
			text,
			canUndo,
			canRedo,
			outline: outline ?? this.state.outline,
			isReadable: outline !== undefined,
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

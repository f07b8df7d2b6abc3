/** What the editor shows of a lab, and the values derived from it. Pure. */

import type { LabEdit, LabProblem, Outline, OutlineEntry, Point } from "../../../../lab-editor/model.ts";
import { asMap, asText } from "../../../../lab-editor/raw-data.ts";
import type { Path } from "../../../../shared/lab/problems.ts";
import { isWasmPath } from "../../../../shared/program/source-path.ts";
import { isMarked, type PickedPart, type PlanMarks, type PlanPicker } from "./plan-picking.ts";

const titleCharsMax = 200;

export const tools = ["select", "connect"] as const;
export type Tool = (typeof tools)[number];

/** The forms for the lab as a whole, shown while no part of the plan is selected. */
export const labSections = ["lab", "scenario", "check", "parameter", "variant"] as const;
export type LabSection = (typeof labSections)[number];

export interface PlacedProblem extends LabProblem {
	/** The key or value that has the problem; empty if the text is unreadable. */
	readonly path: Path;
}

/** A part of the plan that a tool is applied to. */
export interface PlanTarget {
	readonly entry: OutlineEntry;
	/** Of a node, switch or region. */
	readonly name?: string;
	/** The ends of a single link. Its entry may stand for more links. */
	readonly between?: readonly [string, string];
	/** The part as a picker receives it. */
	readonly picked: PickedPart;
}

/** The place on the plan at which a new part was dropped. */
export interface Drop {
	/** The new nodes go into this region. */
	readonly region: string | undefined;
	/** The nodes and switches that a new region takes in, because its frame covers them. */
	readonly covered: readonly string[];
	/** Applied first. They keep the other parts in their places. */
	readonly edits: readonly LabEdit[];
}

/** Finds places on the plan as it is drawn. */
export interface PlaceFinder {
	/** Of the named regions, the one whose frame is nearest. */
	nearestRegion(position: Point, names: readonly string[]): string | undefined;
	/** A free place for a new node: below the last of its `siblings` in the region, or else near the middle. */
	dropBeside(siblings: readonly string[], region: string | undefined): Drop & { readonly position: Point };
}

export interface EditingState {
	readonly text: string;
	/** From the last text that was readable as YAML; null if there was none. */
	readonly outline: Outline | null;
	/** False while the outline is of an earlier text. The plan and the forms cannot edit then. */
	readonly isReadable: boolean;
	/** The result of the last check, errors first. */
	readonly problems: readonly PlacedProblem[];
	/** The errors that only mean work in progress, such as a node without a link. They are not in `problems`. */
	readonly unfinished: readonly PlacedProblem[];
	/** The names that the lab's programs measure. */
	readonly programMeasures: readonly string[];
	/** The path of the selected entry. */
	readonly selection: Path | null;
	/** The nodes or the link that were selected on the plan. They may be only some of those of the selected entry. */
	readonly planSelection: PlanMarks;
	readonly section: LabSection;
	readonly tool: Tool;
	/** The name of the first end of the link that is being drawn. */
	readonly linkStart: string | null;
	readonly picker: PlanPicker | null;
	readonly marks: PlanMarks;
	/** False while the text pane is folded away. */
	readonly isTextShown: boolean;
	/** Why the last edit from the plan or the palette was refused. */
	readonly refusal: string;
	/** What the last edit did besides the obvious. */
	readonly note: string;
	/** Counts the changes that were not typed into a field. Fields drop their own copy of the input when it changes. */
	readonly outsideEdits: number;
	readonly canUndo: boolean;
	readonly canRedo: boolean;
}

export const pathKey = (path: Path): string => JSON.stringify(path);

export const isWithin = (path: Path, parent: Path): boolean => parent.every((step, index) => path[index] === step);

export const isError = ({ severity }: LabProblem): boolean => severity === "error";

export const isMissingProgram = ({ cause }: LabProblem, entry: string): boolean =>
	cause?.code === "program-not-found" && cause.entry === entry;

/** Whether a WebAssembly module is missing or was refused. The workbench marks the problems of source files itself. */
export const isAboutModule = ({ cause }: LabProblem): boolean =>
	(cause?.code === "program-not-found" || cause?.code === "program-refused") && isWasmPath(cause.entry);

export const errorCountOf = ({ problems }: Pick<EditingState, "problems">, { path }: OutlineEntry): number =>
	problems.filter((problem) => isError(problem) && isWithin(problem.path, path)).length;

export function selectedEntry({
	outline,
	selection,
}: Pick<EditingState, "outline" | "selection">): OutlineEntry | undefined {
	return selection === null ? undefined : outline?.entries.find(({ path }) => isWithin(selection, path));
}

/** Whether the plan draws a part as selected. */
export function isSelected(state: EditingState, { entry, picked }: PlanTarget): boolean {
	const { nodes = [], links = [] } = state.planSelection;
	return nodes.length + links.length > 0 ? isMarked(state.planSelection, picked) : selectedEntry(state) === entry;
}

/** The section whose form shows this entry; undefined for the parts of the plan, which have forms of their own. */
export const sectionOf = (entry: OutlineEntry | undefined): LabSection | undefined =>
	labSections.find((section) => section === entry?.kind);

export const labIdOf = (outline: Outline | null): string => asText(asMap(outline?.data).id);

/** Empty if the lab has no title. */
export function labTitle({ outline }: Pick<EditingState, "outline">): string {
	const data = outline?.data;
	const title = typeof data === "object" && data !== null && "title" in data ? data.title : undefined;
	return typeof title === "string" || typeof title === "number" ? String(title).slice(0, titleCharsMax) : "";
}

/** Applies an edit to a lab's text. Comments, order, quoting, parameters and all other lines stay as they are. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import { unreachable } from "../../shared/errors.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { formatInput, parseInput } from "../forms/field-input.ts";
import { membersAt } from "../lab-graph.ts";
import type { Catalogue, EditResult, LabEdit } from "../model.ts";
import { asText, isSameValue } from "../raw-data.ts";
import { addReadyPart, addServiceNode } from "../recipes/add-recipe.ts";
import { addCheck, addParameter, addPart, addScenario, addService } from "./add-edits.ts";
import { followCheckSentences } from "./check-edits.ts";
import { followClusters } from "./cluster-members.ts";
import { Draft } from "./draft.ts";
import { keepRun } from "./keep-run.ts";
import { connect, disconnect } from "./link-edits.ts";
import { moveVertex, removeValue, removeVertex, setCount } from "./node-edits.ts";
import { addPaths } from "./path-edits.ts";
import { Refusal, refuseMissing } from "./refusal.ts";
import { joinRegion, setRegion, setRegionOfEntry } from "./region-edits.ts";
import { nameKeyOf, renameEntry } from "./rename-edits.ts";
import { adoptNewNeighbours, completeSettings, followRemoval, joinClusters } from "./wiring.ts";

/** Removes a value, and the maps such as `config` or `clock` that it leaves empty. */
function clear(draft: Draft, path: Path, catalogue: Catalogue): void {
	removeValue(draft, path, catalogue);
	for (
		let parent = path.slice(0, -1);
		typeof parent.at(-1) === "string" && isSameValue(draft.get(parent), {});
		parent = parent.slice(0, -1)
	)
		draft.remove(parent);
}

function resize(draft: Draft, path: Path, count: number | string, catalogue: Catalogue): void {
	const wasSingle = membersAt(draft.graph, path).length === 1;
	setCount(draft, path, count, catalogue);
	const members = membersAt(draft.graph, path);
	if (wasSingle && members.length > 1) joinClusters(draft, path, members[0]?.services ?? [], catalogue);
}

/** Other input, such as a parameter, is written as it is. */
const isRegionChoice = ({ graph }: Draft, value: PlainValue | undefined): boolean =>
	value === undefined || graph.vertex(asText(value))?.kind === "region";

function setField(
	draft: Draft,
	{ path, input, type }: Extract<LabEdit, { readonly kind: "setField" }>,
	catalogue: Catalogue,
): void {
	const old = draft.get(path);
	if (input === formatInput(old, type)) return;
	const entryPath = path.slice(0, 2);
	const key = path.length === 3 ? path[2] : undefined;
	const value = input.trim() === "" ? undefined : parseInput(input, type, old);
	if (key !== undefined && key === nameKeyOf(path[0])) renameEntry(draft, entryPath, input.trim(), catalogue);
	else if (key === "count" && path[0] === "nodes")
		resize(draft, entryPath, typeof value === "number" ? value : input.trim() || 1, catalogue);
	else if (key === "region" && isRegionChoice(draft, value))
		setRegionOfEntry(draft, entryPath, input.trim() || undefined);
	else if (value === undefined) clear(draft, path, catalogue);
	else draft.set(path, value);
}

/** @returns the path of a new entry */
export function performEdit(draft: Draft, edit: LabEdit, catalogue: Catalogue): Path | undefined {
	const wired = (change: () => Path): Path => {
		const before = draft.graph;
		const path = change();
		completeSettings(draft, before, catalogue);
		followClusters(draft, before, catalogue);
		return path;
	};
	switch (edit.kind) {
		case "addPart":
			return wired(() => addPart(draft, edit, catalogue));
		case "addReadyPart":
			return wired(() => addReadyPart(draft, edit, catalogue));
		case "addServiceNode":
			return wired(() => addServiceNode(draft, edit, catalogue));
		case "addService":
			return wired(() => addService(draft, edit, catalogue));
		case "connect":
			return wired(() => joinRegion(draft, edit.between) ?? connect(draft, edit.between));
		case "addPaths":
			return wired(() => addPaths(draft, edit.from, edit.to));
		case "keepRun":
			return keepRun(draft, edit, catalogue);
		case "addParameter":
			return addParameter(draft, edit);
		case "addCheck":
			return addCheck(draft, edit);
		case "addScenario":
			return addScenario(draft, edit);
		case "set":
			if (edit.path.length === 0) refuseMissing();
			draft.set(edit.path, edit.value);
			break;
		case "setField":
			setField(draft, edit, catalogue);
			break;
		case "remove":
		case "removeVertex": {
			const before = draft.graph;
			if (edit.kind === "remove") removeValue(draft, edit.path, catalogue);
			else removeVertex(draft, edit.name, catalogue);
			followRemoval(draft, before, catalogue);
			break;
		}
		case "reorder":
			draft.reorder(edit.path, edit.toIndex);
			break;
		case "rename":
			renameEntry(draft, edit.path, edit.name, catalogue);
			break;
		case "setCount":
			resize(draft, edit.path, edit.count, catalogue);
			break;
		case "move":
			moveVertex(draft, edit);
			break;
		case "setRegion": {
			const before = draft.graph;
			setRegion(draft, edit.names, edit.region);
			// A ready part is a system of its own, also in a shared region.
			if (new Set(edit.names.map((name) => before.vertex(name)?.path)).size === 1) adoptNewNeighbours(draft, before);
			break;
		}
		case "disconnect":
			disconnect(draft, edit.between);
			break;
		default:
			unreachable(edit);
	}
	return undefined;
}

/**
 * Edits are applied completely or not at all. Each one of a list sees the result of those before it.
 * @param catalogue says which settings name nodes and which links a service needs; without it, a rename leaves these
 * settings for the compiler to report, and new nodes get no such links
 * @param perform gives the edits another meaning, as a design task does
 */
export function applyEdit(
	text: string,
	edits: LabEdit | readonly LabEdit[],
	catalogue: Catalogue = [],
	perform = performEdit,
): EditResult {
	try {
		const draft = new Draft(text);
		let added: Path | undefined;
		for (const edit of [edits].flat()) {
			const before = draft.data;
			added = perform(draft, edit, catalogue) ?? added;
			followCheckSentences(draft, before, catalogue);
		}
		return { isApplied: true, text: draft.text, changes: draft.changes, ...(added === undefined ? {} : { added }) };
	} catch (error) {
		if (!(error instanceof Refusal)) throw error;
		return { isApplied: false, code: error.code, message: error.message };
	}
}

/**
 * The settings that a sweep can vary although they are no parameters. The sweep runs a copy of the lab in which they are
 * parameters. Their names depend only on the lab's text and the services' settings, so a saved sweep finds them again.
 * Pure.
 */
import { QuorateError, required } from "../../../shared/errors.ts";
import type { ParameterDescription } from "../../../shared/lab/describe.ts";
import { parameterSchema } from "../../../shared/lab/schema.ts";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { applyEdit } from "../edits/apply-edit.ts";
import { freeName } from "../edits/free-name.ts";
import {
	type Adjustable,
	adjustableField,
	adjustableLimit,
	declareParameter,
	makeParameterEdits,
} from "../edits/parameter-edits.ts";
import { isGroupName } from "../lab-graph.ts";
import type { Catalogue, Field, LabEdit, Outline, OutlineEntry } from "../model.ts";
import { readOutline } from "../outline.ts";
import { asText, mapsAt } from "../raw-data.ts";
import { fieldGroups } from "./fields.ts";

export interface SweepSetting {
	readonly parameter: ParameterDescription;
	/** Undefined for a setting of the lab itself. */
	readonly entry: OutlineEntry | undefined;
	readonly adjustable: Adjustable;
}

/** Bounds the work, and the length of the list, for a very large lab. */
const entriesPerKindMax = 100;

/** A single node that becomes a group is renamed, unless its name is that of a first member. */
const isResizable = ({ label }: OutlineEntry): boolean => isGroupName(label) || label.endsWith("-1");

/** Every run of a sweep sets the value, so any valid one will do in place of `off` or a computed default. */
function withAnyValue(adjustable: Adjustable): Adjustable {
	const { type, value } = adjustable;
	if (value === "off" && type.kind === "number") return { ...adjustable, value: (type.from + type.to) / 2 };
	if (value !== undefined) return adjustable;
	return { ...adjustable, value: type.kind === "choice" ? type.choices[0] : "from" in type ? type.from : undefined };
}

function adjustablesOf(outline: Outline, entry: OutlineEntry | undefined, catalogue: Catalogue): readonly Adjustable[] {
	if (entry?.kind === "check") return [adjustableLimit(outline, entry) ?? []].flat();
	const isOffered = ({ key, path, input, isBasic }: Field): boolean => {
		if (path.includes("config")) return true;
		if (key === "count") return entry !== undefined && isResizable(entry);
		// The keys of a nested map are valid only together, and a node's region decides its links.
		return key !== "region" && (input !== "" || (isBasic === true && !key.includes(".")));
	};
	const fields = fieldGroups(outline, entry, catalogue).flatMap((group) => group.fields);
	const rank = ({ key, path }: Field): number => (path.includes("config") ? 1 : key === "count" ? 0 : 2);
	return fields
		.filter(isOffered)
		.toSorted((a, b) => rank(a) - rank(b))
		.flatMap((field) => adjustableField(outline, field) ?? [])
		.map(withAnyValue);
}

export function sweepSettings(outline: Outline, catalogue: Catalogue): readonly SweepSetting[] {
	const taken = new Set(mapsAt(outline.data, ["parameters"]).map(({ value }) => asText(value.name).toLowerCase()));
	const entries = (["node", "link", "region", "check"] as const).flatMap((kind) =>
		outline.entries.filter((entry) => entry.kind === kind).slice(0, entriesPerKindMax),
	);
	const settings: SweepSetting[] = [];
	for (const entry of [...entries, undefined]) {
		for (const proposed of adjustablesOf(outline, entry, catalogue)) {
			const adjustable = { ...proposed, name: freeName(proposed.name, (name) => taken.has(name.toLowerCase())) };
			const declaration = declareParameter(outline, adjustable);
			const parameter = declaration === undefined ? undefined : parameterSchema.parse(declaration);
			if (parameter === undefined || (parameter.type === "choice" && parameter.choices.length < 2)) continue;
			taken.add(adjustable.name.toLowerCase());
			settings.push({ parameter, entry, adjustable });
		}
	}
	return settings;
}

/** An author's sentence may state the limit that the sweep replaces, so it gives way to the generated one. */
function sentenceResets(entry: OutlineEntry | undefined): readonly LabEdit[] {
	return entry?.kind === "check" ? [{ kind: "set", path: [...entry.path, "shows"], value: "" }] : [];
}

/**
 * The lab with the named settings as parameters. Other names are left for the sweep to report.
 * @param labText with the files of its programs attached
 * @throws QuorateError `usage` if the text cannot be changed
 */
export function withSettingsAsParameters(labText: string, names: readonly string[], catalogue: Catalogue): string {
	const { text: original } = detachFiles(labText);
	const outline = readOutline(original);
	const isParameter = (name: string): boolean =>
		outline?.entries.some(({ kind, label }) => kind === "parameter" && label === name) === true;
	if (outline === undefined || names.every(isParameter)) return labText;
	let text = original;
	for (const { parameter, entry, adjustable } of sweepSettings(outline, catalogue)) {
		if (!names.includes(parameter.name)) continue;
		const edits = makeParameterEdits(required(readOutline(text), "an edited lab is readable"), adjustable);
		const result = applyEdit(text, [...sentenceResets(entry), ...edits], catalogue);
		if (!result.isApplied)
			throw new QuorateError("usage", `“${parameter.title}” cannot be varied`, { advice: result.message });
		text = result.text;
	}
	return text + labText.slice(original.length);
}

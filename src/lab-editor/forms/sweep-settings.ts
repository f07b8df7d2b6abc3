/**
 * The settings that a sweep can vary although they are no parameters. The sweep runs a copy of the lab in which they are
 * parameters. Their names depend only on the lab's text and the services' settings, so a saved sweep finds them again.
 * Pure.
 */
import { QuorateError, required } from "../../shared/errors.ts";
import { groupBy } from "../../shared/group-by.ts";
import type { ParameterDescription } from "../../shared/lab/describe.ts";
import { parameterSchema } from "../../shared/lab/schema.ts";
import { detachFiles } from "../../shared/program/attached-files.ts";
import { applyEdit } from "../edits/apply-edit.ts";
import { freeName } from "../edits/free-name.ts";
import {
	type Adjustable,
	adjustableField,
	adjustableLimit,
	declareParameter,
	makeParameterEdits,
	shortLabel,
} from "../edits/parameter-edits.ts";
import { isGroupName } from "../lab-graph.ts";
import type { Catalogue, Field, LabEdit, Outline, OutlineEntry } from "../model.ts";
import { readOutline } from "../outline.ts";
import { asText, mapsAt, rawAt } from "../raw-data.ts";
import { fieldGroups } from "./fields.ts";

export interface SweepSetting {
	readonly parameter: ParameterDescription;
	/** Undefined for a setting of the lab itself. */
	readonly entry: OutlineEntry | undefined;
	readonly adjustable: Adjustable;
	/** Set if one value stands for this setting of several entries: their names, and the other entries' settings. */
	readonly shared?: { readonly owner: string; readonly others: readonly Adjustable[] };
}

type Candidate = Omit<SweepSetting, "parameter">;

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

/** A cluster that was built node by node has an entry for each, but its service's settings are varied together. */
function sharedCandidates({ data }: Outline, candidates: readonly Candidate[]): readonly Candidate[] {
	const serviceOf = ({ adjustable: { path } }: Candidate): string =>
		asText(rawAt(data, [...path.slice(0, path.indexOf("config")), "service"]));
	const ofServices = candidates.filter(
		({ adjustable: { path, input } }) => path.includes("config") && !input.includes("${"),
	);
	const groups = groupBy(ofServices, (candidate) => `${serviceOf(candidate)} ${candidate.adjustable.path.at(-1)}`);
	return groups.flatMap(([first, ...rest]) => {
		// A node cannot be its own peer, so the choices differ between entries.
		if (first?.entry === undefined || rest.length === 0 || first.adjustable.type.kind === "node") return [];
		const { entry, adjustable } = first;
		// With its default value, the parameter must leave the lab as it is.
		if (rest.some((other) => other.adjustable.input !== adjustable.input)) return [];
		const owner = `all ${serviceOf(first)} nodes`;
		const name = `all-${String(adjustable.path.at(-1))}`;
		const title = adjustable.title.replace(`(${shortLabel(entry)})`, () => `(${owner})`);
		const others = rest.map((other) => other.adjustable);
		return { entry, adjustable: { ...adjustable, name, title }, shared: { owner, others } };
	});
}

export function sweepSettings(outline: Outline, catalogue: Catalogue): readonly SweepSetting[] {
	const taken = new Set(mapsAt(outline.data, ["parameters"]).map(({ value }) => asText(value.name).toLowerCase()));
	const entries = (["node", "link", "region", "check"] as const).flatMap((kind) =>
		outline.entries.filter((entry) => entry.kind === kind).slice(0, entriesPerKindMax),
	);
	const settings: SweepSetting[] = [];
	const candidates = [...entries, undefined].flatMap((entry) =>
		adjustablesOf(outline, entry, catalogue).map((adjustable) => ({ entry, adjustable })),
	);
	// The shared ones come last, so that the others keep the names that they have in saved sweeps.
	for (const candidate of [...candidates, ...sharedCandidates(outline, candidates)]) {
		const proposed = candidate.adjustable;
		const adjustable = { ...proposed, name: freeName(proposed.name, (name) => taken.has(name.toLowerCase())) };
		const declaration = declareParameter(outline, adjustable);
		const parameter = declaration === undefined ? undefined : parameterSchema.parse(declaration);
		if (parameter === undefined || (parameter.type === "choice" && parameter.choices.length < 2)) continue;
		taken.add(adjustable.name.toLowerCase());
		settings.push({ ...candidate, parameter, adjustable });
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
	for (const { parameter, entry, adjustable, shared } of sweepSettings(outline, catalogue)) {
		if (!names.includes(parameter.name)) continue;
		const edits = makeParameterEdits(required(readOutline(text), "an edited lab is readable"), adjustable);
		const sharedEdits = shared?.others.map(({ edit }) => edit(`\${${parameter.name}}`)) ?? [];
		const result = applyEdit(text, [...sentenceResets(entry), ...edits, ...sharedEdits], catalogue);
		if (!result.isApplied)
			throw new QuorateError("usage", `“${parameter.title}” cannot be varied`, { advice: result.message });
		text = result.text;
	}
	return text + labText.slice(original.length);
}

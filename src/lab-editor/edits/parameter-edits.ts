/** Turns a setting or a check's limit into a parameter, and back. Neither changes what the lab does by default. Pure. */
import { type CheckForm, formatCheckForm, readCheckForm, unitOf } from "../../shared/check/check-form.ts";
import { resolveSentence } from "../../shared/check/check-sentence.ts";
import type { PlainValue } from "../../shared/codec.ts";
import { referencePattern } from "../../shared/lab/parameters.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { parameterSchema } from "../../shared/lab/schema.ts";
import { tryParseRatio } from "../../shared/text/quantities.ts";
import type { QuantityKind } from "../../shared/text/quantity-input.ts";
import { tryParseNumber } from "../../shared/text/typed-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../../shared/units.ts";
import { isJitter, quantityOf } from "../forms/field-quantity.ts";
import type { Catalogue, Field, FieldType, LabEdit, Outline, OutlineEntry } from "../model.ts";
import { entryOfPath } from "../outline.ts";
import {
	asList,
	asMap,
	asText,
	changeSets,
	isSameValue,
	type Located,
	mapsAt,
	type RawMap,
	rawAt,
} from "../raw-data.ts";
import { hasGeneratedSentence } from "./check-edits.ts";
import { freeName } from "./free-name.ts";
import { parameterUses } from "./rename-edits.ts";

/** A value of the lab that can be a parameter. */
export interface Adjustable {
	/** Of the value, or of the condition that contains it. */
	readonly path: Path;
	readonly type: FieldType;
	/** As written; empty if it is not set. */
	readonly input: string;
	/** The written value, or else the default. Undefined if the default is computed. */
	readonly value: PlainValue | undefined;
	/** Proposed for the parameter. */
	readonly name: string;
	readonly title: string;
	/** The edit that writes another value in its place. */
	edit(input: string): LabEdit;
}

/** These identify or describe an entry, and are no settings of the run. */
const descriptiveKeys: readonly string[] = ["name", "id", "title", "shows", "version", "topic", "place", "role"];
const adjustableKinds: readonly (OutlineEntry["kind"] | undefined)[] = [undefined, "node", "link", "region"];
const nameCharsMax = 56;
const titleCharsMax = 200;

/** An entry's label without the marks of groups and patterns: `web`, `balancer – web`. */
export const shortLabel = ({ label }: OutlineEntry): string => label.replace(/-?(\{n\}|\*)/g, "") || label;

function toName(words: string): string {
	const name = words.replace(/[^\w]+/g, "-").replace(/^[^A-Za-z]+|-$/g, "");
	return name.slice(0, nameCharsMax) || "value";
}

/** @returns undefined for a field that no parameter can stand for, such as a name or a list */
export function adjustableField(outline: Outline, field: Field): Adjustable | undefined {
	const { path, type, key, label, input } = field;
	const entry = entryOfPath(outline, path);
	const isOfService = path.includes("config");
	const isList = ["texts", "nodes", "servers", "weights", "serverWeights"].includes(type.kind);
	if (!adjustableKinds.includes(entry?.kind) || isList || (type.kind === "yaml" && !isJitter(field))) return undefined;
	if (!isOfService && descriptiveKeys.includes(key)) return undefined;
	const owner = [entry === undefined ? "" : shortLabel(entry), path[2] === "disk" ? "disk" : ""].join(" ").trim();
	const isCount = key === "count" && !isOfService;
	const title = isCount ? `Number of ${owner} nodes` : owner === "" ? label : `${label} (${owner})`;
	// The order of messages follows from `reorder`, and a service's default text is prose.
	const statedDefault = isOfService || key.endsWith("fifo") || key.includes(".") ? undefined : field.defaultText;
	return {
		path,
		type,
		input,
		value: rawAt(outline.data, path) ?? field.default ?? statedDefault,
		name: toName(`${owner} ${key}`),
		title: title.slice(0, titleCharsMax),
		// As a field, a region would move the node, although it stays where it is.
		edit: (next) =>
			key === "region" && !isOfService
				? { kind: "set", path, value: next }
				: { kind: "setField", path, type, input: next },
	};
}

const limitMax = 1_000_000_000;

function limitType(form: CheckForm): FieldType {
	switch (unitOf(form)) {
		case "us":
			return { kind: "duration", from: "0us" };
		case "ratio":
			return { kind: "number", from: 0, to: 1 };
		case "perSecond":
			return { kind: "number", from: 0, to: limitMax };
		case "count":
			return { kind: "integer", from: 0, to: limitMax };
		case "number":
			return { kind: "integer", from: -limitMax, to: limitMax };
	}
}

/** @returns undefined if the check has no limit, or does not fit the form */
export function adjustableLimit({ data }: Outline, entry: OutlineEntry): Adjustable | undefined {
	const path = [...entry.path, "expression"];
	const form = readCheckForm(asText(rawAt(data, path)));
	if (form === undefined || form.comparison === null) return undefined;
	const { operator, limit } = form.comparison;
	return {
		path,
		type: limitType(form),
		input: limit,
		value: limit,
		name: toName(`${entry.label} limit`),
		title: `Limit of the check ${entry.label}`.slice(0, titleCharsMax),
		edit: (next) => ({ kind: "set", path, value: formatCheckForm({ ...form, comparison: { operator, limit: next } }) }),
	};
}

/** A parameter has no type for these quantities, so it offers usual values as choices. */
const usualValues: { readonly [kind in QuantityKind]?: readonly string[] } = {
	bytes: ["16KiB", "64KiB", "256KiB", "1MiB", "16MiB", "64MiB", "1GiB"],
	bitRate: ["1Mbit/s", "10Mbit/s", "100Mbit/s", "1Gbit/s", "unlimited"],
	byteRate: ["1MB/s", "10MB/s", "100MB/s", "1GB/s", "unlimited"],
	drift: ["0ppm", "10ppm", "100ppm", "1000ppm", "10000ppm"],
};
const usualJitters: readonly string[] = ["none", "uniform 1ms", "uniform 10ms", "exponential 1ms", "exponential 10ms"];
const choicesMax = 50;

function choicesFor({ vertices }: Outline, adjustable: Adjustable): readonly string[] {
	const { type, path } = adjustable;
	if (type.kind === "choice") return type.choices;
	if (type.kind === "node")
		return vertices.filter(({ kind, entry }) => kind === "node" && entry.path[1] !== path[1]).map(({ name }) => name);
	return isJitter(adjustable) ? usualJitters : (usualValues[quantityOf(adjustable) ?? "number"] ?? []);
}

function durationDeclaration({ from, to }: Extract<FieldType, { kind: "duration" }>, value: PlainValue): RawMap {
	const text = typeof value === "number" ? formatDurationUs(value) : asText(value);
	const us = tryParseDurationUs(text);
	// A parameter of the type duration cannot be negative.
	if (us !== undefined && us < 0)
		return { type: "choice", choices: [text, "0s", formatDurationUs(-us)], default: text };
	const max = to ?? ((us ?? 0) > (tryParseDurationUs("1d") as number) ? "365d" : "1d");
	return { type: "duration", min: from.startsWith("-") ? "0us" : from, max, default: text };
}

function typeDeclaration(outline: Outline, adjustable: Adjustable, value: PlainValue): RawMap {
	const { type } = adjustable;
	const text = asText(value);
	switch (type.kind) {
		case "integer":
		case "number": {
			const isPercentage = text.endsWith("%") && tryParseRatio(text) !== undefined;
			const number = isPercentage ? text : (tryParseNumber(text) ?? text);
			return { type: type.kind, min: type.from, max: type.to, default: number };
		}
		case "duration":
			return durationDeclaration(type, value);
		case "boolean":
			return { type: "boolean", default: value };
		default: {
			const usual = choicesFor(outline, adjustable).slice(0, choicesMax - 1);
			return { type: "choice", choices: usual.includes(text) ? usual : [text, ...usual], default: text };
		}
	}
}

/** @returns undefined unless the setting has a valid value or a known default, and uses no parameter yet */
export function declareParameter(outline: Outline, adjustable: Adjustable): RawMap | undefined {
	const { name, title, value, input } = adjustable;
	if (value === undefined || typeof value === "object" || input.includes("${")) return undefined;
	const declaration = { name, title, ...typeDeclaration(outline, adjustable, value) };
	return parameterSchema.safeParse(declaration).success ? declaration : undefined;
}

/** @returns no edits if `declareParameter` has no declaration */
export function makeParameterEdits(outline: Outline, adjustable: Adjustable): readonly LabEdit[] {
	const names = mapsAt(outline.data, ["parameters"]).map(({ value }) => asText(value.name).toLowerCase());
	const name = freeName(adjustable.name, (candidate) => names.includes(candidate.toLowerCase()));
	const declaration = declareParameter(outline, { ...adjustable, name });
	if (declaration === undefined) return [];
	return [{ kind: "set", path: ["parameters", names.length], value: declaration }, adjustable.edit(`\${${name}}`)];
}

/** The parameter that is the whole value. */
export function parameterOf({ data }: Outline, input: string): Located<RawMap> | undefined {
	return mapsAt(data, ["parameters"]).find(({ value }) => input === `\${${asText(value.name)}}`);
}

const isSetByVariant = (data: PlainValue, name: string): boolean =>
	changeSets(data).some(({ value }) => Object.hasOwn(asMap(value.parameters), name));

/** Such a sentence loses its references together with its condition. */
const isGeneratedSentence = (data: PlainValue, path: Path, catalogue: Catalogue): boolean =>
	path[0] === "checks" && path[2] === "shows" && hasGeneratedSentence(asMap(rawAt(data, path.slice(0, 2))), catalogue);

/** Writes the parameter's default in its place. Removes the parameter, unless another value or a variant uses it. */
export function fixValueEdits(outline: Outline, adjustable: Adjustable, catalogue: Catalogue): readonly LabEdit[] {
	const { data } = outline;
	const parameter = parameterOf(outline, adjustable.input);
	if (parameter === undefined) return [];
	const name = asText(parameter.value.name);
	const isOwn = (path: Path): boolean =>
		isSameValue(path, adjustable.path) || isGeneratedSentence(data, path, catalogue);
	const isUsedElsewhere =
		parameterUses(data, name).some(({ path }) => !isOwn(path)) ||
		asText(rawAt(data, adjustable.path)).split(adjustable.input).length > 2 ||
		isSetByVariant(data, name);
	const isLast = asList(rawAt(data, ["parameters"])).length === 1;
	const removal: LabEdit = { kind: "remove", path: isLast ? ["parameters"] : parameter.path };
	return [adjustable.edit(asText(parameter.value.default)), ...(isUsedElsewhere ? [] : [removal])];
}

/** The field for the default of the parameter that is a field's whole value; undefined if it has another value. */
export function defaultField(outline: Outline, field: Field): Field | undefined {
	const parameter = parameterOf(outline, field.input);
	if (parameter === undefined) return undefined;
	const { type, choices } = parameter.value;
	const choiceLabels = field.type.kind === "choice" ? field.type.labels : undefined;
	const choiceType: FieldType = { kind: "choice", choices: asList(choices).map(asText), labels: choiceLabels ?? {} };
	return {
		...field,
		path: [...parameter.path, "default"],
		type: type === "choice" ? choiceType : field.type,
		input: asText(parameter.value.default),
		isRequired: true,
	};
}

/** A text as a run shows it if no parameter is changed. */
function withDefaults(outline: Outline, text: string): string {
	return text.replace(referencePattern, (reference) => {
		const parameter = parameterSchema.safeParse(parameterOf(outline, reference)?.value);
		return parameter.success ? String(parameter.data.default) : reference;
	});
}

/** @param shows by default the check's own sentence */
export function defaultSentence(
	outline: Outline,
	{ path, label }: OutlineEntry,
	catalogue: Catalogue,
	shows?: string,
): string {
	const check = asMap(rawAt(outline.data, path));
	const written = { expression: asText(check.expression), shows: shows ?? asText(check.shows) };
	return resolveSentence(written, (text) => withDefaults(outline, text), catalogue) || label;
}

/** A parameter that only this check's limit uses goes with it. */
export function removeCheckEdits(outline: Outline, entry: OutlineEntry, catalogue: Catalogue): readonly LabEdit[] {
	const limit = adjustableLimit(outline, entry);
	const edits = limit === undefined ? [] : fixValueEdits(outline, limit, catalogue);
	return [...edits, { kind: "remove", path: entry.path }];
}

/**
 * Writes a parameter's default wherever it is used, so that it can be removed.
 * @returns no edits if the parameter is invalid, or if a variant depends on another value of it
 */
export function inlineParameterEdits({ data }: Outline, path: Path, catalogue: Catalogue): readonly LabEdit[] {
	const parameter = parameterSchema.safeParse(rawAt(data, path)).data;
	if (parameter === undefined || isSetByVariant(data, parameter.name)) return [];
	const reference = `\${${parameter.name}}`;
	return parameterUses(data, parameter.name)
		.filter((use) => !isGeneratedSentence(data, use.path, catalogue))
		.map((use) => ({
			kind: "set",
			path: use.path,
			value:
				use.value === reference ? parameter.default : use.value.replaceAll(reference, () => String(parameter.default)),
		}));
}

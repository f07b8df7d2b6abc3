/**
 * Resolves lab parameters (default, then variant, then user) and substitutes them. A lone `${servers}` becomes the typed value;
 * inside a string it is interpolated. There is no expression language. Pure.
 */
import type { PlainValue } from "../codec.ts";
import { QuorateError } from "../errors.ts";
import { suggestionHint } from "../nearest.ts";
import { tryParseRatio } from "../quantities.ts";
import { digitsHint, isAmbiguousNumber, normaliseLine, typoHint } from "../typed-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../units.ts";
import type { Path } from "./problems.ts";
import type { ParameterFile } from "./schema.ts";
import { describeValue, type Entry } from "./shape.ts";
import type { LabSource } from "./source.ts";

export type ParameterValue = number | string | boolean;
export type ParameterValues = { readonly [name: string]: ParameterValue };

/**
 * Validates a value against its parameter.
 * @returns the canonical value, or an error message
 */
function validateValue(parameter: ParameterFile, input: PlainValue | undefined): { readonly value: ParameterValue } | string {
	const value = typeof input === "string" && input.endsWith("%") ? fromPercent(parameter, input) : input;
	switch (parameter.type) {
		case "integer":
		case "number": {
			const kind = parameter.type === "integer" ? "a whole number" : "a number";
			const hasRightType = typeof value === "number" && (parameter.type === "number" || Number.isSafeInteger(value));
			if (!hasRightType || value < parameter.min || value > parameter.max) return `expected ${kind} from ${parameter.min} to ${parameter.max}`;
			return { value };
		}
		case "duration": {
			const us = typeof value === "string" ? tryParseDurationUs(value) : undefined;
			const [min, max] = [tryParseDurationUs(parameter.min) ?? 0, tryParseDurationUs(parameter.max) ?? 0];
			if (us === undefined || us < min || us > max) return `expected a duration from ${parameter.min} to ${parameter.max}`;
			return { value: formatDurationUs(us) };
		}
		case "choice":
			if (typeof value !== "string" || !parameter.choices.includes(value)) return `expected one of ${parameter.choices.join(", ")}`;
			return { value };
		case "boolean":
			return typeof value === "boolean" ? { value } : "expected true or false";
	}
}

/** Converts `10%` to 0.1, but only for parameters whose maximum is at most 1. */
function fromPercent(parameter: ParameterFile, text: string): number | string {
	return parameter.type === "number" && parameter.max <= 1 ? (tryParseRatio(text) ?? text) : text;
}

/** Converts the text of `--set servers=7` to the parameter's type; returns it unchanged if that fails. */
function fromText(parameter: ParameterFile, text: string): PlainValue {
	if (parameter.type === "boolean") return text.toLowerCase() === "true" ? true : text.toLowerCase() === "false" ? false : text;
	if (parameter.type !== "integer" && parameter.type !== "number") return text;
	const isNumber = /^[+-]?\d+(\.\d+)?(e[+-]?\d+)?$/.test(text) && !isAmbiguousNumber(text);
	return isNumber ? Number(text) : text;
}

/** Reports duplicate parameters and invalid defaults. */
export function checkParameters(source: LabSource, parameters: readonly Entry<ParameterFile>[]): void {
	const seen = new Set<string>();
	for (const { value: parameter, path } of parameters) {
		if (seen.has(parameter.name)) source.report([...path, "name"], `duplicate parameter: ${parameter.name}`);
		seen.add(parameter.name);
		const validated = validateValue(parameter, parameter.default);
		if (typeof validated === "string") source.report([...path, "default"], `${validated}; found ${describeValue(parameter.default)}`);
	}
}

/** Applies a variant's values to the defaults, and reports unknown names and invalid values. */
export function resolveVariantValues(
	source: LabSource,
	parameters: readonly Entry<ParameterFile>[],
	overrides: ParameterValues,
	path: Path,
): Map<string, ParameterValue> {
	const values = new Map<string, ParameterValue>();
	for (const { value: parameter } of parameters) {
		const validated = validateValue(parameter, parameter.default);
		values.set(parameter.name, typeof validated === "string" ? parameter.default : validated.value);
	}
	for (const [name, value] of Object.entries(overrides)) {
		const parameter = parameters.find((entry) => entry.value.name === name)?.value;
		if (parameter === undefined) {
			source.reportKey(path, name, `unknown parameter: ${name}${suggestionHint(name, [...values.keys()])}`);
			continue;
		}
		const validated = validateValue(parameter, value);
		if (typeof validated === "string") source.report([...path, name], `${validated} for ${name}; found ${describeValue(value)}`);
		else values.set(name, validated.value);
	}
	return values;
}

/**
 * Applies the user's values to `values` in place.
 * @throws QuorateError `usage` for an unknown name or an invalid value
 */
export function overrideValues(
	parameters: readonly Entry<ParameterFile>[],
	values: Map<string, ParameterValue>,
	overrides: { readonly [name: string]: string },
): void {
	for (const [name, input] of Object.entries(overrides)) {
		const text = normaliseLine(input).trim();
		const parameter = parameters.find((entry) => entry.value.name === name)?.value;
		if (parameter === undefined) throw new QuorateError("usage", `unknown parameter: ${name}${suggestionHint(name, [...values.keys()])}`);
		const validated = validateValue(parameter, fromText(parameter, text));
		if (typeof validated === "string") {
			const advice = isAmbiguousNumber(text) ? `; type ${text.replaceAll(".", "")} or ${Number.parseInt(text, 10)}` : digitsHint(text) || typoHint(text);
			throw new QuorateError("usage", `${validated} for ${name} (${parameter.title}); found ${describeValue(text)}${advice}`);
		}
		values.set(name, validated.value);
	}
}

export const referencePattern = /\$\{([^{}]*)\}/g;

/** Replaces every `${name}` in a value, and reports unknown names. */
export function substitute(source: LabSource, value: PlainValue, path: Path, values: ReadonlyMap<string, ParameterValue>): PlainValue {
	if (typeof value === "string") return substituteText(source, value, path, values);
	if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
	if (isList(value)) return value.map((item, index) => substitute(source, item, [...path, index], values));
	return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, substitute(source, item, [...path, key], values)]));
}

function isList(value: PlainValue): value is readonly PlainValue[] {
	return Array.isArray(value);
}

function substituteText(source: LabSource, text: string, path: Path, values: ReadonlyMap<string, ParameterValue>): PlainValue {
	const soleName = /^\$\{([^{}]*)\}$/.exec(text)?.[1];
	if (soleName !== undefined && values.has(soleName)) return values.get(soleName) as ParameterValue;
	return text.replace(referencePattern, (reference, name: string) => {
		const value = values.get(name);
		if (value !== undefined) return String(value);
		source.report(path, `unknown parameter: "${name}"${suggestionHint(name, [...values.keys()])}`);
		return reference;
	});
}

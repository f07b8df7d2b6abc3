/** The values that a sweep tries for one parameter, as the fields of its form. Pure. */
import { InvalidRangeError, parseValueList } from "../../../../shared/batch/value-list.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { ParameterDescription } from "../../../../shared/lab/describe.ts";
import type { QuantityKind } from "../../../../shared/text/quantity-input.ts";
import { normaliseNumber } from "../../../../shared/text/typed-text.ts";
import { formatDurationUs, parseDurationUs } from "../../../../shared/units.ts";
import { strings } from "../../../strings.ts";

const labels = strings.sweep;

/** Has the fields of both modes, so that switching between them loses nothing. */
export interface Variation {
	readonly name: string;
	readonly mode: "range" | "list";
	readonly first: string;
	readonly last: string;
	readonly step: string;
	readonly values: readonly string[];
}

export function choicesOf(parameter: ParameterDescription): readonly string[] | undefined {
	return parameter.type === "choice" ? parameter.choices : parameter.type === "boolean" ? ["true", "false"] : undefined;
}

export function quantityOf(parameter: ParameterDescription): QuantityKind {
	if (parameter.type === "duration") return "duration";
	return parameter.type === "number" && parameter.min >= 0 && parameter.max <= 1 ? "ratio" : "number";
}

function listVariation(name: string, values: readonly string[]): Variation {
	return { name, mode: "list", first: values[0] ?? "", last: values.at(-1) ?? "", step: "", values };
}

/** @param text a value list of a specification: `3..9`, `1s,2s` */
export function variationOf(name: string, text: string): Variation {
	const [, first, last, step = ""] = /^([^,:]+?)\.\.([^,:]+)(?::([^,:]+))?$/.exec(text) ?? [];
	if (first === undefined || last === undefined) return listVariation(name, text.split(","));
	return { name, mode: "range", first, last, step, values: [first, last] };
}

/** A whole number up to this one is tried in steps of one. */
const countedMax = 10;
const countedMin = 5;
const ratioUnit = 0.01;
const durationUnitUs = 1_000;

/** Half, the same and double, within the limits. Zero is followed by one and ten units instead. */
function valuesAround(value: number, { min, max, unit }: Record<"min" | "max" | "unit", number>): readonly number[] {
	const values = value === 0 ? [0, unit, 10 * unit] : [value / 2, value, value * 2];
	return values.map((candidate) => Math.min(max, Math.max(min, candidate)));
}

/** Values near the parameter's default, to start from. */
export function proposeVariation(parameter: ParameterDescription): Variation {
	const { name } = parameter;
	const list = (values: readonly string[]): Variation => listVariation(name, [...new Set(values)]);
	switch (parameter.type) {
		case "choice":
		case "boolean":
			return list(choicesOf(parameter) ?? []);
		case "duration": {
			const limits = { min: parseDurationUs(parameter.min), max: parseDurationUs(parameter.max), unit: durationUnitUs };
			const values = valuesAround(parseDurationUs(parameter.default), limits).map(Math.round).map(formatDurationUs);
			return { ...list(values), step: values.find((value) => parseDurationUs(value) > 0) ?? "" };
		}
		case "number": {
			const values = valuesAround(parameter.default, { ...parameter, unit: parameter.max <= 1 ? ratioUnit : 1 });
			return { ...list(values.map(String)), step: String(values.find((value) => value > 0) ?? "") };
		}
		case "integer": {
			const { min, max, default: value } = parameter;
			const around = list(valuesAround(value, { min, max, unit: 1 }).map((near) => String(Math.round(near))));
			if (value < 0 || value > countedMax) return around;
			const last = Math.min(max, Math.max(countedMin, 2 * value));
			return { ...around, mode: "range", first: String(Math.max(min, 0)), last: String(last) };
		}
	}
}

/** The value list for a specification. @throws QuorateError `usage` */
export function valueListOf({ mode, first, last, step, values }: Variation, parameter: ParameterDescription): string {
	const { title } = parameter;
	const isChoice = choicesOf(parameter) !== undefined;
	const fields = (mode === "range" ? [first, last, step] : values).map((text) =>
		isChoice ? text : normaliseNumber(text.trim()),
	);
	const filled = fields.filter((text) => text !== "");
	if (!isChoice && filled.some((text) => text.includes(","))) throw new QuorateError("usage", labels.oneNumber(title));
	if (mode === "list") {
		if (filled.length === 0) throw new QuorateError("usage", labels.noValues(title));
		return filled.join(",");
	}
	if (fields[0] === "" || fields[1] === "") throw new QuorateError("usage", labels.openRange(title));
	const range = `${fields[0]}..${fields[1]}${fields[2] === "" ? "" : `:${fields[2]}`}`;
	try {
		parseValueList({ ...parameter, name: `“${title}”` }, range);
	} catch (error) {
		// The advice explains the syntax of a range, which the form does not show.
		throw error instanceof InvalidRangeError
			? new QuorateError("usage", labels.invalidRange(title, error.problem))
			: error;
	}
	return range;
}

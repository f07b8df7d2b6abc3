/** Tests an occurrence against the names and fields of a selector, and fills labels. Pure. */
import { getFieldByPath, matchesFields } from "../../../shared/check/fact-fields.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { oneLine, preview } from "../../../shared/events/preview.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { formatDurationText, formatTimeOfDay } from "../../../shared/time-text.ts";
import type { Occurrence } from "./occurrences.ts";
import { isName, type Selector } from "./selector.ts";
import { namePattern, walkthroughLimits } from "./walkthrough.ts";

/** What each name stands for. A node is bound by its name, so that it equals a field that names it. */
export type Bindings = ReadonlyMap<string, string>;

const labelPartPattern = new RegExp(`\\{(clock )?([\\w.]+)\\}|${namePattern.source}`, "g");

function readField({ body, labelledBody }: Occurrence, path: string): PlainValue | undefined {
	const fields = [getFieldByPath(labelledBody, path), getFieldByPath(body, path), path === "value" ? body : undefined];
	return fields.find((field) => field !== undefined);
}

const valueText = (value: PlainValue): string => (typeof value === "string" ? value : preview(value));

/** @returns the bindings with the selector's new names, or null if the occurrence does not match */
export function bind(selector: Selector, occurrence: Occurrence, bindings: Bindings, plan: Plan): Bindings | null {
	let result = bindings;
	const unify = (name: string, value: string | undefined, isNode = false): boolean => {
		if (value === undefined || result.has(name)) return value !== undefined && result.get(name) === value;
		if (isNode && [...result.values()].includes(value)) return false;
		result = new Map(result).set(name, value);
		return true;
	};
	const hasNames = selector.names.every(({ property, name }) =>
		property === "node" || property === "to"
			? unify(name, plan.nodes[occurrence[property]]?.name, true)
			: unify(name, occurrence[property]),
	);
	const hasFields =
		hasNames &&
		selector.fields.every(({ path, value, isNegated }) => {
			const field = readField(occurrence, path);
			if (field === undefined) return isNegated;
			if (value === null) return matchesFields({ field }, [{ field: "field", value }]);
			if (isNegated) return valueText(field) !== (isName(value) ? result.get(value) : value);
			return isName(value) ? unify(value, valueText(field)) : valueText(field) === value;
		});
	return hasFields ? result : null;
}

/** @returns the label, or the first field or name in it that has no value */
export function fillLabel(
	label: string,
	occurrence: Occurrence,
	bindings: Bindings,
): string | { readonly missing: string } {
	let missing: string | undefined;
	const filled = label.replace(labelPartPattern, (part, clock: string | undefined, path: string | undefined) => {
		const value = path === undefined ? bindings.get(part) : readField(occurrence, path);
		if (value === undefined) missing ??= part;
		if (typeof value !== "number") return valueText(value ?? "");
		if (clock !== undefined) return formatTimeOfDay(value);
		// Three significant digits, like the values in a lesson's text.
		return path?.endsWith("Us") ? formatDurationText(Number(value.toPrecision(3))) : valueText(value);
	});
	return missing === undefined ? oneLine(filled, walkthroughLimits.labelChars) : { missing };
}

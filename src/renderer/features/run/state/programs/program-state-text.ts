/** Formats and compares the JSON that programs show and send. Pure. */

import type { PlainValue } from "../../../../../shared/codec.ts";
import { oneLine, preview, type Spelling } from "../../../../../shared/events/preview.ts";
import { hasFields, type JsonFields } from "../../../../../shared/events/program-messages.ts";
import { pluralise } from "../../../../../shared/plural.ts";
import { inflectNoun } from "../../../../../teaching/lesson/text/noun-after-number.ts";

const valueCharsMax = 200;
/** About one line of a panel. A shorter value is never cut. */
const unchangedCharsMax = 60;
const depthMax = 4;

export interface FieldText {
	readonly name: string;
	readonly text: string;
}

/** One field of a state, before and after a step. */
export type FieldChange = { readonly name: string } & (
	| { readonly kind: "same" | "added" | "removed"; readonly text: string }
	| { readonly kind: "changed"; readonly before: string; readonly text: string }
	/** A long list, of which only the difference is shown. */
	| { readonly kind: "items"; readonly added: string; readonly removed: string; readonly length: number }
);

/** A value that is not an object becomes a single field without a name. */
function parseFields(json: string | null): JsonFields {
	const value = json === null ? null : (JSON.parse(json) as PlainValue);
	return hasFields(value) ? value : value === null ? {} : { "": value };
}

/** The last items that fit, because a log grows at its end. The newest is always there, if only in part. */
function newestItems(
	items: readonly PlainValue[],
	spell: Spelling,
	charsMax: number,
): { readonly text: string; readonly isCut: boolean } {
	const texts: string[] = [];
	for (const item of items.toReversed()) {
		const text = preview(item, charsMax, spell);
		if (texts.length > 0 && [text, ...texts].join(", ").length > charsMax)
			return { text: ["…", ...texts].join(", "), isCut: true };
		texts.unshift(text);
	}
	return { text: texts.join(", "), isCut: false };
}

/** A program's runtime ends a very long list with an item such as "… 50 more". */
function countItems(items: readonly PlainValue[]): number {
	const last = items.at(-1);
	const omitted = typeof last === "string" ? /^… (\d+) more$/.exec(last)?.[1] : undefined;
	return omitted === undefined ? items.length : items.length - 1 + Number(omitted);
}

function valueText(value: PlainValue | undefined, spell: Spelling, charsMax = valueCharsMax): string {
	if (!Array.isArray(value)) return preview(value ?? null, charsMax, spell);
	const whole = newestItems(value, spell, charsMax);
	if (!whole.isCut) return `[${whole.text}]`;
	const count = pluralise(countItems(value), "item");
	return `${count} [${newestItems(value, spell, charsMax - `${count} […, ]`.length).text}]`;
}

const unchanged = (name: string, value: PlainValue, spell: Spelling): FieldChange => ({
	name,
	kind: "same",
	text: valueText(value, spell, unchangedCharsMax),
});
const nameText = (name: string): string => oneLine(name, 60);

export function fieldTexts(json: string | null, spell: Spelling = String): readonly FieldText[] {
	const fields = Object.entries(parseFields(json));
	return fields.map(([name, value]) => ({ name: nameText(name), text: valueText(value, spell) }));
}

function briefField(name: string, value: PlainValue, spell: Spelling): string {
	if (value === true && name !== "") return name;
	if (value === null || typeof value === "boolean") return `${name} ${spell(value)}`;
	if (typeof value !== "object") return `${name} ${oneLine(String(value), 24)}`;
	const count = String(Object.keys(value).length);
	// A count before a name such as `867` would read as one number.
	if (/^\d/.test(name)) return `${name}: …`;
	return `${count} ${inflectNoun(count, name, { language: "en" })}`;
}

/**
 * A state in a few characters per field, for the topology: lists and objects are counted, as in `3 votes`. Flags that
 * are set come first, because they tell the nodes apart and often only one field fits.
 */
export function stateCaption(json: string | null, spell: Spelling = String): string {
	const fields = Object.entries(parseFields(json)).toSorted(([, a], [, b]) => Number(b === true) - Number(a === true));
	return fields
		.slice(0, 4)
		.map(([name, value]) => briefField(oneLine(name, 24), value, spell).trim())
		.join(" · ");
}

/** The items of `list` that `other` lacks, counting repetitions. */
function subtract(list: readonly PlainValue[], other: readonly PlainValue[]): readonly PlainValue[] {
	const counts = new Map<string, number>();
	for (const key of other.map((item) => JSON.stringify(item))) counts.set(key, (counts.get(key) ?? 0) + 1);
	return list.filter((item) => {
		const key = JSON.stringify(item);
		counts.set(key, (counts.get(key) ?? 0) - 1);
		return (counts.get(key) ?? 0) < 0;
	});
}

const shortListCharsMax = 10;

function compareValue(
	name: string,
	{ before, after }: { readonly before: PlainValue; readonly after: PlainValue },
	depth: number,
	spell: Spelling,
): readonly FieldChange[] {
	const beforeJson = JSON.stringify(before);
	const afterJson = JSON.stringify(after);
	if (beforeJson === afterJson) return [unchanged(name, after, spell)];
	if (hasFields(before) && hasFields(after) && depth < depthMax) {
		const fields = compareFields({ before, after }, `${name}.`, depth + 1, spell);
		const changes = fields.filter(({ kind }) => kind !== "same");
		return changes.length > 0 ? changes : [unchanged(name, after, spell)];
	}
	if (
		Array.isArray(before) &&
		Array.isArray(after) &&
		Math.max(beforeJson.length, afterJson.length) > shortListCharsMax
	) {
		const [added, removed] = [subtract(after, before), subtract(before, after)].map(
			(items) => newestItems(items, spell, valueCharsMax).text,
		) as [string, string];
		if (added !== "" || removed !== "") return [{ name, kind: "items", added, removed, length: countItems(after) }];
	}
	return [{ name, kind: "changed", before: valueText(before, spell), text: valueText(after, spell) }];
}

function compareFields(
	{ before, after }: { readonly before: JsonFields; readonly after: JsonFields },
	prefix: string,
	depth: number,
	spell: Spelling,
): readonly FieldChange[] {
	return [...new Set([...Object.keys(after), ...Object.keys(before)])].flatMap((field): readonly FieldChange[] => {
		const name = prefix + nameText(field);
		if (!Object.hasOwn(before, field)) return [{ name, kind: "added", text: valueText(after[field], spell) }];
		if (!Object.hasOwn(after, field)) return [{ name, kind: "removed", text: valueText(before[field], spell) }];
		return compareValue(name, { before: before[field] as PlainValue, after: after[field] as PlainValue }, depth, spell);
	});
}

const onlyField = (fields: JsonFields, field: string): JsonFields =>
	Object.hasOwn(fields, field) ? { [field]: fields[field] as PlainValue } : {};

/**
 * The changed fields first. A changed object is listed by its changed fields, as `votes.n1` with the `field` `votes`.
 */
export function compareStates(
	{ before, after }: { readonly before: string | null; readonly after: string | null },
	spell: Spelling = String,
): readonly (FieldChange & { readonly field: string })[] {
	const [earlier, later] = [parseFields(before), parseFields(after)];
	const changes = [...new Set([...Object.keys(later), ...Object.keys(earlier)])].flatMap((field) =>
		compareFields({ before: onlyField(earlier, field), after: onlyField(later, field) }, "", 0, spell).map(
			(change) => ({ ...change, field }),
		),
	);
	return [...changes.filter(({ kind }) => kind !== "same"), ...changes.filter(({ kind }) => kind === "same")];
}

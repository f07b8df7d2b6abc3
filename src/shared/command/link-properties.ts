/** The link properties that `set link` can change at run time, with their grammar. Pure. */
import type { LinkModel, Plan } from "../plan/plan.ts";
import { formatBitsPerSecond, formatRatio, tryParseBitsPerSecond, tryParseRatio } from "../text/quantities.ts";
import type { Cursor } from "../text/scanner.ts";
import { formatDurationUs, tryParseDurationUs } from "../units.ts";
import { checkRange } from "./command-targets.ts";

/** See `LinkModel` for the units. */
export const linkProperties = [
	"floorUs",
	"jitterUs",
	"lossRatio",
	"duplicateRatio",
	"corruptRatio",
	"reorderRatio",
	"bitsPerSecond",
	"filter",
] as const;
export type LinkProperty = (typeof linkProperties)[number];

/** A field of the latest fact with this name. */
export interface FactField {
	readonly fact: string;
	readonly field: string;
}

export interface LinkSetting {
	readonly property: LinkProperty;
	/** `jitterUs` is a uniform jitter of 0 to this value. Null restores the value of the lab. */
	readonly value: number | null;
	/** Only in a template: replaces `value` when the command takes effect. */
	readonly source?: FactField;
}

interface PropertyRule {
	readonly parse: (text: string) => number | undefined;
	readonly format: (value: number) => string;
	readonly expected: string;
	readonly min: number;
	readonly max: number;
	readonly rangeText: string;
}

/** Maximum message delay: one day. */
export const delayUsMax = 86_400_000_000;
/** 1,000 Gbit/s. */
const bitsPerSecondMax = 1_000_000_000_000;

const ratioRule: PropertyRule = {
	parse: tryParseRatio,
	format: formatRatio,
	expected: "a ratio from 0 to 1, such as 0.1 or 10%",
	min: 0,
	max: 1,
	rangeText: "0 to 1",
};
const durationRule = (min: number, rangeText: string): PropertyRule => ({
	parse: tryParseDurationUs,
	format: formatDurationUs,
	expected: "a duration such as 5ms",
	min,
	max: delayUsMax,
	rangeText,
});
const propertyRules: { readonly [property in LinkProperty]: PropertyRule } = {
	floorUs: durationRule(1, "at least 1us and at most a day"),
	jitterUs: durationRule(0, "0us to a day"),
	lossRatio: ratioRule,
	duplicateRatio: ratioRule,
	corruptRatio: ratioRule,
	reorderRatio: ratioRule,
	bitsPerSecond: {
		parse: tryParseBitsPerSecond,
		format: formatBitsPerSecond,
		expected: "a rate such as 100Mbit/s, or unlimited",
		min: 0,
		max: bitsPerSecondMax,
		rangeText: "at most 1000Gbit/s",
	},
	filter: {
		parse: (text) => (/^(0|[1-9]\d*)$/.test(text) ? Number(text) : undefined),
		format: String,
		expected: "a whole number such as 482913, or 0 for no filter",
		min: 0,
		max: Number.MAX_SAFE_INTEGER,
		rangeText: `at most ${Number.MAX_SAFE_INTEGER}`,
	},
};

/** The property names of lab files are accepted too. */
const propertyAliases: { readonly [alias: string]: LinkProperty } = {
	latency: "floorUs",
	jitter: "jitterUs",
	loss: "lossRatio",
	duplicate: "duplicateRatio",
	corrupt: "corruptRatio",
	reorder: "reorderRatio",
	bandwidth: "bitsPerSecond",
};

/** The name of a property in lab files, such as `latency` for `floorUs`. Any other word is returned unchanged. */
export function labFileWordOf(word: string): string {
	return Object.entries(propertyAliases).find(([, property]) => property === word)?.[0] ?? word;
}

function takeFactField(cursor: Cursor, plan: Plan): FactField {
	const fact = cursor.expectWord("the name of a fact");
	if (!plan.names.includes(fact.text)) cursor.fail(fact, "the name of a fact", plan.names);
	return { fact: fact.text, field: cursor.expectWord("a field of the fact, such as value").text };
}

export function takeLinkProperty(cursor: Cursor, plan: Plan): LinkSetting {
	const token = cursor.expectWord("a property of the link", linkProperties);
	const property =
		linkProperties.find((name) => name === token.text) ??
		(Object.hasOwn(propertyAliases, token.text) ? propertyAliases[token.text] : undefined);
	if (property === undefined) cursor.fail(token, "a property of the link", linkProperties);
	if (cursor.takeWord("default")) return { property, value: null };
	if ((property === "filter" || property === "floorUs") && cursor.takeWord("latest"))
		return { property, value: null, source: takeFactField(cursor, plan) };
	const rule = propertyRules[property];
	const valueToken = cursor.peek();
	const value = cursor.expectQuantity(rule.parse, rule.expected);
	checkRange(cursor, valueToken, value, rule);
	return { property, value };
}

export function formatLinkProperty({ property, value, source }: LinkSetting): string {
	if (source !== undefined) return `${property} latest ${source.fact} ${source.field}`;
	return `${property} ${value === null ? "default" : propertyRules[property].format(value)}`;
}

/** Suggestions for the next word of `PROPERTY VALUE`. */
export function completeLinkProperty(words: readonly string[]): readonly string[] {
	const [property, value] = words;
	if (property === undefined) return linkProperties;
	if (value !== undefined) return [];
	if (property === "filter") return ["482913", "0"];
	if (property === "bitsPerSecond") return ["10Mbit/s", "100Mbit/s", "unlimited"];
	return property === "floorUs" || property === "jitterUs" ? ["1ms", "10ms", "100ms"] : ["0", "0.01", "0.1", "1"];
}

export function parseLinkProperty(name: unknown): LinkProperty | undefined {
	return linkProperties.find((property) => property === name);
}

/** Whether `value` is the link's planned value, so that setting it is a repair. */
export function isPlannedValue(model: LinkModel, property: LinkProperty, value: number): boolean {
	if (property !== "jitterUs") return (model[property] ?? 0) === value;
	const { jitter } = model;
	return (
		(jitter.kind === "uniform" && jitter.maxUs === value) ||
		(jitter.kind === "constant" && jitter.us === 0 && value === 0)
	);
}

/** Whether a command that sets this value makes the link behave differently from the lab's. */
export function changesLinkModel(model: LinkModel, property: LinkProperty, value: number): boolean {
	// A FIFO link reorders only after a command, whatever its ratio in the lab.
	return property === "reorderRatio" && model.fifo ? value !== 0 : !isPlannedValue(model, property, value);
}

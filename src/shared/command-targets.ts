/**
 * Shared productions of the command grammar: targets, links and quantities. Each `take...` function consumes tokens from the cursor
 * or throws a GrammarError. Pure.
 */
import { type LinkDirection, type LinkProperty, linkProperties } from "./command.ts";
import { abbreviateList, closestMatch } from "./nearest.ts";
import type { Plan } from "./plan.ts";
import { planIndexOf } from "./plan-index.ts";
import { formatBitsPerSecond, formatRatio, tryParseBitsPerSecond, tryParseRatio } from "./quantities.ts";
import type { Cursor, Token } from "./scanner.ts";
import { formatDurationUs, tryParseDurationUs } from "./units.ts";

const targetExpected = "a node, a pattern such as web-* or a @region";

function failTarget(cursor: Cursor, token: Token, plan: Plan): never {
	const { text, at } = token;
	const index = planIndexOf(plan);
	if (text.startsWith("@")) {
		if (plan.regions.includes(text.slice(1))) cursor.failAt(at, `no node is in the region ${text.slice(1)}`);
		cursor.fail(
			token,
			"@ and the name of a region",
			plan.regions.map((region) => `@${region}`),
		);
	}
	if (text.includes("*")) cursor.failAt(at, `no node matches ${text}; nodes: ${abbreviateList(index.nodeNames)}`);
	if (index.vertexOf(text) !== undefined)
		cursor.failAt(at, `${text} is a switch or a region, not a node${plan.regions.includes(text) ? `; write @${text} for its nodes` : ""}`);
	const suggestion = closestMatch(text, index.nodeNames);
	cursor.failAt(at, `node not found: "${text}"${suggestion === undefined ? `; nodes: ${abbreviateList(index.nodeNames)}` : `; did you mean ${suggestion}?`}`);
}

/** Parses one target into a non-empty, ascending list of nodes. */
function takeTarget(cursor: Cursor, plan: Plan): readonly number[] {
	const token = cursor.peek();
	if (token.kind !== "word") cursor.fail(token, targetExpected, planIndexOf(plan).nodeNames);
	const nodes = planIndexOf(plan).nodesMatching(token.text);
	if (nodes.length === 0) failTarget(cursor, token, plan);
	cursor.next();
	return nodes;
}

/** Parses one or more targets into distinct, ascending nodes. Stops before a token for which `isTerminator` is true. */
export function takeTargets(cursor: Cursor, plan: Plan, isTerminator: (token: Token) => boolean = () => false): readonly number[] {
	const nodes = new Set(takeTarget(cursor, plan));
	while (cursor.peek().kind === "word" && !isTerminator(cursor.peek())) for (const node of takeTarget(cursor, plan)) nodes.add(node);
	return [...nodes].sort((a, b) => a - b);
}

/** Parses a target that must match exactly one node. */
export function takeNode(cursor: Cursor, plan: Plan): number {
	const token = cursor.peek();
	const nodes = takeTarget(cursor, plan);
	if (nodes.length > 1) cursor.failAt(token.at, `expected one node, but ${token.text} stands for ${nodes.length}`);
	return nodes[0] as number;
}

function takeVertex(cursor: Cursor, plan: Plan): number {
	const index = planIndexOf(plan);
	const token = cursor.expectWord("the name of a node, switch or region", index.vertexNames);
	const vertex = index.vertexOf(token.text);
	if (vertex !== undefined) return vertex;
	if (token.text.includes("*")) cursor.failAt(token.at, "a link has one node at each end; use one command for each link, or use partition");
	cursor.fail(token, "the name of a node, switch or region", index.vertexNames);
}

/** `a b` for both directions, `a -> b` for the one from a to b. */
export function takeLink(cursor: Cursor, plan: Plan): { readonly link: number; readonly direction: LinkDirection } {
	const index = planIndexOf(plan);
	const a = takeVertex(cursor, plan);
	const isOneWay = cursor.take("arrow") !== undefined;
	const { at } = cursor.peek();
	const b = takeVertex(cursor, plan);
	const link = index.linkBetween(a, b);
	if (link === undefined) {
		const names = index.neighboursOf(a).map((vertex) => index.vertexNames[vertex] as string);
		const linksText = names.length === 0 ? "has no link" : `has links to ${abbreviateList(names)}`;
		cursor.failAt(at, `there is no link between ${index.vertexNames[a]} and ${index.vertexNames[b]}; ${index.vertexNames[a]} ${linksText}`);
	}
	return { link, direction: isOneWay ? (plan.links[link]?.a === a ? "forward" : "backward") : "both" };
}

export function formatLink(plan: Plan, link: number, direction: LinkDirection): string {
	const names = planIndexOf(plan).vertexNames;
	const { a, b } = plan.links[link] as Plan["links"][number];
	if (direction === "both") return `${names[a]} ${names[b]}`;
	return direction === "forward" ? `${names[a]} -> ${names[b]}` : `${names[b]} -> ${names[a]}`;
}

/** Parses the next word with `parse`; fails with `expected` if that returns undefined. */
export function takeQuantity(cursor: Cursor, parse: (text: string) => number | undefined, expected: string): number {
	const token = cursor.expectWord(expected);
	const value = parse(token.text);
	if (value === undefined) cursor.fail(token, expected);
	return value;
}

/** Fails if `value` is outside `[min, max]`. `rangeText` describes the range in the error message. */
export function checkRange(cursor: Cursor, token: Token, value: number, { min, max, rangeText }: { min: number; max: number; rangeText: string }): void {
	if (value < min || value > max) cursor.failAt(token.at, `${token.text} is out of range; expected ${rangeText}`);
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

export function takeLinkProperty(cursor: Cursor): { readonly property: LinkProperty; readonly value: number } {
	const token = cursor.expectWord("a property of the link", linkProperties);
	const property = linkProperties.find((name) => name === token.text) ?? (Object.hasOwn(propertyAliases, token.text) ? propertyAliases[token.text] : undefined);
	if (property === undefined) cursor.fail(token, "a property of the link", linkProperties);
	const rule = propertyRules[property];
	const valueToken = cursor.peek();
	const value = takeQuantity(cursor, rule.parse, rule.expected);
	checkRange(cursor, valueToken, value, rule);
	return { property, value };
}

export function formatLinkProperty(property: LinkProperty, value: number): string {
	return `${property} ${propertyRules[property].format(value)}`;
}

/**
 * Shared productions of the command grammar: targets, links and quantities. Each `take...` function consumes tokens
 * from the cursor or throws a GrammarError. Pure.
 */
import { selectNodes } from "../check/check-nodes.ts";
import { hasLeaders } from "../plan/leader-facts.ts";
import type { Plan } from "../plan/plan.ts";
import { globMatches, planIndexOf } from "../plan/plan-index.ts";
import { abbreviateList, closestMatch } from "../text/nearest.ts";
import { Cursor, type GrammarIssue, type Token } from "../text/scanner.ts";
import { formatDurationUs, tryParseDurationUs, usMax } from "../units.ts";
import type { LinkAddress, LinkDirection, LinkPattern, Target } from "./addresses.ts";
import { type Grammar, type NoArguments, noArguments, type TypedTargets } from "./descriptor.ts";

export const int32Max = 2_147_483_647;
const targetExpected = "a node, a pattern such as web-*, a @region or a role such as role:web";

function failTarget(cursor: Cursor, token: Token, plan: Plan): never {
	const { text, at } = token;
	const index = planIndexOf(plan);
	const issue: GrammarIssue = "unknown-target";
	if (text.startsWith("@")) {
		if (plan.regions.includes(text.slice(1))) cursor.failAt(at, `no node is in the region ${text.slice(1)}`, issue);
		cursor.fail(
			token,
			"@ and the name of a region",
			plan.regions.map((region) => `@${region}`),
			issue,
		);
	}
	if (text.startsWith("role:")) {
		const roles = [...new Set(plan.nodes.map(({ role }) => `role:${role}`))];
		cursor.failAt(at, `no node has the ${text.replace(":", " ")}; roles: ${abbreviateList(roles)}`, issue);
	}
	if (text.includes("*"))
		cursor.failAt(at, `no node matches ${text}; nodes: ${abbreviateList(index.nodeNames)}`, issue);
	if (index.vertexOf(text) !== undefined)
		cursor.failAt(
			at,
			`${text} is a switch or a region, not a node${plan.regions.includes(text) ? `; write @${text} for its nodes` : ""}`,
		);
	const suggestion = closestMatch(text, index.nodeNames);
	cursor.failAt(
		at,
		`node not found: "${text}"${suggestion === undefined ? `; nodes: ${abbreviateList(index.nodeNames)}` : `; did you mean ${suggestion}?`}`,
		issue,
	);
}

const standings = ["leader", "followers"] as const;

/** Parses `leader of` or `followers of`. Both words stay usable as node names. */
function takeStanding(cursor: Cursor, plan: Plan): Target["standing"] {
	const token = cursor.peek();
	const standing = standings.find((word) => token.kind === "word" && word === token.text);
	if (standing === undefined) return null;
	const index = planIndexOf(plan);
	const isFollowedByOf = cursor.peek(1).text === "of";
	if (index.vertexOf(standing) !== undefined && (!isFollowedByOf || index.vertexOf("of") !== undefined)) return null;
	if (!hasLeaders(plan)) cursor.failAt(token.at, "no service of this lab has a leader");
	if (!isFollowedByOf) cursor.fail(cursor.peek(1), `of and the candidates, such as ${standing} of server-*`);
	cursor.next();
	cursor.next();
	return standing;
}

export function takeTarget(cursor: Cursor, plan: Plan): Target {
	const standing = takeStanding(cursor, plan);
	const token = cursor.peek();
	if (token.kind !== "word") cursor.fail(token, targetExpected, planIndexOf(plan).nodeNames);
	const vertices = selectNodes(plan, token.text);
	if (vertices.length === 0) failTarget(cursor, token, plan);
	cursor.next();
	return { pattern: token.text, vertices, standing };
}

/** Parses one or more targets. Stops before a token for which `isTerminator` is true. */
export function takeTargets(
	cursor: Cursor,
	plan: Plan,
	isTerminator: (token: Token) => boolean = () => false,
): readonly Target[] {
	const targets = [takeTarget(cursor, plan)];
	while (cursor.peek().kind === "word" && !isTerminator(cursor.peek())) targets.push(takeTarget(cursor, plan));
	return targets;
}

/**
 * Parses a text that has nothing but targets.
 * @throws GrammarError `command-invalid`
 */
export function parseTargets(text: string, plan: Plan): readonly Target[] {
	const cursor = new Cursor(text, "command-invalid");
	const targets = takeTargets(cursor, plan);
	if (cursor.peek().kind !== "end") cursor.fail(cursor.peek(), "a node");
	return targets;
}

/** The distinct vertices that the targets can stand for, ascending. */
export function verticesOf(targets: readonly Pick<Target, "vertices">[]): readonly number[] {
	return [...new Set(targets.flatMap(({ vertices }) => vertices))].sort((a, b) => a - b);
}

/** Parses a target that must match exactly one node. */
export function takeNode(cursor: Cursor, plan: Plan): number {
	const token = cursor.peek();
	const { vertices } = takeTarget(cursor, plan);
	if (vertices.length > 1)
		cursor.failAt(token.at, `expected one node, but ${token.text} stands for ${vertices.length}`);
	return vertices[0] as number;
}

/** Like a target, but names and globs match switches and regions too. */
function takeLinkEnd(cursor: Cursor, plan: Plan): Target {
	const { kind, text } = cursor.peek();
	const { vertexNames, vertexOf } = planIndexOf(plan);
	const isStanding =
		standings.some((word) => word === text) && (cursor.peek(1).text === "of" || vertexOf(text) === undefined);
	if (kind === "word" && (isStanding || /^(@|role:)/.test(text))) return takeTarget(cursor, plan);
	const expected = "the name of a node, switch or region";
	const token = cursor.expectWord(expected, vertexNames, "unknown-target");
	const vertices = vertexNames.flatMap((name, vertex) => (globMatches(text, name) ? [vertex] : []));
	if (vertices.length > 0) return { pattern: text, vertices, standing: null };
	if (text.includes("*")) failTarget(cursor, token, plan);
	cursor.fail(token, expected, vertexNames, "unknown-target");
}

/** `a b` for both directions, `a -> b` for the one from a to b. At least one link must match. */
export function takeLinks(cursor: Cursor, plan: Plan): LinkPattern {
	const index = planIndexOf(plan);
	const from = takeLinkEnd(cursor, plan);
	const isOneWay = cursor.take("arrow") !== undefined;
	const { at } = cursor.peek();
	const pattern = { from, to: takeLinkEnd(cursor, plan), isOneWay };
	if (linksMatching(pattern, plan).length > 0) return pattern;
	const neighbours = new Set(from.vertices.flatMap((vertex) => index.neighboursOf(vertex)));
	const names = [...neighbours].map((vertex) => index.vertexNames[vertex] as string);
	const linksText = names.length === 0 ? "has no link" : `has links to ${abbreviateList(names)}`;
	cursor.failAt(
		at,
		`there is no link between ${from.pattern} and ${pattern.to.pattern}; ${from.pattern} ${linksText}`,
		"unknown-target",
	);
}

/** The links between the vertices of both ends, in plan order. Ignores `standing`. */
export function linksMatching({ from, to, isOneWay }: LinkPattern, plan: Plan): readonly LinkAddress[] {
	const index = planIndexOf(plan);
	const ends = new Set(to.vertices);
	const directions = new Map<number, LinkDirection>();
	for (const a of from.vertices) {
		for (const b of ends.size === 1 ? to.vertices : index.neighboursOf(a)) {
			const link = ends.has(b) ? index.linkBetween(a, b) : undefined;
			if (link === undefined) continue;
			directions.set(
				link,
				!isOneWay || directions.has(link) ? "both" : plan.links[link]?.a === a ? "forward" : "backward",
			);
		}
	}
	return [...directions].map(([link, direction]) => ({ link, direction })).sort((a, b) => a.link - b.link);
}

export const nodeName = (node: number, plan: Plan): string => plan.nodes[node]?.name ?? `node ${node}`;

export function formatLink(plan: Plan, link: number, direction: LinkDirection): string {
	const names = planIndexOf(plan).vertexNames;
	const { a, b } = plan.links[link] as Plan["links"][number];
	if (direction === "both") return `${names[a]} ${names[b]}`;
	return direction === "forward" ? `${names[a]} -> ${names[b]}` : `${names[b]} -> ${names[a]}`;
}

/** Fails if `value` is outside `[min, max]`. `rangeText` describes the range in the error message. */
export function checkRange(
	cursor: Cursor,
	token: Token,
	value: number,
	{ min, max, rangeText }: { min: number; max: number; rangeText: string },
): void {
	if (value < min || value > max) cursor.failAt(token.at, `${token.text} is out of range; expected ${rangeText}`);
}

/** Parses a time or duration of at least `minUs`. */
export function takeDurationUs(cursor: Cursor, expected: string, minUs: number): number {
	const token = cursor.peek();
	const us = cursor.expectQuantity(tryParseDurationUs, expected);
	checkRange(cursor, token, us, {
		min: minUs,
		max: usMax,
		rangeText: `a time of at least ${minUs === 0 ? "0s" : formatDurationUs(minUs)}`,
	});
	return us;
}

/** Parses targets and the quantity after them. */
export function takeTargetsAndQuantity(
	cursor: Cursor,
	plan: Plan,
	parse: (text: string) => number | undefined,
	expected: string,
): { readonly nodes: readonly Target[]; readonly token: Token; readonly value: number } {
	const isKeyword = ({ text }: Token): boolean => text === "for" && planIndexOf(plan).vertexOf(text) === undefined;
	const isLastArgument = (): boolean => cursor.peek(1).kind === "end" || isKeyword(cursor.peek(1));
	const nodes = takeTargets(
		cursor,
		plan,
		(token) => parse(token.text) !== undefined || isKeyword(token) || isLastArgument(),
	);
	const token: Token = cursor.peek();
	return { nodes, token, value: cursor.expectQuantity(parse, expected) };
}

/** The grammar of a command that takes only nodes, up to the end of the line or a `for` clause. */
export const nodesGrammar: Omit<Grammar<TypedTargets["nodes"], NoArguments>, "verb"> = {
	...noArguments,
	examples: ["web-3"],
	parse(cursor, plan) {
		const isNodeName = planIndexOf(plan).vertexOf("for") !== undefined;
		const isClause = ({ text }: Token): boolean => text === "for" && (!isNodeName || /^\d/.test(cursor.peek(1).text));
		return { nodes: takeTargets(cursor, plan, isClause) };
	},
};

/** Node selectors in checks: `web-3`, `web-* @east role:client`. */
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { Cursor, type Token } from "../text/scanner.ts";
import type { NodeFilter } from "./check.ts";

/** Keywords that start the time clause of a check. */
export const timeWords = ["after", "before", "between"] as const;
/** Words that end a list of nodes. */
const stopWords: readonly string[] = [
	...timeWords,
	"over",
	"and",
	"to",
	"from",
	"because",
	"at",
	"of",
	"with",
	"within",
];

/** Whether the token continues a list of nodes. */
function isTarget(plan: Plan, token: Token): boolean {
	if (token.kind !== "word") return false;
	return (
		planIndexOf(plan).vertexOf(token.text) !== undefined ||
		!(stopWords.includes(token.text) || /^[+-]/.test(token.text))
	);
}

export function selectNodes(plan: Plan, text: string): readonly number[] {
	if (!text.startsWith("role:")) return planIndexOf(plan).nodesMatching(text);
	const role = text.slice("role:".length);
	return plan.nodes.flatMap((node, index) => (node.role === role ? [index] : []));
}

/** Parses one or more of: a node name, a glob, `@region`, `role:web`. */
export function takeNodes(cursor: Cursor, plan: Plan): readonly number[] {
	const expected = "a node, a pattern such as web-*, a @region or a role such as role:web";
	const nodes = new Set<number>();
	do {
		const token = cursor.expectWord(expected, planIndexOf(plan).nodeNames, "unknown-name");
		const selected = selectNodes(plan, token.text);
		if (selected.length === 0) cursor.fail(token, expected, candidatesFor(plan, token.text), "unknown-name");
		for (const node of selected) nodes.add(node);
	} while (isTarget(plan, cursor.peek()));
	return [...nodes].sort((a, b) => a - b);
}

function candidatesFor(plan: Plan, text: string): readonly string[] {
	if (text.startsWith("role:")) return [...new Set(plan.nodes.map(({ role }) => `role:${role}`))];
	return text.startsWith("@") ? plan.regions.map((region) => `@${region}`) : planIndexOf(plan).nodeNames;
}

/** Parses `KEYWORD NODES`. Returns null (all nodes) if the keyword is absent. */
export function takeNodesAfter(cursor: Cursor, plan: Plan, keyword: string): NodeFilter {
	return cursor.takeWord(keyword) ? takeNodes(cursor, plan) : null;
}

/**
 * Parses a complete node selector: `web-3`, `web-* @east role:client`.
 * @throws GrammarError `check-invalid`
 */
export function parseNodes(text: string, plan: Plan): readonly number[] {
	const cursor = new Cursor(text, "check-invalid");
	const nodes = takeNodes(cursor, plan);
	cursor.expectEnd();
	return nodes;
}

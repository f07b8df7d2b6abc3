/** Names and fact filters in checks: `raft.server of web-* with role=leader`. */
import { visibleNames } from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";
import type { Cursor, GrammarIssue } from "../text/scanner.ts";
import type { FactFilter, FieldCondition, NameFilter, NodeFilter } from "./check.ts";
import { takeNodes } from "./check-nodes.ts";

export function takeName(cursor: Cursor, plan: Plan, expected: string, issue?: GrammarIssue): NameFilter {
	const token = cursor.expectWord(expected, visibleNames(plan), issue);
	const name = plan.names.indexOf(token.text);
	if (name < 0) cursor.fail(token, expected, visibleNames(plan), issue);
	return name;
}

/** `[of NODES] [with FIELD] [with FIELD=VALUE]`, in any order. */
export function takeFactFilter(cursor: Cursor, plan: Plan, name: NameFilter): FactFilter {
	const fields: FieldCondition[] = [];
	let nodes: NodeFilter = null;
	for (;;) {
		if (cursor.takeWord("with")) {
			const field = takeField(cursor);
			const value = cursor.takeWord("=")
				? (cursor.take("text") ?? cursor.expectWord("a value such as active")).text
				: null;
			fields.push({ field, value });
		} else if (nodes === null && cursor.takeWord("of")) nodes = takeNodes(cursor, plan);
		else return { name, nodes, fields };
	}
}

export function takeField(cursor: Cursor): string {
	return cursor.expectWord("a field of the fact, such as role").text;
}

export const takeFactName = (cursor: Cursor, plan: Plan): NameFilter =>
	takeName(cursor, plan, "the name of a fact", "unknown-name");

/**
 * A plain copy of a Lezer syntax tree, without comments and closing brackets. Unlike Lezer's nodes, these have an
 * identity, so they can be keys of maps. The names are those of @lezer/javascript's grammar. Pure.
 */
import { parser } from "@lezer/javascript";
import type { SourceFile } from "../../shared/program/bundle.ts";
import { isTypeScriptPath } from "../../shared/program/source-path.ts";

export type Tree = ReturnType<typeof parser.parse>;

export interface Syntax {
	readonly name: string;
	readonly from: number;
	readonly to: number;
	readonly file: SourceFile;
	readonly parent: Syntax | undefined;
	/** Position among the parent's children. */
	readonly position: number;
	readonly children: Syntax[];
}

export interface ParsedFile extends SourceFile {
	/** In source order, starting with the root. */
	readonly nodes: readonly Syntax[];
}

const typeScriptParser = parser.configure({ dialect: "ts" });
const omittedNames = new Set(["LineComment", "BlockComment", "(", ")", "{", "}", "]"]);
const functionNames = new Set(["FunctionDeclaration", "FunctionExpression", "ArrowFunction", "MethodDeclaration"]);
export const errorName = "⚠";

export const parseTree = ({ path, source }: SourceFile): Tree =>
	(isTypeScriptPath(path) ? typeScriptParser : parser).parse(source);

export function parseFile(file: SourceFile, tree: Tree = parseTree(file)): ParsedFile {
	const nodes: Syntax[] = [];
	let parent: Syntax | undefined;
	tree.iterate({
		enter({ name, from, to }) {
			if (omittedNames.has(name)) return false;
			const node = { name, from, to, file, parent, position: parent?.children.length ?? 0, children: [] };
			parent?.children.push(node);
			nodes.push(node);
			parent = node;
			return true;
		},
		leave() {
			parent = parent?.parent;
		},
	});
	return { ...file, nodes };
}

export const textOf = (node: Syntax | undefined): string => node?.file.source.slice(node.from, node.to) ?? "";

export const childOf = (node: Syntax | undefined, name: string): Syntax | undefined =>
	node?.children.find((child) => child.name === name);

export const siblingOf = (node: Syntax | undefined, offset: number): Syntax | undefined =>
	node?.parent?.children[node.position + offset];

export function findAncestor(node: Syntax, isWanted: (ancestor: Syntax) => boolean): Syntax | undefined {
	let ancestor = node.parent;
	while (ancestor !== undefined && !isWanted(ancestor)) ancestor = ancestor.parent;
	return ancestor;
}

/** Includes the methods of classes and object literals. */
export const isFunction = (node: Syntax): boolean =>
	functionNames.has(node.name) || (node.name === "Property" && childOf(node, "ParamList") !== undefined);

/** The comma-separated items of a list, each as its nodes. A hole in an array is an empty item. */
export function itemsOf(list: Syntax | undefined): readonly (readonly Syntax[])[] {
	const items: Syntax[][] = [[]];
	for (const child of list?.children ?? []) {
		if (child.name === ",") items.push([]);
		else if (child.name !== "[") items.at(-1)?.push(child);
	}
	return items.at(-1)?.length === 0 ? items.slice(0, -1) : items;
}

/** @returns undefined if a spread hides their positions */
export function argumentsOf(call: Syntax): readonly Syntax[] | undefined {
	const values = itemsOf(childOf(call, "ArgList")).flat();
	return values.some(({ name }) => name === "Spread") ? undefined : values;
}

/** The call in which an expression is the function. */
export function callOf(callee: Syntax): Syntax | undefined {
	const { parent, position } = callee;
	if (parent?.name === "InstantiationExpression") return callOf(parent);
	const isCall = parent?.name === "CallExpression" && position === 0;
	return isCall || (parent?.name === "NewExpression" && position === 1) ? parent : undefined;
}

export function unparenthesised(node: Syntax | undefined): Syntax | undefined {
	let inner = node;
	while (inner?.name === "ParenthesizedExpression") inner = inner.children[0];
	return inner;
}

/** The value of a string literal that has no escapes or substitutions. */
export function stringOf(node: Syntax | undefined): string | undefined {
	const isLiteral = (node?.name === "String" || node?.name === "TemplateString") && !/\\|\$\{/.test(textOf(node));
	return isLiteral ? textOf(node).slice(1, -1) : undefined;
}

const keyNames = /^((Private)?Property(Name|Definition)|VariableDefinition)$/;

/** The node that names the member in `a.b`, `a["b"]`, `{ b: 1 }` or a pattern; undefined if the name is computed. */
export function keyOf(node: Syntax | undefined): Syntax | undefined {
	if (node?.name === "MemberExpression") {
		const key = node.children.at(-1);
		return keyNames.test(key?.name ?? "") || stringOf(key) !== undefined ? key : undefined;
	}
	const key = node?.children.find(({ name }) => keyNames.test(name) || /^(String|Number|Spread|\[)$/.test(name));
	return key?.name === "Spread" || key?.name === "[" ? undefined : key;
}

export function memberNameOf(node: Syntax | undefined): string | undefined {
	const key = keyOf(node);
	return key && (stringOf(key) ?? textOf(key));
}

/** The operator of a unary, binary or assignment expression. */
export const operatorOf = (node: Syntax): string => textOf(node.children[node.name === "UnaryExpression" ? 0 : 1]);

/** Whether an assignment, `++` or the head of a loop writes to this variable or member. */
export function isAssigned(node: Syntax): boolean {
	const { parent, position } = node;
	if (parent?.name === "UnaryExpression" || parent?.name === "PostfixExpression")
		return ["++", "--"].includes(operatorOf(parent));
	return position === 0 && ["AssignmentExpression", "ForOfSpec", "ForInSpec"].includes(parent?.name ?? "");
}

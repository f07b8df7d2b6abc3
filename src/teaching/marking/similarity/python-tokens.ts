/**
 * The tokens of a Python program, by the same rules as for JavaScript. Imports and docstrings do not count either. The
 * names of nodes are those of @lezer/python's grammar. Pure.
 */
import { childOf, type Syntax, siblingOf, textOf } from "../../program-check/syntax.ts";
import type { TokenRules } from "./features.ts";

const punctuation = new Set([";", ",", ".", ":", "⚠", "Escape"]);
const brackets = new Set(["ArgList", "ParamList", "DictionaryExpression", "SetExpression", "TupleExpression"]);
const ignoredNames = new Set(["Comment", "TypeDef", "ImportStatement", "ScopeStatement", "PassStatement"]);
const definitionNames = new Set(["FunctionDefinition", "ClassDefinition"]);

/** Nodes to the left of a name that can belong to one list of targets. Keeps the time linear for a long list. */
const targetsMax = 40;

const contentOf = (string: Syntax): string => textOf(string).replace(/^[a-z]*["']+|["']+$/gi, "");
const isProperty = (node: Syntax): boolean => node.name === "PropertyName" || siblingOf(node, -1)?.name === ".";

/** Whether a name or an attribute gets its value here. The grammar does not tell this from a use. */
function isBound(node: Syntax): boolean {
	const { parent, position } = node;
	if (parent === undefined) return false;
	if (/^(Tuple|Array|Member)Expression$/.test(parent.name))
		return (parent.name !== "MemberExpression" || isProperty(node)) && isBound(parent);
	const previous = siblingOf(node, -1)?.name;
	if (parent.name === "ParamList") return previous !== "AssignOp";
	if (definitionNames.has(parent.name) || parent.name === "CapturePattern" || previous === "as") return true;
	const neighbours = parent.children.slice(Math.max(0, position - targetsMax), position);
	if (/^(AssignStatement|NamedExpression)$/.test(parent.name))
		return siblingOf(node, 1)?.name === "AssignOp" || neighbours.every(({ name }) => name !== "AssignOp");
	return neighbours.findLast(({ name }) => name === "for" || name === "in")?.name === "for";
}

function isLogLineOrDocstring({ name, children: [expression] }: Syntax): boolean {
	if (name !== "ExpressionStatement") return false;
	const callee = expression?.name === "CallExpression" ? textOf(expression.children[0]) : "";
	return expression?.name === "String" || /^(print|logg\w+\.\w+|[\w.]+\.log)$/.test(callee);
}

/** @param starter the nodes of the starter code, whose strings and attributes no student can rename */
export function pythonRules(nodes: readonly Syntax[], starter: readonly Syntax[]): TokenRules {
	const fixed = new Set(
		starter.flatMap((node) => (node.name === "String" ? contentOf(node) : isProperty(node) ? textOf(node) : [])),
	);
	const names = nodes.filter(({ name }) => name === "VariableName" || name === "PropertyName");
	const mentions = Map.groupBy(names, textOf);
	const bound = names.filter(isBound);
	const variables = new Set(bound.filter((node) => !isProperty(node)).map(textOf));
	const isInClass = ({ parent }: Syntax): boolean => parent?.parent?.parent?.name === "ClassDefinition";
	const properties = new Set(bound.filter((node) => isProperty(node) || isInClass(node)).map(textOf));

	function isUnused(node: Syntax): boolean {
		const hasEffect = node.children.some(({ name }) => /^(Call|Await|Member|Tuple)Expression$|^,$/.test(name));
		const isPlain = definitionNames.has(node.name)
			? !childOf(node.parent, "Decorator")
			: node.name === "AssignStatement";
		const name = isPlain && !hasEffect ? textOf(childOf(node, "VariableName")) : "";
		return !/^(main|__\w+__)$/.test(name) && mentions.get(name)?.length === 1;
	}

	function keysOf(node: Syntax): readonly string[] {
		const { name, children, parent } = node;
		if (brackets.has(name)) return [name];
		if (name === "String" || name === "FormatString")
			return [fixed.has(contentOf(node)) ? `"${contentOf(node)}"` : "$constant"];
		if (children.length > 0 || punctuation.has(name)) return [];
		const text = textOf(node);
		if (name === "Number") return [text === "0" || text === "1" ? text : "$constant"];
		if (isProperty(node)) return [properties.has(text) && !fixed.has(text) ? "$property" : text];
		if (parent?.name === "ArgList" && siblingOf(node, 1)?.name === "AssignOp") return ["$property"];
		return [name === "VariableName" && variables.has(text) ? "$variable" : text];
	}

	return {
		brackets,
		isStatement: ({ name }) => name.endsWith("Statement") || definitionNames.has(name),
		isIgnored: (node) => ignoredNames.has(node.name) || isLogLineOrDocstring(node) || isUnused(node),
		keysOf,
	};
}

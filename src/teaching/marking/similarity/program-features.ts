/**
 * The features of a program: sequences of tokens within one statement, so that moved and inserted statements affect no
 * others. They ignore comments, layout, types, log lines, unused declarations, and the names and constants that the
 * author chose. A program with syntax errors has features too. Pure.
 */
import type { SourceFile } from "../../../shared/program/bundle.ts";
// biome-ignore lint/correctness/useImportExtensions: the rule mistakes the declaration file for the module
import { loadPythonParser } from "../../../shared/program/load-parsers.cjs";
import { isPythonPath } from "../../../shared/program/source-path.ts";
import { childOf, parseFile, type Syntax, textOf } from "../../program-check/syntax.ts";
import { type Feature, sequencesOf, type TokenRules } from "./features.ts";
import { pythonRules } from "./python-tokens.ts";
import { textFeatures } from "./text-features.ts";

const sequenceLength = 4;
/** The parser leaves code that is nested too deeply as one node. */
const tokenCharsMax = 200;
const closingCharsMax = 12;

const punctuation = new Set([";", ",", ".", ":", "⚠", "InterpolationStart", "InterpolationEnd", "Escape"]);
const brackets = new Set(["ArgList", "ParamList", "ObjectExpression", "ObjectPattern"]);
const synonyms = new Map([
	["let", "const"],
	["var", "const"],
	["==", "==="],
	["!=", "!=="],
]);
const variable = "$variable";

const isStatement = ({ name }: Syntax): boolean => /(Statement|Declaration)$/.test(name);
/** `{ a }` in an object or a pattern, which becomes `{ a: b }` when the variable is renamed. */
function isShorthand(node: Syntax): boolean {
	const { name, parent } = node;
	if (parent?.name === "Property") return name === "PropertyDefinition" && parent.children.length === 1;
	return parent?.name === "PatternProperty" && name === "VariableDefinition" && node.position === 0;
}

interface Names {
	/** The variables that the program declares, and how often each name occurs. Other variables are globals. */
	readonly variables: ReadonlyMap<string, number>;
	/** The properties that the program defines. Others belong to JavaScript or to Quorate. */
	readonly properties: ReadonlySet<string>;
	/** Words of the starter code, such as message types and their fields, which no student can rename. */
	readonly fixed: ReadonlySet<string>;
}

function collectNames(nodes: readonly Syntax[], fixed: ReadonlySet<string>): Names {
	const mentions = nodes.filter((node) => /^Variable(Name|Definition)$/.test(node.name) || isShorthand(node));
	const variables = new Map<string, number>();
	for (const [text, occurrences] of Map.groupBy(mentions, textOf))
		if (occurrences.some((node) => node.name === "VariableDefinition")) variables.set(text, occurrences.length);
	const definitions = nodes.filter(({ name }) => name.endsWith("PropertyDefinition"));
	return { variables, properties: new Set(definitions.map(textOf)), fixed };
}

function isUnusedDeclaration(node: Syntax, { variables }: Names): boolean {
	if (!/^(Function|Class|Variable)Declaration$/.test(node.name) || node.parent?.name === "ExportDeclaration")
		return false;
	const hasEffect = node.children.some(({ name }) => /^(Call|Await|Assignment)Expression$|Pattern$/.test(name));
	const definitions = node.children.filter(({ name }) => name === "VariableDefinition");
	return !hasEffect && definitions.every((definition) => variables.get(textOf(definition)) === 1);
}

function isLogLine(node: Syntax): boolean {
	const callee = node.name === "ExpressionStatement" ? childOf(node, "CallExpression")?.children[0] : undefined;
	return /^(console\.\w+|\w+\.log)$/.test(textOf(callee));
}

const isIgnored = (node: Syntax, names: Names): boolean =>
	node.name === "TypeAnnotation" || isUnusedDeclaration(node, names) || isLogLine(node);

function keysOf(node: Syntax, { variables, properties, fixed }: Names): readonly string[] {
	const { name, children } = node;
	if (brackets.has(name)) return [name];
	if (name === "String" || name === "TemplateString") {
		const content = textOf(node).slice(1, -1);
		return [fixed.has(content) ? `"${content}"` : "$constant"];
	}
	if (children.length > 0 || punctuation.has(name) || name === "Block") return [];
	const text = textOf(node);
	if (name === "Number") return [text === "0" || text === "1" ? text : "$constant"];
	const property = properties.has(text) && !fixed.has(text) ? "$property" : text;
	if (isShorthand(node)) return [property, variable];
	if (name === "VariableName" || name === "VariableDefinition") return [variables.has(text) ? variable : text];
	return [name.includes("Property") ? property : (synonyms.get(text) ?? text)];
}

function javaScriptRules(nodes: readonly Syntax[], starter: readonly Syntax[]): TokenRules {
	const starterNames = starter.flatMap((node) => {
		if (node.name === "String") return textOf(node).slice(1, -1);
		return /Property(Name|Definition)$/.test(node.name) || isShorthand(node) ? textOf(node) : [];
	});
	const names = collectNames(nodes, new Set(starterNames));
	return { brackets, isStatement, isIgnored: (node) => isIgnored(node, names), keysOf: (node) => keysOf(node, names) };
}

/** Splits the tokens wherever a statement begins or ends. */
function tokenise(nodes: readonly Syntax[], rules: TokenRules): readonly (readonly Feature[])[] {
	const runs: Feature[][] = [];
	/** Null within an ignored node. */
	const statements = new Map<Syntax | undefined, Syntax | null>();
	let current: Syntax | undefined;
	for (const node of nodes) {
		const outer = statements.get(node.parent);
		const statement = outer === null || rules.isIgnored(node) ? null : rules.isStatement(node) ? node : (outer ?? node);
		statements.set(node, statement);
		if (statement === null) continue;
		for (const key of rules.keysOf(node)) {
			if (statement !== current) runs.push([]);
			current = statement;
			const hasContent = rules.brackets.has(node.name) && node.children.length > 0;
			runs.at(-1)?.push({
				key: key.length > tokenCharsMax ? node.name : key,
				from: node.from,
				to: hasContent ? node.from : node.to,
			});
		}
	}
	return runs;
}

/** Closing brackets are no tokens, but a highlighted passage looks incomplete without them. */
function withClosingBrackets(feature: Feature, source: string): Feature {
	const closing = /^(?: ?[)\]}])*;?/.exec(source.slice(feature.to, feature.to + closingCharsMax))?.[0] ?? "";
	return { ...feature, to: feature.to + closing.length };
}

/** @returns null if the code is nested so deeply that the parser overflows the stack */
function tryParse(file: SourceFile): readonly Syntax[] | null {
	try {
		return parseFile(file, isPythonPath(file.path) ? loadPythonParser().parse(file.source) : undefined).nodes;
	} catch (error) {
		if (error instanceof RangeError) return null;
		throw error;
	}
}

/** @param path the program's file, which tells its language */
export function createProgramReader({
	path,
	starter,
}: {
	readonly path: string;
	readonly starter: string;
}): (source: string) => readonly Feature[] {
	const starterNodes = tryParse({ path, source: starter }) ?? [];
	const rulesFor = isPythonPath(path) ? pythonRules : javaScriptRules;
	return (source) => {
		const nodes = tryParse({ path, source });
		if (nodes === null) return textFeatures(source);
		return tokenise(nodes, rulesFor(nodes, starterNodes))
			.flatMap((run) => sequencesOf(run, sequenceLength))
			.map((feature) => withClosingBrackets(feature, source));
	};
}

/** Disguises copies, as a student would who changes the look of an answer without understanding it. */
import { Scopes, type Variable } from "../../../../src/teaching/program-check/scopes.ts";
import { parseFile, type Syntax, textOf } from "../../../../src/teaching/program-check/syntax.ts";
import type { Choices } from "./choices.ts";

const nodesOf = (source: string): readonly Syntax[] => parseFile({ path: "a.js", source }).nodes;

/** @param edits in source order, without overlaps */
function replaceNodes(source: string, edits: readonly (readonly [Syntax, string])[]): string {
	return edits.reduceRight((text, [{ from, to }, added]) => text.slice(0, from) + added + text.slice(to), source);
}

/** Renames every variable, and the message types that the program sends to itself. */
function rename(c: Choices, source: string): string {
	const file = parseFile({ path: "a.js", source });
	const scopes = new Scopes([file]);
	const names = new Map<Variable, string>();
	const edits = file.nodes.flatMap((node): (readonly [Syntax, string])[] => {
		const variable = scopes.variableOf(node);
		if (variable === undefined || node.children.length > 0) return [];
		const name = names.get(variable) ?? `${c.any(["my", "tmp", "the", "x"])}${names.size}`;
		names.set(variable, name);
		const isShorthand = node.parent?.children.length === 1 && node.parent.name.endsWith("Property");
		return [[node, isShorthand ? `${textOf(node)}: ${name}` : name]];
	});
	return replaceNodes(source, edits).replaceAll(/"(gossip|forward|share|replicate|vote|heartbeat|store)"/g, '"$1Msg"');
}

function reorderFunctions(c: Choices, source: string): string {
	const body = nodesOf(source).find(
		({ name, parent }) => name === "Block" && parent?.parent?.name === "ExportDeclaration",
	);
	const movable = (body?.children ?? []).filter(
		(node) => node.name === "FunctionDeclaration" || /^\w+\.(on|show|every)\(/.test(textOf(node)),
	);
	const texts = c.shuffled(movable.map(textOf));
	return replaceNodes(
		source,
		movable.map((node, index) => [node, texts[index] as string]),
	);
}

/** Some of it is unused, and some is used but has no effect on the result. */
function addDeadCode(c: Choices, source: string): string {
	const additions = [
		"const spare = [1, 2, 3].length * 7;",
		'console.log("here");',
		"function describe(list) { return list.map((item) => String(item).trim()).join(); }",
		"steps += 1;",
		'if (steps < 0) { throw new Error("impossible"); }',
		"if (false) { steps = Math.max(steps, Date.now()) - 1; }",
	];
	const places = nodesOf(source).filter(
		({ name, parent }) => parent?.name === "Block" && /(Expression|Return)Statement/.test(name),
	);
	const picked = new Map(
		c
			.shuffled(places)
			.slice(0, 4)
			.map((node, index) => [node, index]),
	);
	const order = c.shuffled(additions);
	const edits = places.flatMap((node): (readonly [Syntax, string])[] => {
		const index = picked.get(node);
		return index === undefined ? [] : [[{ ...node, to: node.from }, `${order[index]}\n`]];
	});
	return `let steps = 0;\n${replaceNodes(source, edits)}`;
}

function changeComments(c: Choices, source: string): string {
	const lines = source.replaceAll(/^\s*(\/\/.*|\/\*\*.*\*\/)$/gm, "").split("\n");
	return lines
		.map((line) => line + c.maybe(0.2, ` // ${c.any(["important", "my idea", "see the slides"])}`))
		.join("\n");
}

function reformat(c: Choices, source: string): string {
	return source
		.replaceAll(/"([^"'\n]*)"/g, "'$1'")
		.replaceAll(/\bconst\b/g, "let")
		.replaceAll(/\((\w+)\) =>/g, "$1 =>")
		.replaceAll(") {\n", ")\n{\n")
		.replaceAll(", ", c.any([",", ",\n    ", " , "]))
		.replaceAll(/^ +/gm, "\t");
}

/** Applies every disguise. */
export const disguiseProgram = (c: Choices, source: string): string =>
	[reorderFunctions, addDeadCode, rename, changeComments, reformat].reduce((text, change) => change(c, text), source);

const synonyms = new Map(
	`server:machine servers:machines node:computer nodes:computers thinks:supposes believes:imagines assumes:guesses
	crashed:died dead:broken down:offline write:save writes:updates data:information orders:purchases lost:missing
	majority:plurality votes:ballots only:just both:each so:thus because:since then:next means:implies leader:master
	cannot:couldn't reach:contact other:second may:might can:could needs:requires happens:arises when:whenever
	players:gamers complain:protest wait:linger left:departed someone:anyone same:identical prevents:avoids
	takes:gets has:possesses two:2 one:1 time:moment stops:halts`
		.split(/\s+/)
		.map((entry) => entry.split(":") as [string, string]),
);

/** Replaces most words that have a synonym, adds fillers, moves a sentence and adds one. */
export function rewordText(c: Choices, text: string): string {
	const reworded = text.replaceAll(/[\w']+/g, (word) => {
		const replaced = c.chance(0.7) ? (synonyms.get(word.toLowerCase()) ?? word) : word;
		return c.maybe(0.04, `${c.any(["basically", "actually", "simply", "really"])} `) + replaced;
	});
	const sentences = reworded.split(/(?<=\.) /);
	const [moved = ""] = sentences.splice(Math.floor(c.ratio() * sentences.length), 1);
	return [...sentences, moved, c.any(["That is how I understand it.", "We saw this in the lab.", ""])].join(" ").trim();
}

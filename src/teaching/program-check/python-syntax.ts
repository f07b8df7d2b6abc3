/**
 * Finds the usual syntax errors in Python for the editors, which cannot run the interpreter. Lezer's grammar rejects
 * valid code, so each rule here names a sequence of tokens that no program can have. The run reports the rest. Pure.
 */

import { locate, type ProgramProblem, type SourceFile } from "../../shared/program/bundle.ts";
import { isPythonPath, normaliseSource } from "../../shared/program/source-path.ts";
import type { SourceProblem } from "../../shared/program/transform-module.ts";
import { isClosing, type Line, readLines, type Token } from "./python-lines.ts";

const headerPattern = /^(if|elif|else|while|for|try|except|finally|with|def|class)$/;
const keywordPattern =
	/^(and|as|assert|async|await|break|continue|del|from|global|import|in|is|lambda|nonlocal|not|or|pass|raise|return|yield)$/;
/** These need a value on their right. `*` and `/` also stand alone among parameters. */
const operatorPattern = /^(.*=|[-+%&|^@~<>.]|\*\*|\/\/|<<|>>|->|and|or|not|in|is|if|elif|while|await)$/;
const foreignPattern = /^(&&|\|\||[=!]==|=>|[!?$`\\]|[^ -~])$/u;
const pairs = ["()", "[]", "{}"];
/** The statements that a clause can continue. */
const openers = new Map(
	Object.entries({
		elif: "if elif",
		else: "if elif for while except",
		except: "try except",
		finally: "try except else",
	}),
);
const tabColumns = 8;

const problemAt = ({ from, text }: Token, message: string): SourceProblem => ({
	from,
	to: from + text.length,
	message,
});

const isValue = ({ kind, text }: Token): boolean =>
	kind === "string" ||
	kind === "number" ||
	(kind === "name" && !headerPattern.test(text) && !keywordPattern.test(text));
const endsValue = (token: Token | undefined): boolean => token !== undefined && (isValue(token) || isClosing(token));

function findUnbalanced(line: Line): SourceProblem | undefined {
	const open = new Set<Token>();
	for (const token of line) {
		const bracket = line[token.bracket ?? -1];
		if (token.kind === "unclosed") return problemAt(token, "this string is never closed");
		if (pairs.some((pair) => pair[0] === token.text)) open.add(token);
		if (!isClosing(token)) continue;
		if (bracket === undefined) return problemAt(token, `this "${token.text}" closes no bracket`);
		if (!pairs.includes(bracket.text + token.text))
			return problemAt(token, `this "${token.text}" does not match "${bracket.text}"`);
		open.delete(bracket);
	}
	const innermost = [...open].at(-1);
	return innermost && problemAt(innermost, `this "${innermost.text}" is never closed`);
}

function findMisplaced(line: Line, keyword: string, isInPlainFunction: boolean): SourceProblem | undefined {
	const colon = line.findIndex(({ text, bracket }) => text === ":" && bracket === undefined);
	const words = new Set(line.map(({ text }) => text));
	for (const [index, token] of line.entries()) {
		const { text, kind, bracket } = token;
		const [previous, next] = [line[index - 1], line[index + 1]];
		if (kind === "sign" && foreignPattern.test(text)) return problemAt(token, `Python has no "${text}"`);
		if (text === "await" && isInPlainFunction && !words.has("for") && !words.has("def"))
			return problemAt(token, 'await works only in a function that begins with "async def"');
		const isCondition =
			bracket === undefined ? /^(if|elif|while)$/.test(keyword) && index < colon : !endsValue(line[bracket - 1]);
		if (text === "=" && isCondition && !words.has("lambda"))
			return problemAt(token, `unexpected "=". Did you mean "==" or ":"?`);
		if (operatorPattern.test(text) && (next === undefined || /^[,:)\]}=]$/.test(next.text)))
			return problemAt(token, `a value is missing after "${text}"`);
		// `match`, `case` and `type` are names and keywords.
		const followsValue = endsValue(previous) && !/^(match|case|type)$/.test(previous?.text ?? "");
		const isJoined = kind === "string" && previous?.kind === "string";
		if (followsValue && (isValue(token) || text === "{") && !isJoined)
			return problemAt(token, "a comma or an operator may be missing before this");
		if (index === 0 && /^([,.:=/%&|^<>]$|\/\/|and$|or$)/.test(text)) return problemAt(token, `unexpected "${text}"`);
	}
	if (keyword === "else" && line[1]?.text === "if") return problemAt(line[1], 'write "elif" in place of "else if"');
	return headerPattern.test(keyword) && colon < 0
		? problemAt(line.at(-1) as Token, 'a ":" is missing after this')
		: undefined;
}

function columnOf(source: string, { from }: Token): number {
	const indentation = source.slice(source.lastIndexOf("\n", from) + 1, from).replace(/.*\f/, "");
	return [...indentation].reduce(
		(column, space) => column + (space === "\t" ? tabColumns - (column % tabColumns) : 1),
		0,
	);
}

function findFirstError(source: string): SourceProblem | undefined {
	/** The latest statement at each level of indentation. */
	let levels = [{ column: 0, keyword: "", isAsync: false, opensBlock: false }];
	for (const line of readLines(source)) {
		const first = line[0] as Token;
		const column = columnOf(source, first);
		const isAsync = first.text === "async";
		const keyword = line[isAsync ? 1 : 0]?.text ?? "";
		const latest = levels.at(-1) as (typeof levels)[number];
		const sibling = levels.find((level) => level.column === column);
		if (latest.opensBlock !== column > latest.column)
			return problemAt(first, latest.opensBlock ? 'the block after a ":" must be indented' : "unexpected indent");
		if (!latest.opensBlock && sibling === undefined) return problemAt(first, "this indentation matches no outer block");
		if (
			openers
				.get(keyword)
				?.split(" ")
				.includes(sibling?.keyword ?? "") === false
		)
			return problemAt(first, `this "${keyword}" continues no statement with the same indentation`);
		levels = levels.filter((level) => level.column < column);
		const isInPlainFunction = levels.findLast((level) => level.keyword === "def")?.isAsync === false;
		const problem = findUnbalanced(line) ?? findMisplaced(line, keyword, isInPlainFunction);
		if (problem !== undefined) return problem;
		levels.push({ column, keyword, isAsync, opensBlock: line.at(-1)?.text === ":" });
	}
	return undefined;
}

/** At most one, and none for a file in another language. */
export function findPythonSyntaxErrors({ path, source }: SourceFile): readonly ProgramProblem[] {
	const file = { path, source: normaliseSource(source) };
	const problem = isPythonPath(path) ? findFirstError(file.source) : undefined;
	return problem === undefined ? [] : [locate(file, { ...problem, message: `syntax error: ${problem.message}` })];
}

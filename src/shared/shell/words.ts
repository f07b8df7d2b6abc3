/** Turns the parser's words into ours, and refuses each expansion that the Unix shell lacks. Pure. */
import type * as bash from "unbash";
import { type Located, lacks, SyntaxProblem, shown, usePython, useQuotes } from "./problem.ts";
import type { Statement, Word, WordPart } from "./tree.ts";

/** Reads the commands within `$(...)`. */
export type ReadScript = (part: bash.CommandExpansionPart) => readonly Statement[];

/** Keyboards and word processors put these in place of a space, and at the start of a word in place of ", ' or -. */
const unusualSpace = /(?<!\\)[[\p{Z}\u200b\u2060\ufeff]--[ ]]/v;
const typographicQuote = /^[‘’‚“”„«»]/;
const typographicDash = /^[\u2010-\u2015\u2212]/;

/** For a word that is not free text, such as a command, an option or a file name. */
export function describeLookalike({ lookalike }: Word): string | null {
	if (lookalike === null) return null;
	if (typographicQuote.test(lookalike)) return `${lookalike} does not work as a quote; type " instead`;
	if (typographicDash.test(lookalike)) return `${lookalike} does not begin an option; type - instead`;
	const code = lookalike.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
	return `the line contains a special space (U+${code}); type an ordinary space instead`;
}

/** Bash gives these a value or a meaning. The Unix shell has only HOME, PWD and OLDPWD, and lets nobody set them. */
const bashVariable =
	/^(_|BASH\w*|S?RANDOM|SECONDS|EPOCH(SECONDS|REALTIME)|LINENO|PPID|E?UID|GROUPS|USER|LOGNAME|HOSTNAME|(HOST|OS|MACH)TYPE|SHELL(OPTS)?|SHLVL|PIPESTATUS|OPT(IND|ERR)|PS[0-4]|TERM|IFS|(CD)?PATH|GLOBIGNORE|TIMEFORMAT|LANG|LC_\w+)$/;
const directoryVariable = /^(HOME|PWD|OLDPWD)$/;
const variableName = /^[A-Za-z_]\w*$/;
const useSingleQuotes = "put it in 'single quotes' if it is part of your text";

export function checkSettable(node: Located, name: string): void {
	if (!variableName.test(name))
		throw new SyntaxProblem("refused", node.pos, `${shown(name)} cannot be the name of a variable`);
	if (bashVariable.test(name) || directoryVariable.test(name))
		lacks(node, `setting ${shown(name)}`, "choose a name in small letters");
}

function variableOf(part: Located, name: string, isQuoted: boolean): WordPart {
	const isKnown = /^(\d+|[?#!@*])$/.test(name) || (variableName.test(name) && !bashVariable.test(name));
	return isKnown ? { kind: "variable", name, isQuoted } : lacks(part, `$${shown(name)}`, useSingleQuotes);
}

/** Within brackets, `-` and `!` have a meaning unless a backslash precedes them. */
function bracketPartsOf({ text }: bash.LiteralPart): readonly WordPart[] {
	return [...text.matchAll(/\\(.)|[^\\]+/gsu)].map(([all, escaped]) =>
		escaped === undefined ? { kind: "wildcard", text: all } : { kind: "text", text: escaped === "\n" ? "" : escaped },
	);
}

function partsOf(part: bash.WordPart, isQuoted: boolean, readScript: ReadScript): readonly WordPart[] {
	switch (part.type) {
		case "Literal":
		case "SingleQuoted":
			return [{ kind: "text", text: part.value }];
		case "AnsiCQuoted":
			if (!/^(\\[tnr\\'"]|[^\\])*$/.test(part.text))
				lacks(part, shown(part.text), String.raw`$'...' knows \t, \n and \r`);
			return [{ kind: "text", text: part.value }];
		case "DoubleQuoted":
			return part.parts.flatMap((inner) => partsOf(inner, true, readScript));
		case "Glob":
			if (part.kind !== "bracket") return [{ kind: "wildcard", text: part.text }];
			if (/.\[[:=.]/.test(part.text)) lacks(part, shown(part.text), "write a range such as [a-z]");
			return [
				{ kind: "wildcard", text: "[" },
				...part.parts.flatMap((inner) =>
					inner.type === "Literal" ? bracketPartsOf(inner) : partsOf(inner, false, readScript),
				),
				{ kind: "wildcard", text: "]" },
			];
		case "SimpleExpansion":
			return [variableOf(part, part.text.slice(1), isQuoted)];
		case "ParameterExpansion":
			if (part.text !== `\${${part.parameter}}`) lacks(part, shown(part.text), usePython);
			return [variableOf(part, part.parameter, isQuoted)];
		case "CommandExpansion":
			if (part.text.startsWith("${")) lacks(part, shown(part.text), "write $(...)");
			return [{ kind: "output", statements: readScript(part), isQuoted }];
		case "ArithmeticExpansion":
			return lacks(part, `arithmetic such as ${shown(part.text)}`, usePython);
		case "BraceExpansion":
			return lacks(part, shown(part.text), `write the words out, use $(seq 1 5) for numbers, or ${useQuotes}`);
		case "ProcessSubstitution":
			return lacks(part, `${part.operator}(...)`, "use a file in between");
		case "LocaleString":
			return lacks(part, '$"..."', useSingleQuotes);
		case "ExtendedGlob":
			return lacks(part, shown(part.text), useQuotes);
	}
}

export function readWord(word: bash.Word, readScript: ReadScript): Word {
	const { text: source, value, pos, end } = word;
	const given = word.parts ?? [{ type: "Literal", text: source, value, pos, end }];
	const plain = given.flatMap((part) => (part.type === "Literal" ? [part.text] : []));
	const first = typographicQuote.exec(source) ?? typographicDash.exec(source);
	const lookalike = (first ?? unusualSpace.exec(plain.join("")))?.[0] ?? null;
	if (/^~[+\-\d]+(\/|$)/.test(source) || /^\w+=([^'"]*:)?~(\/|:|$)/.test(source))
		lacks(word, `~ in ${shown(source)}`, useQuotes);
	if (plain.some((text) => /(?<!\\)\$\[/.test(text))) lacks(word, "$[", usePython);
	const [head, ...rest] = given.flatMap((part) => partsOf(part, false, readScript));
	if (head === undefined) return { parts: [{ kind: "text", text: "" }], source, lookalike };
	// The user's home is the top directory.
	const isHome = head.kind === "text" && /^~(\/|$)/.test(source);
	return {
		parts: [isHome ? { kind: "text", text: head.text.replace(/^~\/?/, "/") } : head, ...rest],
		source,
		lookalike,
	};
}

export function readDocument({ operator, delimiter, body }: bash.HereDoc, readScript: ReadScript): Word {
	const unescaped = (): string => body.text.replace(/\\([$`\\])|\\\n/g, "$1");
	const parts: readonly WordPart[] =
		delimiter?.quoted === true
			? [{ kind: "text", text: body.text }]
			: (body.parts?.flatMap((part) => partsOf(part, true, readScript)) ?? [{ kind: "text", text: unescaped() }]);
	const withoutTabs = (part: WordPart, index: number): WordPart =>
		part.kind === "text"
			? { kind: "text", text: part.text.replace(index === 0 ? /(^|\n)\t+/g : /(\n)\t+/g, "$1") }
			: part;
	return { parts: operator === "<<-" ? parts.map(withoutTabs) : parts, source: body.text, lookalike: null };
}

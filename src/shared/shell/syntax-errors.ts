/** Tells a text with a mistake from one that is unfinished. It uses only the positions of the parser's errors. Pure. */
import { type ParsedScript, parse } from "unbash";
import { refuseAt, SyntaxProblem, shown, useQuotes } from "./problem.ts";

const missingByOpening: readonly (readonly [opening: RegExp, message: string])[] = [
	[/^\$?'/, `a closing ' is missing; put a text with an apostrophe in "double quotes"`],
	[/^\$?"/, 'a closing " is missing'],
	[/^`/, "a closing ` is missing"],
	[/^\$\(/, "a closing ) is missing"],
	[/^\$\{/, "a closing } is missing"],
];

/** Any whole word can begin a command, so an error at the start means that it is still open. */
function describeOpenWord(rest: string): string | undefined {
	const [, message] = missingByOpening.find(([opening]) => opening.test(rest)) ?? [];
	return message !== undefined && parse(rest).errors?.some(({ pos }) => pos <= 1) ? message : undefined;
}

const loopAdviceFor = (source: string): string =>
	/\bfor\b/.test(source) ? "; a loop is for NAME in WORDS; do COMMANDS; done" : "";

function describeEnd(source: string): string {
	const [operator] = /(\|\||&&|\|)$/.exec(source.trimEnd()) ?? [];
	return operator === undefined
		? `the command is not finished${loopAdviceFor(source)}`
		: `a command must follow ${operator}`;
}

/**
 * @param source ends with a line end
 * @throws SyntaxProblem
 */
export function checkSyntax(source: string, { errors = [] }: ParsedScript): void {
	if (errors.length === 0) return;
	const pos = errors.reduce((first, error) => Math.min(first, error.pos), source.length);
	const rest = source.slice(pos);
	const missing = rest === "" ? describeEnd(source) : describeOpenWord(rest);
	if (missing !== undefined) throw new SyntaxProblem("unfinished", Math.min(pos, source.trimEnd().length), missing);
	const before = source.slice(0, pos).trimEnd();
	if (/[<>]$/.test(before))
		refuseAt(
			{ pos },
			`a file name must follow ${before.slice(before.endsWith(">>") || before.endsWith("<<") ? -2 : -1)}`,
		);
	const lastLoop = before.slice(before.lastIndexOf("for "));
	if (/^for \w+ in [^;\n]*[;\n]\s*(?!do\b)[^\s;]+$/.test(lastLoop))
		refuseAt({ pos: before.length }, `the loop needs ; do after its words${loopAdviceFor(source)}`);
	const [token = ""] = /^([;&|]+|[()<>]|[^\s;&|()<>]+)/.exec(rest.trimStart()) ?? [];
	if (token === "") refuseAt({ pos }, `syntax error at the end of the line${loopAdviceFor(source)}`);
	const advice = /^[()]/.test(token) ? `; ${useQuotes}` : /^[;&|]/.test(token) ? "; a command must come before it" : "";
	refuseAt({ pos }, `syntax error near ${shown(token)}${advice || loopAdviceFor(source)}`);
}

/**
 * Names the call behind the engine's "not a function". The recorded error has only a line, and its text is part of the
 * digest, so the name is worked out from the program's code whenever the error is shown. Likewise, the
 * message in a Python program's error gets Python's constants. Pure.
 */

import type { Program } from "./program.ts";
import { formatProgramError, parseProgramError } from "./program-error.ts";
import { isPythonPath } from "./source-path.ts";

export const notAFunction = "TypeError: not a function";

const literalPattern = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/g;
/** The start of a call with its callee, the start of a function's body, or any other bracket. */
const tokenPattern = /(?<![\w$.])([\w$.?#]{1,200})\(|(?:=>|\))\s*\{|[(){}]/g;
const keywords = /^(if|for|while|switch|catch|function|return|await|async|typeof|void|throw|constructor)$/;
const apiCalls =
	/\bnode\.(on|send|call|sleep|after|every|now|uptime|random|log|measure|show|error|disk\.(get|put|remove|keys|sync)|judge\.(fail|pass))$/;
const globals = { Array, BigInt, Boolean, Error, JSON, Map, Math, Number, Object, Promise, Set, String };
const collections = [
	["Set", /^new Set\b/, Set.prototype],
	["Map", /^new Map\b/, Map.prototype],
	["list", /^\[[^\]]*\];?$/, Array.prototype],
] as const;
/** These throw the same error if their argument is no function. */
const callbackCallPattern = /\.(?:forEach|map|flatMap|filter|find|some|every|reduce|sort)\(([\w$.]+)[,)]/g;
const namesMax = 3;

/** The callees on a line, and those of the calls that it continues: the engine reports a call at its last argument. */
function calleesAt(lines: readonly string[], line: number): readonly string[] {
	// Null stands for the body of a function or a block, which ends the statement's context.
	const open: (string | null)[] = [];
	for (const [token, callee = ""] of lines
		.slice(0, line - 1)
		.join("\n")
		.matchAll(tokenPattern)) {
		if (/^[)}]/.test(token)) open.pop();
		if (token.endsWith("(") || token === "{") open.push(callee);
		else if (token.endsWith("{")) open.push(null);
	}
	const text = lines[line - 1] ?? "";
	const found = [...text.matchAll(tokenPattern), ...text.matchAll(callbackCallPattern)].map(([, callee]) => callee);
	const callees = [...open.slice(open.lastIndexOf(null) + 1), ...found].flatMap((callee) => callee || []);
	return [...new Set(callees)].filter((callee) => !keywords.test(callee));
}

/** The kind of a variable that is only ever given a new collection. */
function collectionOf(variable: string, code: string): (typeof collections)[number] | undefined {
	const name = variable.replace(/[$.?]/g, "\\$&");
	const values = [...code.matchAll(new RegExp(`(?<![\\w$.])${name} *=(?![=>]) *(.*)`, "g"))];
	return collections.find(([, pattern]) => values.length > 0 && values.every(([, value = ""]) => pattern.test(value)));
}

/** @returns undefined if the code does not tell */
function isFunction(callee: string, code: string): boolean | undefined {
	const [, owner = "", member = callee] = /^(.*?)\??\.([\w$]+)$/.exec(callee) ?? [];
	if (apiCalls.test(callee) || Object.hasOwn(globals, callee) || code.includes(`function ${callee}(`)) return true;
	const holder = Object.hasOwn(globals, owner) ? Reflect.get(globals, owner) : owner && collectionOf(owner, code)?.[2];
	if (!holder) return undefined;
	// A getter such as `size` cannot be read from the prototype.
	return member in Object.prototype || typeof Object.getOwnPropertyDescriptor(holder, member)?.value === "function";
}

/** The body can end inside a string. */
const stringOrConstantPattern = /"(?:\\.|[^"\\])*"?|\b(null|true|false)\b/g;
const pythonConstants: Readonly<Record<string, string>> = { null: "None", true: "True", false: "False" };

const withPythonBody = (context: string): string =>
	context.replace(/(?<= from \S+: )\{.*/, (body) =>
		body.replace(stringOrConstantPattern, (text, constant = "") => pythonConstants[constant] ?? text),
	);

/** Returns any other error as it is. */
export function nameErrorSubject(text: string, { programs = [] }: { readonly programs?: readonly Program[] }): string {
	const error = parseProgramError(text);
	if (error !== null && isPythonPath(error.path)) return text.replace(error.context, withPythonBody);
	const source = programs.flatMap(({ modules }) => modules).find(({ path }) => path === error?.path)?.code;
	if (error?.line == null || source === undefined || !error.message.startsWith(notAFunction)) return text;
	const code = source.replace(literalPattern, (literal) => literal.replace(/[^\n]+/g, ""));
	const callees = calleesAt(code.split("\n"), error.line);
	const missing = callees.filter((callee) => isFunction(callee, code) === false);
	const suspects = missing.length > 0 ? missing : callees.filter((callee) => isFunction(callee, code) === undefined);
	if (suspects.length === 0 || suspects.length > namesMax) return text;
	// The bundler calls an imported function as `_module.name.call(`.
	const names = suspects.map((callee) => callee.replace(/^_\w+\.(.+)\.call$/, "$1").replace(/^\??\./, ""));
	const [owner = "", member] = missing[0]?.split(/\??\.(?=[\w$]+$)/) ?? [];
	const kind = collectionOf(owner, code)?.[0];
	const advice =
		member === undefined || kind === undefined
			? "Check its spelling, and that its object has it."
			: `${owner} is a ${kind}, which has no method ${member}.`;
	return formatProgramError({ ...error, message: `TypeError: ${names.join(" or ")} is not a function. ${advice}` });
}

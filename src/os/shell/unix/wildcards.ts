/**
 * Patterns with `*`, `?` and `[...]`, in which a backslash makes the next character plain. Pure.
 *
 * @source POSIX.1-2017, Shell Command Language, section 2.13
 */
import type { Task } from "../../../core/node-api.ts";
import { compareCodePoints } from "../../common/utf8.ts";
import type { Directories } from "./directories.ts";
import { shown, unsupported } from "./shell-error.ts";

/** Stands for `*`, or tests one character. */
type Element = "many" | ((character: string) => boolean);

/** Longer than any name, even if each character is escaped. */
const patternLengthMax = 1_024;
const piecesMax = 32;
const directoriesMax = 500;
const elementPattern = /\[[!^]?(?:\]|(?![\]!^])|(?<=[!^])(?!\]))(?:\\.|[^\]\\])*\]|\\.|./gsu;
const rangePattern = /(\\?.)(?:-(\\?.))?/gsu;

export const escapeWildcards = (text: string): string => text.replace(/[*?[\]\\!^-]/g, "\\$&");
const unescapeWildcards = (pattern: string): string => pattern.replace(/\\(.)/gsu, "$1");

const isWildcard = (text: string): boolean => text === "*" || text === "?" || /^\[./su.test(text);

function bracketOf(text: string): Element {
	if (/.\[[:=.]/su.test(text))
		unsupported(`sh: a class such as ${shown(text)}] is not supported; write [a-z] or [0-9]`);
	const isNegated = /^\[[!^]/.test(text);
	const ranges = [...text.slice(isNegated ? 2 : 1, -1).matchAll(rangePattern)].map(([, from = "", to = from]) =>
		[from, to].map(unescapeWildcards),
	);
	return (character) =>
		isNegated !==
		ranges.some(
			([from = "", to = ""]) => compareCodePoints(from, character) <= 0 && compareCodePoints(character, to) <= 0,
		);
}

function elementOf(text: string): Element {
	if (text === "*") return "many";
	if (text === "?") return () => true;
	if (isWildcard(text)) return bracketOf(text);
	const plain = unescapeWildcards(text);
	return (character) => character === plain;
}

function splitPattern(pattern: string): readonly string[] {
	if (pattern.length > patternLengthMax)
		unsupported(`sh: ${shown(pattern)}: the pattern is too long; put it in quotes`);
	return pattern.match(elementPattern) ?? [];
}

/** The test backtracks only to the last `*`, so no pattern can take long. */
export function wildcardMatcher(pattern: string): (name: string) => boolean {
	const elements = splitPattern(pattern).map(elementOf);
	return (name) => {
		const characters = [...name];
		let at = 0;
		let position = 0;
		let retry: { readonly at: number; position: number } | null = null;
		while (position < characters.length) {
			const element = elements[at];
			if (element === "many") retry = { at: ++at, position };
			else if (element?.(characters[position] as string) === true) {
				at++;
				position++;
			} else if (retry === null) return false;
			else {
				at = retry.at;
				position = ++retry.position;
			}
		}
		return elements.slice(at).every((element) => element === "many");
	};
}

/** @returns the paths that match, in order. A name with a leading dot matches only a pattern that begins with one. */
export function* expandWildcards(pattern: string, directories: Directories): Task<readonly string[]> {
	const pieces = pattern.split("/");
	// A longer piece matches no name.
	if (pieces.some(({ length }) => length > patternLengthMax)) return [];
	const lastWild = pieces.findLastIndex((piece) => splitPattern(piece).some(isWildcard));
	if (lastWild < 0) return [];
	if (pieces.length > piecesMax) unsupported(`sh: ${shown(pattern)}: a pattern has at most ${piecesMax} parts`);
	let paths = [""];
	for (const [index, piece] of pieces.entries()) {
		const separator = index === pieces.length - 1 ? "" : "/";
		const isWild = splitPattern(piece).some(isWildcard);
		const found: string[] = [];
		for (const path of paths) {
			const names = isWild ? yield* matchNames(piece, path, directories) : [unescapeWildcards(piece)];
			found.push(...names.map((name) => path + name + separator));
		}
		if (separator !== "" && found.length > directoriesMax)
			unsupported(`sh: ${shown(pattern)}: a pattern can search at most ${directoriesMax} directories`);
		paths = found;
	}
	if (lastWild === pieces.length - 1) return paths.sort(compareCodePoints);
	const existing: string[] = [];
	for (const path of paths) {
		const { kind } = yield* directories.locate(path);
		if (kind === "file" || kind === "directory") existing.push(path);
	}
	return existing.sort(compareCodePoints);
}

function* matchNames(piece: string, lead: string, directories: Directories): Task<readonly string[]> {
	const directory = yield* directories.locate(`${lead}.`);
	if (directory.kind !== "directory") return [];
	const matches = wildcardMatcher(piece);
	const names = (yield* directories.entriesOf(directory.path)).map(({ name }) => name);
	return names.filter((name) => (piece.startsWith(".") || !name.startsWith(".")) && matches(name));
}

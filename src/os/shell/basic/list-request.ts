/** What a user of Unix means by an argument of `ls` that is no plain prefix, such as `-l` or `*.pdf`. Pure. */

export interface ListRequest {
	/** Every file that is meant begins with this. */
	readonly prefix: string;
	/** Null if all files with the prefix are meant. Has the wildcards `*` and `?`. */
	readonly pattern: string | null;
	/** Why the request cannot be served; otherwise null. */
	readonly problem: string | null;
}

const usage = "usage: ls [PREFIX]";
const all: ListRequest = { prefix: "", pattern: null, problem: null };
const shownMax = 40;

/** @returns null for a plain prefix */
export function readListRequest(argument: string): ListRequest | null {
	// The list always has all files, one on each line, with readable sizes.
	if (/^-[lah1]+$/.test(argument)) return all;
	if (argument.startsWith("-")) return { ...all, problem: `ls has no option ${argument.slice(0, shownMax)}; ${usage}` };
	const path = argument.replace(/^'(.*)'$/s, "$1").replace(/^(?:(?:\.{1,2}|~)(?:\/|$)|\/)+/, "");
	const [syntax] = /['<>|&;$`[\]{}\\]/.exec(path) ?? [];
	if (syntax !== undefined) return { ...all, problem: `this shell does not understand ${syntax}; ${usage}` };
	const wildcard = path.search(/[*?]/);
	if (wildcard >= 0) return { ...all, prefix: path.slice(0, wildcard), pattern: path };
	return path === argument ? null : { ...all, prefix: path };
}

/** Takes linear time for each character of the pattern, unlike a regular expression with many stars. */
export function matchesPattern(name: string, pattern: string): boolean {
	const characters = [...name];
	/** By length: whether the pattern so far matches that beginning of the name. */
	let matches = [true, ...characters.map(() => false)];
	for (const symbol of pattern) {
		const shortest = matches.indexOf(true);
		if (shortest < 0) return false;
		const previous = matches;
		matches = previous.map((_, length) =>
			symbol === "*"
				? length >= shortest
				: previous[length - 1] === true && (symbol === "?" || symbol === characters[length - 1]),
		);
	}
	return matches.at(-1) === true;
}

/**
 * Seeded texts and paths for the lines that a real bash runs. All paths are relative and come from `spell`, which counts
 * their `..`. No name or text contains a slash or `..`.
 */
import type { Choices } from "../../../src/engine/faults/choices.ts";
import { assert } from "../../../src/shared/errors.ts";

/** The computer before a line. Paths have no leading slash, and the top directory is "". */
export interface Surroundings {
	readonly directory: string;
	readonly files: readonly string[];
	readonly directories: readonly string[];
}

export const list = (text: string): readonly string[] => text.split("|");

export const fileNames = list(
	"a.txt|b.txt|B.txt|notes.txt|my notes.txt|.hidden|it's|a*|10|9|ё.txt|日本語|😀😀.txt|ｆｆ.txt|café",
);
export const directoryNames = list("docs|docs-old|d|my dir|папка|.git");
const patterns = list("*|*.txt|?.txt|*o*|a*|no?es.*|.h*|*.none|'my '*|**t|*😀*|a\\**|[ab].txt|[!a-c]*|*/*.txt|d*/");

export const plainWords = list(
	"the|The|THE|fire|Fire|fired|a|and|milk|0|7|10|007|-3|2.5|2.50|-0|.5|1,000|9007199254740993|9007199254740992|12ab|" +
		"Straße|STRASSE|café|cafe\u0301|CAFÉ|ıi|İI|ёж|Ёж|οδος|ΟΔΟΣ|οδοσ|日本語|ｆ|سلام|שלום|😀|👩‍👩‍👧|🇩🇪|𐐨|𐐀|“so”|–|5$|a#b|x=1|a_b|aaa",
);
const specialWords = [...list("it's|\"|\\|a\\b|$HOME|`a`|*|?|a.b|[a]|(a)|{a,b}|;|&|>|<|#|^a|a+|-n|!|"), "|"];
/** Some of the last ones separate words for wc, and some only look like it. */
const gaps = [..."          \t\u00a0\u1680\u2003\u2007\u202f\u205f\u2060\u3000\u200b\ufeff\u2028", "  "];
const cells = list("fox|fox|owl|Owl|red|2|10|-1|2.5||ёж|a b");

const namesOf = (path: string): readonly string[] => (path === "" ? [] : path.split("/"));
const childOf = (directory: string, name: string): string => [...namesOf(directory), name].join("/");

/** The words of one line. */
export class RandomWords {
	readonly here: Surroundings;
	/** The paths that the line has named so far, and `*` if it lists a directory. */
	readonly seen = new Set<string>();
	readonly #choices: Choices;

	constructor(choices: Choices, surroundings: Surroundings) {
		this.#choices = choices;
		this.here = surroundings;
	}

	pick<Item>(items: readonly Item[]): Item {
		return this.#choices.pick(items);
	}

	chance(percent: number): boolean {
		return this.#choices.below(100) < percent;
	}

	some(min: number, max: number, create: () => string): string[] {
		return Array.from({ length: min + this.#choices.below(max - min + 1) }, create);
	}

	flags(letters: string, percent = 30): string[] {
		const chosen = [...letters].filter(() => this.chance(percent));
		return chosen.length > 1 && this.chance(50) ? [`-${chosen.join("")}`] : chosen.map((letter) => `-${letter}`);
	}

	quote(text: string): string {
		const single = `'${text.replaceAll("'", "'\\''")}'`;
		const double = `"${text.replace(/["\\$`]/g, "\\$&")}"`;
		const escaped = text === "" ? "''" : text.replace(/[^\p{L}\p{N}.-]/gu, "\\$&");
		return this.pick([single, double, escaped, escaped]);
	}

	word(): string {
		return this.pick(this.chance(85) ? plainWords : specialWords);
	}

	text(): string {
		return this.some(0, 5, () => this.word() + this.pick(gaps))
			.join("")
			.replace(/ $/, "");
	}

	/** Words, texts, or the rows of a table. */
	lines(): readonly string[] {
		if (this.chance(50)) return this.some(1, 12, () => (this.chance(50) ? this.word() : this.text()));
		const separator = this.pick([",", ",", " ", "  ", "\t"]);
		const columnsMax = this.pick([1, 3, 4]);
		return this.some(2, 12, () => this.some(1, columnsMax, () => this.pick(cells)).join(separator));
	}

	/** A way from the working directory to a path, sometimes with a detour. */
	spell(path: string): string {
		this.seen.add(path);
		const from = namesOf(this.here.directory);
		const to = namesOf(path);
		let shared = 0;
		while (shared < from.length && from[shared] === to[shared] && this.chance(90)) shared++;
		const names = [...from.slice(shared).map(() => ".."), ...to.slice(shared)];
		if (this.chance(4)) names.unshift(this.pick(directoryNames), "..");
		if (names.length === 0 || this.chance(5)) names.unshift(".");
		let depth = from.length;
		for (const name of names) {
			if (name !== ".") depth += name === ".." ? -1 : 1;
			assert(depth >= 0, "a path stays inside the top directory");
		}
		return names.map((name) => this.quote(name)).join(this.chance(3) ? "//" : "/");
	}

	anyPath(names: readonly string[]): string {
		const parent = this.chance(50) ? this.here.directory : this.pick(this.here.directories);
		return childOf(this.chance(4) ? childOf(parent, this.pick(["d", "a.txt"])) : parent, this.pick(names));
	}

	ending(percent: number): string {
		return this.chance(percent) ? this.pick(["/", "/", "/."]) : "";
	}

	file(): string {
		return this.spell(this.chance(93) ? this.pick(this.here.files) : this.anyPath(fileNames)) + this.ending(1);
	}

	directory(): string {
		const path = this.chance(90) ? this.pick(this.here.directories) : this.anyPath(directoryNames);
		return this.spell(path) + this.ending(20);
	}

	/** A path, which is not that of the top directory. */
	subdirectory(): string {
		return this.pick(this.here.directories.length > 1 ? this.here.directories.slice(1) : directoryNames);
	}

	pattern(pattern = this.pick(patterns)): string {
		this.seen.add("*");
		return this.chance(70) ? pattern : `${this.spell(this.pick(this.here.directories))}/${pattern}`;
	}

	/** At least one, unless the maximum is 0. */
	files(max: number): string[] {
		return this.some(Math.min(1, max), max, () => {
			if (this.chance(4)) return this.chance(70) ? this.directory() : "/dev/null";
			return this.chance(10) ? this.pattern() : this.file();
		});
	}

	anything(): string {
		if (this.chance(25)) return this.pattern();
		return this.chance(50) ? this.file() : this.directory();
	}
}

/**
 * Seeded lines that mean the same in the Unix shell and in a real sh, with the mistakes that users make.
 *
 * A real sh runs them, so they stay inside their top directory. All paths are relative and come from `#spell`, which
 * counts their `..`. No name or text contains a slash or `..`, and no pattern matches `..`.
 */
import { Choices } from "../../../src/engine/faults/choices.ts";
import { assert } from "../../../src/shared/errors.ts";

/** The computer before a line. Paths have no leading slash, and the top directory is "". */
export interface Surroundings {
	readonly directory: string;
	readonly files: readonly string[];
	readonly directories: readonly string[];
}

export interface RandomLine {
	readonly pipeline: string;
	/** Empty, or such as ` >> notes.txt`. */
	readonly redirect: string;
	/** The pipeline may read or list the file that the line writes. */
	readonly seesTarget: boolean;
}

const list = (text: string): readonly string[] => text.split("|");

/** None has a single non-ASCII character where a pattern has `?`, because dash matches one byte there. */
const fileNames = list(
	"a.txt|b.txt|B.txt|notes.txt|my notes.txt|.hidden|it's|a*|10|9|ёж.txt|日本語|😀😀.txt|ｆｆ.txt|café",
);
const directoryNames = list("docs|docs-old|d|my dir|папка|.git");
const patterns = list("*|*.txt|?.txt|*o*|a*|no?es.*|.h*|*.none|'my '*|**t|*😀*|a\\**");

const plainWords = list(
	"the|The|THE|fire|Fire|fired|a|and|milk|0|7|10|007|-3|2.5|2.50|-0|.5|1,000|9007199254740993|9007199254740992|12ab|" +
		"Straße|STRASSE|café|cafe\u0301|CAFÉ|ıi|İI|ёж|Ёж|οδος|ΟΔΟΣ|οδοσ|日本語|ｆ|سلام|שלום|नमस्ते|😀|👩‍👩‍👧|🇩🇪|𐐨|𐐀|“so”|–|5$|a#b|x=1|!",
);
const specialWords = [...list("it's|\"|\\|a\\b|$HOME|`a`|*|?|a.b|[a]|(a)|{a,b}|;|&|>|<|#|^a|a+|-n|"), "|"];
/** Some of the last ones separate words for wc, and some only look like it. */
const gaps = [..."          \t\u00a0\u1680\u2003\u2007\u202f\u205f\u2060\u3000\u200b\ufeff\u2028", "  "];
const mistakes = [
	...list("echo it's|echo \"open|cta a.txt|ls -j|wc -x a.txt|mkdir|rm|cp a.txt|mv|touch|grep|rmdir|echo a >|cat ''"),
	...list("head -n x a.txt|tail -n|echo a > > b.txt|mkdir ''|ls --nothing|echo a > ''|head a.txt -2"),
	...["| wc", "ls |", "ls | | wc", "ls | cuont"],
];

const namesOf = (path: string): readonly string[] => (path === "" ? [] : path.split("/"));
const childOf = (directory: string, name: string): string => [...namesOf(directory), name].join("/");

export class RandomLines {
	readonly #choices: Choices;
	#here: Surroundings = { directory: "", files: [], directories: [""] };
	/** The paths that the line has named, and `*` if it lists a directory. */
	#seen = new Set<string>();

	constructor(seed: number) {
		this.#choices = new Choices(seed);
	}

	next(surroundings: Surroundings): RandomLine {
		this.#here = surroundings;
		this.#seen = new Set();
		const alone = (pipeline: string): RandomLine => ({ pipeline, redirect: "", seesTarget: false });
		if (surroundings.files.length < 2 || this.#chance(18)) return this.#redirect(this.#echo());
		if (this.#chance(4)) return alone(this.#pick(mistakes));
		if (this.#chance(35)) return alone(this.#change());
		const stages = [this.#source(), ...this.#some(0, 2, () => this.#filter(0))];
		const pipeline = stages.join(this.#pick([" | ", " | ", "|"]));
		return this.#chance(20) ? this.#redirect(pipeline) : alone(pipeline);
	}

	#pick<Item>(items: readonly Item[]): Item {
		return this.#choices.pick(items);
	}

	#chance(percent: number): boolean {
		return this.#choices.below(100) < percent;
	}

	#some(min: number, max: number, create: () => string): string[] {
		return Array.from({ length: min + this.#choices.below(max - min + 1) }, create);
	}

	#quote(text: string): string {
		const single = `'${text.replaceAll("'", "'\\''")}'`;
		const double = `"${text.replace(/["\\$`]/g, "\\$&")}"`;
		const escaped = text === "" ? "''" : text.replace(/[^\p{L}\p{N}.-]/gu, "\\$&");
		return this.#pick([single, double, escaped, escaped]);
	}

	#word(): string {
		return this.#pick(this.#chance(85) ? plainWords : specialWords);
	}

	#text(): string {
		return this.#some(0, 5, () => this.#word() + this.#pick(gaps))
			.join("")
			.replace(/ $/, "");
	}

	#echo(): string {
		const flag = this.#chance(20) ? "-n " : "";
		if (this.#chance(25)) return `echo ${flag}${this.#some(0, 6, () => this.#pick(plainWords)).join("  ")}`;
		if (this.#chance(30)) return `echo ${flag}${this.#some(1, 3, () => this.#quote(this.#text())).join(" ")}`;
		const lines = this.#some(1, 12, () => (this.#chance(50) ? this.#word() : this.#text()).replaceAll("\\", "\\\\"));
		return `echo -e ${flag}${this.#quote(lines.join("\\n").replaceAll("\t", "\\t"))}`;
	}

	/** A way from the working directory to a path, sometimes with a detour. */
	#spell(path: string, detours: readonly string[] = directoryNames): string {
		this.#seen.add(path);
		const from = namesOf(this.#here.directory);
		const to = namesOf(path);
		let shared = 0;
		while (shared < from.length && from[shared] === to[shared] && this.#chance(90)) shared++;
		const names = [...from.slice(shared).map(() => ".."), ...to.slice(shared)];
		if (detours.length > 0 && this.#chance(4)) names.unshift(this.#pick(detours), "..");
		if (names.length === 0 || this.#chance(5)) names.unshift(".");
		let depth = from.length;
		for (const name of names) {
			if (name !== ".") depth += name === ".." ? -1 : 1;
			assert(depth >= 0, "a path stays inside the top directory");
		}
		return names.map((name) => this.#quote(name)).join(this.#chance(3) ? "//" : "/");
	}

	#anyName(names: readonly string[]): string {
		const parent = this.#chance(50) ? this.#here.directory : this.#pick(this.#here.directories);
		return childOf(this.#chance(4) ? childOf(parent, this.#pick(["d", "a.txt"])) : parent, this.#pick(names));
	}

	#ending(percent: number): string {
		return this.#chance(percent) ? this.#pick(["/", "/", "/."]) : "";
	}

	#file(): string {
		return this.#spell(this.#chance(95) ? this.#pick(this.#here.files) : this.#anyName(fileNames)) + this.#ending(1);
	}

	#directory(detours?: readonly string[]): string {
		const path = this.#chance(90) ? this.#pick(this.#here.directories) : this.#anyName(directoryNames);
		return this.#spell(path, detours) + this.#ending(20);
	}

	#pattern(pattern = this.#pick(patterns)): string {
		this.#seen.add("*");
		return this.#chance(70) ? pattern : `${this.#spell(this.#pick(this.#here.directories))}/${pattern}`;
	}

	#files(max: number): string[] {
		return this.#some(Math.min(1, max), max, () => {
			if (this.#chance(2)) return this.#directory();
			return this.#chance(10) ? this.#pattern() : this.#file();
		});
	}

	#anything(): string {
		if (this.#chance(25)) return this.#pattern();
		return this.#chance(50) ? this.#file() : this.#directory();
	}

	#flags(letters: string): string[] {
		const chosen = [...letters].filter(() => this.#chance(30));
		return chosen.length > 1 && this.#chance(50) ? [`-${chosen.join("")}`] : chosen.map((letter) => `-${letter}`);
	}

	#grep(): string[] {
		if (this.#chance(25)) return ["grep", ...this.#flags("icnv"), "-F", "--", this.#quote(this.#word())];
		const characters = [...this.#pick(plainWords.filter((word) => !/[.$-]/.test(word)))];
		const text = characters.slice(0, this.#pick([1, 2, 9])).join("");
		return ["grep", ...this.#flags("icnv"), this.#quote(text)];
	}

	#lineCount(): string[] {
		const count = this.#pick([1, 2, 3, 20]);
		const word = this.#pick(["head", "tail"]);
		const counts = [[], [`-${count}`], [`-n${count}`], ["-n", `${word === "tail" ? "+" : ""}${count - 1}`]];
		return [word, ...this.#pick(counts)];
	}

	/** @param filesMax 0 after a pipe */
	#filter(filesMax: number): string {
		const commands = [
			() => ["cat"],
			() => ["wc", ...this.#flags("lwmc")],
			() => ["words"],
			() => ["sort", ...this.#flags("nru")],
			() => this.#grep(),
			() => this.#lineCount(),
		];
		return [...this.#pick(commands)(), ...this.#files(filesMax)].join(" ");
	}

	#source(): string {
		if (this.#chance(70)) return this.#filter(this.#pick([1, 1, 3]));
		if (this.#chance(30)) return this.#echo();
		if (this.#chance(25)) return this.#chance(30) ? "pwd" : `echo ${this.#pattern()}`;
		this.#seen.add("*");
		return ["ls", ...this.#flags("a1"), ...this.#some(0, 2, () => this.#anything())].join(" ");
	}

	#redirect(pipeline: string): RandomLine {
		const { files, directories } = this.#here;
		const existing = this.#chance(95) ? files : directories;
		const path = existing.length > 0 && this.#chance(45) ? this.#pick(existing) : this.#anyName(fileNames);
		const seesTarget = this.#seen.has(path) || this.#seen.has("*");
		const operator = this.#pick([" > ", " >> ", " >> ", " >"]);
		return { pipeline, redirect: operator + this.#spell(path) + this.#ending(2), seesTarget };
	}

	#change(): string {
		const newName = (names: readonly string[]): string => this.#spell(this.#anyName(names)) + this.#ending(6);
		const newDirectory = (): string => newName(directoryNames);
		const target = (): string => (this.#chance(50) ? newName(fileNames) : this.#anything());
		const destination = (): string => (this.#chance(70) ? newName(fileNames) : this.#directory());
		const source = (): string => (this.#chance(15) ? this.#pattern("*.txt") : this.#file());
		const commands = [
			() => ["mkdir", ...this.#flags("p"), ...this.#some(1, 2, newDirectory)],
			() => ["mkdir", "-p", `${newDirectory()}/d`, ...this.#some(0, 1, () => this.#directory())],
			() => ["rmdir", ...this.#some(1, 2, () => this.#directory())],
			// No detour, because dash takes `missing/..` for the working directory.
			() => ["cd", this.#chance(85) ? this.#directory([]) : this.#pick(["", "~"])],
			() => ["touch", ...this.#some(1, 2, target)],
			() => ["cp", this.#chance(95) ? this.#file() : this.#directory(), destination()],
			() => ["mv", source(), destination()],
			() => ["mv", ...this.#some(1, 2, source), this.#directory()],
			() => ["rm", ...this.#flags("rf"), ...this.#some(1, 2, () => this.#anything())],
		];
		return this.#pick(commands)().join(" ");
	}
}

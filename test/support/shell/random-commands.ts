/** Seeded commands that mean the same in the Unix shell and with GNU's tools, with the mistakes that users make. */
import { directoryNames, fileNames, list, plainWords, type RandomWords } from "./random-words.ts";

type Command = (random: RandomWords) => readonly string[];

export function randomEcho(random: RandomWords): string {
	const flag = random.chance(20) ? "-n " : "";
	if (random.chance(15)) return `echo ${flag}${random.some(0, 6, () => random.pick(plainWords)).join("  ")}`;
	if (random.chance(20)) return `echo ${flag}${random.some(1, 3, () => random.quote(random.text())).join(" ")}`;
	const lines = random.lines().map((line) => line.replaceAll("\\", "\\\\"));
	return `echo -e ${flag}${random.quote(lines.join("\\n").replaceAll("\t", "\\t"))}`;
}

const atoms = [
	...list(
		"a|e|f|o|i|T|the|fire|fox|0|2|,| |ё|é|ß|😀|.|.|\\.|\\*|\\$|\\w|\\W|\\s|\\S|[a-z]|[A-Z]|[0-9]|[^a-z]|[^, ]|[eё]",
	),
	...list("[]a]|[.-]|[\\]|[[:alpha:]]|[[:digit:]]|[[:upper:]]|[[:lower:]]|[[:space:]]|[^[:alnum:]]|[[:punct:]x]"),
];
const wordPatterns = ["[a-z]+", "\\w+", "fox|fire|the", "[0-9]+", "f[a-z]*", "[[:upper:]]\\w*"];
const invalidPatterns = list("[a|[z-a]|[:alpha:]|a\\");

/** In the extended syntax, or with the backslashes of the basic one. */
function randomExpression(random: RandomWords, form: { isExtended: boolean; canBeEmpty: boolean }, depth = 0): string {
	const { isExtended, canBeEmpty } = form;
	const operator = (text: string): string => (isExtended ? text : text.replace(/[(){}|+?]/g, "\\$&"));
	const piece = (): string => {
		const isGroup = depth < 2 && random.chance(12);
		const operand = isGroup
			? operator("(") + randomExpression(random, form, depth + 1) + operator(")")
			: random.pick(isExtended || random.chance(95) ? atoms : [..."+?|(){}"]);
		const repetitions = list(`${canBeEmpty ? "*|*|?|{,1}|" : ""}+|+|{2}|{1,2}|{2,}`);
		return operand + (random.chance(35) ? operator(random.pick(repetitions)) : "");
	};
	const edge = (anchors: string): string => (depth === 0 && random.chance(25) ? random.pick(list(anchors)) : "");
	const branch = (): string =>
		edge("^|^|\\b|\\<") + random.some(1, random.pick([1, 3]), piece).join("") + edge("$|$|\\b|\\>");
	return random.some(1, random.chance(25) ? 3 : 1, branch).join(operator("|"));
}

const grep: Command = (random) => {
	const flags = [...random.flags("icnvwo", 22), ...random.flags("lq", 5)];
	if (random.chance(2)) return ["grep", ...flags, random.quote(random.pick(invalidPatterns))];
	if (random.chance(15)) return ["grep", ...flags, "-F", "--", random.quote(random.word() || "a")];
	if (random.chance(25)) {
		const characters = [...random.pick(plainWords)].slice(0, random.pick([1, 2, 9]));
		return ["grep", ...flags, "--", random.quote(characters.join(""))];
	}
	const isExtended = random.chance(50);
	const has = (letter: string): boolean => flags.some((flag) => flag.includes(letter));
	// Where the longest match is no word, GNU grep -w overlooks an empty one, and with -o also other shorter ones.
	if (has("w") && has("o")) return ["grep", ...flags, "-E", random.quote(random.pick(wordPatterns))];
	const pattern = randomExpression(random, { isExtended, canBeEmpty: !has("w") });
	return ["grep", ...flags, ...(isExtended ? ["-E"] : []), random.quote(pattern)];
};

const headOrTail: Command = (random) => {
	const count = random.pick([1, 2, 3, 20]);
	const word = random.pick(["head", "tail"]);
	const other = word === "tail" && count > 1 ? `+${count}` : String(count - 1);
	return [word, ...random.pick([[], [`-${count}`], [`-n${count}`], ["-n", other]])];
};

const separator = (random: RandomWords): string => random.pick([",", ",", "' '", "e"]);

const sort: Command = (random) => [
	"sort",
	...random.flags("nruf", 25),
	...(random.chance(40) ? ["-t", separator(random)] : []),
	...random.some(
		0,
		2,
		() => `-k${random.pick(["", " "])}${random.pick(list("1|2|3|1,1|2,2|2,3|2n|2,2nr|1r,1|1,1f|3,2"))}`,
	),
];

const cut: Command = (random) => {
	const items = random.pick(list("1|1|2|2|3|1,3|3,1|2-|-2|2-3|1-2,2-4|1-5|9|0|3-2"));
	if (random.chance(30)) return ["cut", `-c${items}`];
	return ["cut", ...(random.chance(85) ? ["-d", separator(random)] : []), "-f", items];
};

const trArguments = [
	...list(
		"a-z A-Z|A-Z a-z|'[:lower:]' '[:upper:]'|'[:upper:]' '[:lower:]'|'[A-Z]' '[a-z]'|' ' '\\n'|'\\n' ' '|, '\\t'",
	),
	...list("aeiou x|a-f 0-2|aa xy|ё e|'\\040' _|a- _+|a-z n-za-m|'[:digit:]' '#'|-c a-z _|-c '[:alnum:]\\n' x"),
	...list("-cs A-Za-z '\\n'|-cs '[:alpha:]' '\\n'|-s ' '|-s a-z|-s '[:space:]' '\\n'|-s ', ' x|-ds 0-9 ' ,'"),
	...list("-d aeiou|-d '\\n'|-d '[:punct:]'|-cd '0-9\\n'|-d '\\\\'|a|z-a x|a ''|-d a b|a-z '[:digit:]'|a b c"),
];

const readsFiles: readonly Command[] = [
	() => ["cat"],
	(random) => ["wc", ...random.flags("lwmc")],
	() => ["words"],
	sort,
	sort,
	cut,
	grep,
	grep,
	grep,
	headOrTail,
];
const uniq: Command = (random) => ["uniq", ...random.flags("c", 50), ...random.flags("dui", 20)];

/** It reads its standard input. */
export function randomFilter(random: RandomWords): string {
	if (random.chance(15)) return `tr ${random.pick(trArguments)}`;
	if (random.chance(15)) return `${random.chance(70) ? "sort | " : ""}${uniq(random).join(" ")}`;
	return [...random.pick(readsFiles)(random), ...(random.chance(5) ? ["-"] : [])].join(" ");
}

/** GNU find prints in the order of the disk. */
function randomFind(random: RandomWords): string {
	const name = (): string => `-name ${random.quote(random.pick(list("*.txt|*|d*|docs|.*|?.txt|[a-c]*|my *|.")))}`;
	const tests = random.some(0, 2, () => (random.chance(60) ? name() : `-type ${random.pick(["f", "d"])}`));
	return ["find", ...random.some(0, 2, () => random.anything()), ...tests, "| sort"].join(" ");
}

/** It prints something, changes nothing, and has no use for its standard input. */
export function randomSource(random: RandomWords): string {
	if (random.chance(62))
		return [...random.pick(readsFiles)(random), ...random.files(random.pick([1, 1, 3, 6]))].join(" ");
	if (random.chance(8)) return [...uniq(random), random.file()].join(" ");
	if (random.chance(15)) return randomEcho(random);
	if (random.chance(20)) {
		const numbers = random.pick(list("3|12|0|2 5|8 11|-2 2|0 5 20|5 -2 -4|01 03|1 0 3|x"));
		return ["seq", ...random.flags("w"), ...(random.chance(25) ? ["-s", separator(random)] : []), numbers].join(" ");
	}
	if (random.chance(20)) return random.chance(40) ? "pwd" : `echo ${random.pattern()}`;
	random.seen.add("*");
	if (random.chance(40)) return randomFind(random);
	return ["ls", ...random.flags("aF1"), ...random.some(0, random.pick([2, 2, 6]), () => random.anything())].join(" ");
}

const newName = (random: RandomWords, names: readonly string[]): string =>
	random.spell(random.anyPath(names)) + random.ending(6);
const fileTarget = (random: RandomWords): string =>
	random.chance(70) ? newName(random, fileNames) : random.directory();
const fileSource = (random: RandomWords): string => (random.chance(15) ? random.pattern("*.txt") : random.file());

/** GNU cp copies a part of a directory into itself before it fails. */
const copyTree: Command = (random) => {
	const source = random.subdirectory();
	const target = random.chance(50) ? random.anyPath(directoryNames) : random.pick(random.here.directories);
	if (`${target}/`.startsWith(`${source}/`)) return ["mkdir", newName(random, directoryNames)];
	const files = random.some(0, random.chance(20) ? 5 : 0, () => random.file());
	return [
		"cp",
		random.pick(["-r", "-r", "-R"]),
		random.spell(source) + random.ending(20),
		...files,
		random.spell(target),
	];
};

/** Commands with more than four arguments look up their names in another way. */
const many = (random: RandomWords, create: () => string): string[] => random.some(1, random.pick([2, 2, 7]), create);

const changes: readonly Command[] = [
	(random) => ["mkdir", ...random.flags("p"), ...many(random, () => newName(random, directoryNames))],
	(random) => ["mkdir", "-p", `${newName(random, directoryNames)}/d`, ...random.some(0, 1, () => random.directory())],
	(random) => ["rmdir", ...many(random, () => random.directory())],
	(random) => ["rmdir", random.spell(random.subdirectory())],
	(random) => ["rm", random.pick(["-r", "-R"]), random.spell(random.subdirectory())],
	(random) => ["mv", random.spell(random.subdirectory()) + random.ending(10), random.directory()],
	(random) => ["touch", ...many(random, () => (random.chance(50) ? newName(random, fileNames) : random.anything()))],
	(random) => ["cp", random.chance(95) ? random.file() : random.directory(), fileTarget(random)],
	(random) => ["cp", ...many(random, () => fileSource(random)), random.directory()],
	copyTree,
	copyTree,
	(random) => ["mv", fileSource(random), fileTarget(random)],
	(random) => [
		"mv",
		...many(random, () => (random.chance(75) ? fileSource(random) : random.anything())),
		random.directory(),
	],
	(random) => [
		"mv",
		random.spell(random.subdirectory()),
		random.chance(50) ? newName(random, directoryNames) : random.anything(),
	],
	(random) => ["rm", ...random.flags("rf"), ...random.flags("R", 10), ...many(random, () => random.anything())],
];

export function randomFileChange(random: RandomWords): string {
	random.seen.add("*");
	if (random.here.directories.length < 3 && random.chance(70))
		return `mkdir -p ${random.some(1, 2, () => newName(random, directoryNames)).join(" ")}`;
	return random.pick(changes)(random).join(" ");
}

/**
 * Seeded lines that mean the same in the Unix shell and in bash. They avoid the deliberate differences, which
 * src/os/shell/unix/coreutils.test.ts lists.
 *
 * A real bash runs them, so they stay inside their top directory. Variables that hold any text only reach `echo` and
 * here-documents, the target of `>` is a spelled path or a loop's file, and no path follows a `cd`.
 */
import type { Choices } from "../../../src/engine/faults/choices.ts";
import { randomEcho, randomFileChange, randomFilter, randomSource } from "./random-commands.ts";
import { fileNames, list, plainWords, RandomWords, type Surroundings } from "./random-words.ts";

/** All that the lines set. */
export const variableNames: readonly string[] = ["x", "name", "f", "i"];

type Part = (random: RandomWords) => string;

const mistakes = [
	...list("echo it's|echo \"open|cta a.txt|mkdir|rm|rm -f|cp a.txt|mv|touch|grep|rmdir|echo a >|cat ''|cd a b|cd ''"),
	...list("head -n x a.txt|tail -n|echo a > > b.txt|mkdir ''|echo a > ''|head a.txt -2|cut a.txt|sort -k0 a.txt|seq"),
	...list("sleep|sleep x|chmod +x|find . -name|find . -name a b|sh none.sh|echo $(ls|for i in 1 2; echo $i; done|; ls"),
	...["| wc", "ls |", "ls | | wc", "ls &&", "ls ;; ls", "done"],
];

const pipeline: Part = (random) => {
	const first = random.chance(12) ? withInput(random) : randomSource(random);
	return [first, ...random.some(0, 2, () => randomFilter(random))].join(random.pick([" | ", " | ", "|"]));
};

function withInput(random: RandomWords): string {
	const [first, ...later] = randomFilter(random).split(/(?<=^sort) (?=\|)/);
	const file = random.chance(5) ? "/dev/null" : random.spell(random.pick([...random.here.files, "none"]));
	return [`${first} <${random.pick([" ", ""])}${file}`, ...later].join(" ");
}

/** Empty if the command could see its target, which bash creates first. */
function toFile(random: RandomWords, canFail: boolean): string {
	const { files, directories } = random.here;
	const existing = random.chance(95) ? files : directories;
	const path = existing.length > 0 && random.chance(45) ? random.pick(existing) : random.anyPath(fileNames);
	if (random.seen.has(path) || random.seen.has("*")) return "";
	const operator = random.pick([" > ", " >> ", " >> ", " >"]);
	// A command that fails with a message on the terminal empties no file.
	const silence = canFail && !operator.includes(">>") && files.includes(path) ? " 2>/dev/null" : "";
	return operator + random.spell(path) + random.ending(2) + silence;
}

const silences = [" 2>/dev/null", " 2> /dev/null", " > /dev/null", " >/dev/null 2>&1", " >&2"];
// biome-ignore-start lint/suspicious/noTemplateCurlyInString: these are the shell's variables
const values = list(
	'$x|"$x"|${x}s|"[$name]"|a$name$x|\'$x\'|\\$x|$?|"$?"|$unset|"$unset"|"$x $name"|$f|$i|"$1"|$#|$@|"$@"|"$*"',
);

const substitution: Part = (random) => {
	const text = `$(${random.chance(85) ? pipeline(random) : statements(random, reading)})`;
	random.seen.add("*");
	return random.pick([text, `"${text}"`, `"<${text}>"`, `a${text}b`]);
};

const value: Part = (random) => (random.chance(15) ? substitution(random) : random.pick(values));

const echoValues: Part = (random) => {
	random.seen.add("*");
	return `echo ${random.pick(["is ", "is ", ""])}${random.some(1, 3, () => value(random)).join(" ")}`;
};

const assignment: Part = (random) => {
	const text = random.pick([
		() => random.quote(random.text()),
		() => value(random),
		() => random.pick(list("5||*.txt")),
	]);
	return `${random.pick(["x", "name"])}=${text()}`;
};

/** It changes no file. */
const reading: Part = (random) => {
	if (random.chance(20)) return echoValues(random);
	if (random.chance(10)) return assignment(random);
	return pipeline(random) + (random.chance(12) ? random.pick(silences) : "");
};

const anyStatement: Part = (random) => {
	if (random.chance(30)) return randomFileChange(random) + (random.chance(10) ? " 2>/dev/null" : "");
	if (random.chance(2)) return `sleep ${random.pick(["0", "0.01", ".01s"])}`;
	return random.chance(15) ? pipeline(random) + toFile(random, true) : reading(random);
};

function statements(random: RandomWords, statement: Part): string {
	const later = random.some(1, 2, () => random.pick(["; ", ";", " && ", " && ", " || ", "\n"]) + statement(random));
	return statement(random) + later.join("") + (random.chance(30) ? "; echo $?" : "");
}

/** Only its first statement changes files, so the paths of the others cannot lead out of a moved directory. */
const anyList: Part = (random) => {
	const first = anyStatement(random);
	return first + random.pick(["; ", " && ", " || ", "\n", " &&\n"]) + statements(random, reading);
};

const fileLoopBodies = [
	...list('echo $f|wc -l "$f"|head -n 1 $f|cat < "$f"|grep -c e "$f" && echo in $f'),
	...list('cp "$f" "$f.bak"|mv "$f" "$f"2|echo "$f" >> "$f"|name="$name $f"'),
	'sort "$f" | head -2',
	'grep -q e "$f" || echo "none in $f"',
];
const wordLoopBodies = [...list('echo $i|echo "<$i>"|x=$x$i|echo -n $i|echo $i $?'), 'echo "$i" | wc -c'];

const loop: Part = (random) => {
	const [between, end] = random.chance(75) ? ["; do ", "; done"] : ["\ndo\n\t", "\ndone"];
	if (random.chance(40)) return `for f in ${random.pattern("*.txt")}${between}${random.pick(fileLoopBodies)}${end}`;
	if (random.chance(10)) return `for i in 1 2${between}head -n 1; echo $i${end} < ${random.file()}`;
	const words = random.some(0, 3, () =>
		random.chance(40) ? value(random) : random.pick(list("1|2|a|'b c'|$(seq 3)")),
	);
	const nested = `for name in a b; do echo $i$name; done`;
	const body = random.chance(25) ? random.pick([nested, reading(random)]) : random.pick(wordLoopBodies);
	const after = random.chance(20) ? ` | ${randomFilter(random)}` : random.chance(20) ? toFile(random, true) : "";
	return `for i in ${words.join(" ")}${between}${body}${end}${after}`;
};

const hereDocument: Part = (random) => {
	const word = random.pick(["EOF", "EOF", "'EOF'", '"EOF"', "-EOF"]);
	const expanded = list("$x and ${name}|\\$x \\\\ \\a \"a\" '$x'|$(echo a  b) $?|\tindented|rm a.txt|# kept|*| EOF|");
	const lines = random.some(0, 5, () => random.pick(random.chance(50) ? expanded : plainWords));
	const start = random.chance(50) ? `cat${toFile(random, false)} <<${word}` : `cat <<${word} | ${randomFilter(random)}`;
	return [random.chance(10) ? `wc <<${word}` : start, ...lines, "EOF", ...random.some(0, 1, () => "echo $?")].join(
		"\n",
	);
};
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: these are the shell's variables

const scriptLines = [
	...list('echo $0 has $# arguments|echo "$1" $2|for i in "$@"; do echo "[$i]"; done|for i in $*; do echo $i; done'),
	...list('x=inner|echo "$x"|# a comment||wc -l "$1"|echo "$@" "$*"'),
];

const script: Part = (random) => {
	if (random.chance(15))
		return `echo 'echo hello $1' > run.sh; chmod +x run.sh && ./run.sh ${random.file()}; rm run.sh`;
	const lines = random.some(1, 4, () => (random.chance(70) ? random.pick(scriptLines) : reading(random)));
	const args = [random.file(), ...random.some(0, 2, () => random.quote(random.word()))];
	const run = [random.pick(["sh", "bash"]), "run.sh", ...args].join(" ");
	const last = random.some(0, 1, () => `cd ${random.directory()}`);
	return ["cat > run.sh <<'END'", ...lines, ...last, "END", `${run}; echo $? "$x"; rm run.sh`].join("\n");
};

/** Our messages have other words than GNU's, but the same reasons. */
const messages: Part = (random) => {
	const command = `${random.pick(["cat", "wc -l", "ls", "head -n 1"])} ${random.file()} none ${random.file()}`;
	return random.pick([
		`${command} 2>&1 | grep -c 'No such'`,
		`${command} 2>&1 >/dev/null | wc -l`,
		`${command} 2> errors; echo $?; ${command} 2>> errors; grep -c 'No such' errors; rm errors`,
		`${command} > both 2>&1; grep -c 'No such' both; rm both`,
	]);
};

const changeDirectory: Part = (random) => {
	const argument = random.chance(70) ? random.directory() : random.pick(["", "~", "-", "-"]);
	return `cd ${argument}${random.pick(["", "", "", " && ls", "; pwd", " && cd -", " | cat; pwd"])}`;
};

const kinds: readonly (readonly [weight: number, Part])[] = [
	[14, (random) => randomEcho(random) + toFile(random, false)],
	[18, randomFileChange],
	[38, anyStatement],
	[12, anyList],
	[8, loop],
	[5, hereDocument],
	[4, script],
	[2, messages],
	[5, changeDirectory],
	[2, (random) => `${pipeline(random)} ${random.pick(["# a comment", "#it's; rm a.txt"])}`],
	[1, (random) => `chmod ${random.pick(["+x", "u+x", "755"])} ${random.file()}`],
	[4, (random) => random.pick(mistakes)],
];
const parts = kinds.flatMap(([weight, part]) => Array<Part>(weight).fill(part));

export function randomShellLine(choices: Choices, surroundings: Surroundings): string {
	const random = new RandomWords(choices, surroundings);
	return surroundings.files.length < 2 ? randomEcho(random) + toFile(random, false) : random.pick(parts)(random);
}

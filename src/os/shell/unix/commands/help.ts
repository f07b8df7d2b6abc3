/** `help` and `man`, and the answer to an unknown command. Pure. */
import { closestMatch } from "../../../../shared/text/nearest.ts";
import { type Call, textOfLines, type UnixCommand, usageOf } from "../call.ts";
import { refuse, shown } from "../shell-error.ts";
import { noPackages } from "./python.ts";

export interface CommandGroup {
	readonly title: string;
	readonly commands: readonly UnixCommand[];
}

const listCommands = "type help to list the commands";
const usePython = "write a Python program for this, and type python FILE";
/** Commands of other systems. They are no typing mistakes, even if they are close to one of ours. */
const foreignCommands: readonly (readonly [words: string, advice: string])[] = [
	["vim emacs pico code gedit notepad", "type edit FILE"],
	["less more", "use cat, head or tail"],
	["sed awk gawk expr let bc", usePython],
	["test [ [[", "for conditions, use && and ||, or write a Python program"],
	["read", "pass the value as an argument, or use input() in a Python program"],
	["break continue return shift", `for such a script, ${usePython}`],
	["true :", "leave it out; after ; the next command runs in any case"],
	["false", "use a command that fails, such as ls missing"],
	["export env declare local readonly", "set a variable with NAME=VALUE, and pass it to a program as an argument"],
	["set unset alias", "only variables can be set, with NAME=VALUE"],
	["source . eval exec", "run a script with sh FILE"],
	["printf", "use echo; echo -e knows \\n and \\t"],
	["xargs", "use COMMAND $(...), or a for loop"],
	["tee", "write the file with >, then use cat"],
	["egrep", "use grep -E"],
	["fgrep", "use grep -F"],
	["sudo su", "you can run every command without it"],
	["exit logout quit", "a script always runs to its last line. At the prompt, Esc leaves the terminal"],
	["jobs fg bg", "ps lists your processes, and wait waits for them"],
	["dir ll du stat", "use ls -l"],
	["tree", "use find"],
	["node nodejs deno java javac gcc g++ cc go cargo rustc ruby perl make", "only Python runs here; type python FILE"],
	["pip pip3 conda npm apt", noPackages],
	["hadoop mapred", "type mapreduce MAPPER REDUCER FILE"],
	["py python2", "type python FILE"],
	["upload", "drop the file on the terminal, or type save FILE"],
	["cls", "use clear"],
	["basename dirname cmp comm diff file join ln nl od paste rev shuf split tac yes", listCommands],
	["chown curl gzip hostname scp ssh tar type uname unzip wget which whoami zcat zip", listCommands],
];

function adviceFor(word: string, commands: readonly UnixCommand[]): string {
	const [, advice] = foreignCommands.find(([words]) => words.split(" ").includes(word)) ?? [];
	if (advice !== undefined) return advice;
	if (word.endsWith(".py")) return `type python ${shown(word)}`;
	if (word.endsWith(".sh")) return `type sh ${shown(word)}`;
	const known = commands.map((command) => command.word);
	const similar = closestMatch(word, known);
	return similar === undefined ? listCommands : `did you mean ${similar}?`;
}

export function findCommand(word: string, commands: readonly UnixCommand[]): UnixCommand {
	const command = commands.find((candidate) => candidate.word === word);
	return command ?? refuse(`${shown(word)}: command not found; ${adviceFor(word, commands)}`);
}

export function manualOf(command: UnixCommand): string {
	const { means, options = {}, example } = command;
	return textOfLines([
		usageOf(command),
		means,
		...(options === "raw" ? [] : Object.entries(options).map(([letter, meaning]) => `  -${letter}  ${meaning}`)),
		...(example === undefined ? [] : [`Example: ${example}`]),
	]);
}

function overviewOf(groups: readonly CommandGroup[]): string {
	const width = Math.max(...groups.map(({ title }) => title.length));
	return textOfLines([
		...groups.map(({ title, commands }) => `${title.padEnd(width)}  ${commands.map(({ word }) => word).join(" ")}`),
		"",
		"echo hello > a.txt  writes a file",
		"cat a.txt | wc      passes a text on",
		"mkdir d && cd d     goes on if it worked",
		"n=3; seq $n         uses a variable",
		"time primes 50000   measures the time",
		"primes 1000000 &    runs in the background",
		"edit count.py       opens the editor",
		"python count.py     runs your own program",
		"man ls              explains a command",
		"Ctrl+C              stops a command",
		"for f in *.txt; do wc $f; done  is a loop",
	]);
}

export function helpCommands(groups: readonly CommandGroup[]): readonly UnixCommand[] {
	const run = ({ args: [word], commands }: Call): string =>
		word === undefined ? overviewOf(groups) : manualOf(findCommand(word, commands));
	const help = { usage: "[COMMAND]", means: "Lists all commands, or explains one.", argumentsMax: 1, run };
	return [
		{ ...help, word: "help" },
		{ ...help, word: "man" },
	];
}

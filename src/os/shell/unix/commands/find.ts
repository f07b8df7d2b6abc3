/** `find` lists a tree. Unlike GNU's, whose order is that of the disk, it goes by name. Pure. */
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { baseNameOf } from "../directories.ts";
import { shown } from "../shell-error.ts";
import { wildcardMatcher } from "../wildcards.ts";
import { FileAccess } from "./file-access.ts";

interface Found {
	readonly name: string;
	readonly isDirectory: boolean;
}

type Test = (found: Found) => boolean;

/** Each start may mean all files, and each test is applied to each of them. */
const testsMax = 8;
const visitsMax = 100_000;

const beginsTest = (word: string): boolean => /^(-.|[!(]$)/.test(word);

function readTest(call: Call, word: string, value: string | undefined): Test {
	if (!beginsTest(word)) call.refuseArgument(word, "paths come first; put a pattern in quotes, as in -name '*.txt'");
	if (word !== "-name" && word !== "-type") call.unsupported(`${shown(word)} is not supported`);
	if (value === undefined) call.refuseWithUsage(`a value must follow ${word}`);
	if (word === "-name") {
		const matches = wildcardMatcher(value);
		return ({ name }) => matches(name);
	}
	if (value !== "f" && value !== "d") call.unsupported(`-type ${shown(value)} is not supported`);
	return ({ isDirectory }) => isDirectory === (value === "d");
}

function readArguments(call: Call): { readonly starts: readonly string[]; readonly tests: readonly Test[] } {
	const firstTest = call.args.findIndex(beginsTest);
	const starts = firstTest < 0 ? call.args : call.args.slice(0, firstTest);
	const tests: Test[] = [];
	for (let at = starts.length; at < call.args.length; at += 2) {
		if (tests.length === testsMax) call.decline(`the maximum is ${testsMax} tests`);
		tests.push(readTest(call, call.args[at] as string, call.args[at + 1]));
	}
	return { starts: starts.length === 0 ? ["."] : starts, tests };
}

export const find: UnixCommand = {
	word: "find",
	usage: "[PATH...] [-name PATTERN] [-type f|d]",
	means: "Lists the files (f) and directories (d) at any depth below a directory.",
	example: "find . -name '*.txt'",
	options: "raw",
	argumentsMax: unlimited,
	check: readArguments,
	*run(call) {
		const { starts, tests } = readArguments(call);
		const passes = (found: Found): boolean => tests.every((test) => test(found));
		const files = yield* FileAccess.open(call, starts);
		let visits = 0;
		for (const start of starts) {
			const location = yield* files.findExisting(start);
			if (location === null) continue;
			const isDirectory = location.kind === "directory";
			if (passes({ name: start.split("/").findLast((name) => name !== "") ?? "/", isDirectory }))
				call.print(`${start}\n`);
			const descendants = isDirectory ? yield* files.descendantsOf(location.path) : [];
			visits += descendants.length;
			if (visits > visitsMax) call.decline("too many files; name fewer directories");
			const found = descendants.filter(({ path, file }) => passes({ name: baseNameOf(path), isDirectory: !file }));
			call.print(textOfLines(found.map(({ path }) => (start.endsWith("/") ? start + path : `${start}/${path}`))));
		}
		return "";
	},
};

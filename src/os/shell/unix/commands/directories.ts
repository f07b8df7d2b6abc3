/** The commands for directories: ls, mkdir, rmdir, cd, pwd. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
import { clockText } from "../../texts.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { childOf, type DirectoryEntry, markerName, noSuchFile, notADirectory, parentOf } from "../directories.ts";
import { formatTable } from "./columns.ts";
import { FileAccess } from "./file-access.ts";
import { formatSize } from "./sizes.ts";

function* formatEntries(call: Call, entries: readonly DirectoryEntry[]): Task<string> {
	if (!call.has("l"))
		return textOfLines(entries.map(({ name, file }) => (file === null && call.has("F") ? `${name}/` : name)));
	const timeOf = ({ file }: DirectoryEntry): string =>
		file === null ? "" : clockText(file.savedUs).replace(/^00:/, "");
	const times = (yield* call.system.report(() => entries.map(timeOf).join("\n"))).split("\n");
	const sizeOf = (bytes: number): string => (call.has("h") ? formatSize(bytes) : String(bytes));
	return formatTable(
		entries.map(({ name, file }, index) =>
			file === null ? ["-", "", `${name}/`] : [sizeOf(file.bytes), times[index] ?? "", name],
		),
	);
}

function* listDirectory(call: Call, files: FileAccess, path: string): Task<string> {
	const entries = [
		{ name: ".", file: null },
		{ name: "..", file: null },
		...(yield* files.directories.entriesOf(path)),
	];
	const listed = entries.filter(({ name }) => call.has("a") || !name.startsWith("."));
	return yield* formatEntries(
		call,
		listed.sort((a, b) => compareCodePoints(a.name, b.name)),
	);
}

export const ls: UnixCommand = {
	word: "ls",
	usage: "[-l] [-a] [-F] [PATH...]",
	means: "Lists the files in a directory.",
	options: {
		l: "with their bytes and time of change",
		a: "also the names that begin with a dot",
		F: "with a / after each directory",
		h: "with sizes such as 384K",
		1: "one on each line, as always",
	},
	argumentsMax: unlimited,
	failureStatus: 2,
	*run(call) {
		const files = yield* FileAccess.open(call);
		if (call.args.length === 0) return yield* listDirectory(call, files, call.directories.current);
		const found: (DirectoryEntry & { readonly path: string })[] = [];
		for (const name of call.args) {
			const location = yield* files.findExisting(name);
			if (location !== null) found.push({ name, path: location.path, file: "file" in location ? location.file : null });
		}
		found.sort((a, b) => compareCodePoints(a.name, b.name));
		const named = found.filter(({ file }) => file !== null);
		if (named.length > 0) call.print(yield* formatEntries(call, named));
		for (const [index, { name, path }] of found.filter(({ file }) => file === null).entries()) {
			if (index + named.length > 0) call.print("\n");
			if (call.args.length > 1) call.print(`${name}:\n`);
			call.print(yield* listDirectory(call, files, path));
		}
		return "";
	},
};

const fileExists = "File exists";

/** Takes at most three requests for each level: below a new directory, there is nothing to look up. */
function* makeWithParents(call: Call, files: FileAccess, argument: string): Task {
	call.focus(argument);
	if (argument === "") return call.complain(argument, noSuchFile);
	const names = argument.split("/").filter((name) => name !== "");
	const steps: string[] = [];
	let path = argument.startsWith("/") ? "" : call.directories.current;
	for (const name of names) {
		if (name !== ".") path = name === ".." ? parentOf(path) : childOf(path, name);
		files.checkPath(argument, path);
		steps.push(path);
	}
	const known = new Map<string, "old" | "made">();
	for (const [index, step] of steps.entries()) {
		if (known.has(step)) continue;
		const kind = known.get(parentOf(step)) === "made" ? "new" : (yield* files.directories.locatePath(step)).kind;
		if (kind === "unreachable") return call.complain(argument, noSuchFile);
		if (kind === "file") return call.complain(argument, index === steps.length - 1 ? fileExists : notADirectory);
		if (kind === "new") yield* files.makeDirectory(step);
		known.set(step, kind === "new" ? "made" : "old");
	}
}

export const mkdir: UnixCommand = {
	word: "mkdir",
	usage: "[-p] DIRECTORY...",
	means: "Makes a directory.",
	options: { p: "also the missing directories above it" },
	argumentsMin: 1,
	argumentsMax: unlimited,
	*run(call) {
		const files = yield* FileAccess.open(call);
		for (const argument of call.args) {
			if (call.has("p")) {
				yield* makeWithParents(call, files, argument);
				continue;
			}
			const location = yield* files.find(argument);
			if (location?.kind === "new") yield* files.makeDirectory(location.path);
			else if (location !== null) call.complain(argument, fileExists);
		}
		return "";
	},
};

/** Unix neither removes nor moves the top directory, or a path that ends with `.` or `..`. @returns null if it can */
export function findRemovalProblem(argument: string, path: string): string | null {
	if (path === "") return "the top directory must stay";
	return /(^|\/)\.\.?\/*$/.test(argument) ? "name the directory without . or .. at the end" : null;
}

export const notEmpty = "Directory not empty";

export const rmdir: UnixCommand = {
	word: "rmdir",
	usage: "DIRECTORY...",
	means: "Removes an empty directory.",
	argumentsMin: 1,
	argumentsMax: unlimited,
	*run(call) {
		const files = yield* FileAccess.open(call);
		for (const argument of call.args) {
			const location = yield* files.findExisting(argument);
			if (location === null) continue;
			const { kind, path } = location;
			const problem = kind === "file" ? notADirectory : findRemovalProblem(argument, path);
			if (problem !== null) call.complain(argument, problem);
			else if (yield* files.isEmpty(path)) yield* files.remove([childOf(path, markerName)]);
			else call.complain(argument, notEmpty);
		}
		yield* files.finishRemovals();
		return "";
	},
};

export const cd: UnixCommand = {
	word: "cd",
	usage: "[DIRECTORY]",
	means: "Goes into a directory. cd .. goes up, cd - back to the last one, and cd alone to the top.",
	argumentsMax: unlimited,
	*run(call) {
		const { directories, args } = call;
		if (args.length > 1) call.refuseWithUsage("too many arguments");
		const isBack = args[0] === "-";
		if (isBack && directories.previous === null) call.refuse("there is no earlier directory to go back to");
		const argument = isBack ? `/${directories.previous}` : (args[0] ?? "/");
		const { kind, path } = yield* call.locateExisting(argument === "" ? "." : argument);
		if (kind === "file") call.refuseArgument(argument, notADirectory);
		directories.previous = directories.current;
		directories.current = path;
		return isBack ? `${argument}\n` : "";
	},
};

export const pwd: UnixCommand = {
	word: "pwd",
	usage: "",
	means: "Shows the directory that you are in.",
	run: ({ directories }) => `/${directories.current}\n`,
};

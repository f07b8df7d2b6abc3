/** The commands for directories: ls, mkdir, rmdir, cd, pwd. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
import { clockText } from "../../texts.ts";
import { type Call, checkOutputLength, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import {
	childOf,
	type DirectoryEntry,
	findPathProblem,
	markerName,
	noSuchFile,
	notADirectory,
	parentOf,
} from "../directories.ts";
import { formatTable } from "./columns.ts";
import { formatSize } from "./sizes.ts";

function* formatEntries(call: Call, entries: readonly DirectoryEntry[]): Task<string> {
	if (!call.has("l")) return textOfLines(entries.map(({ name }) => name));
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

function* listDirectory(call: Call, path: string): Task<string> {
	const entries = yield* call.directories.entriesOf(path);
	if (!call.has("a"))
		return yield* formatEntries(
			call,
			entries.filter(({ name }) => !name.startsWith(".")),
		);
	const all = [{ name: ".", file: null }, { name: "..", file: null }, ...entries];
	return yield* formatEntries(
		call,
		all.sort((a, b) => compareCodePoints(a.name, b.name)),
	);
}

export const ls: UnixCommand = {
	word: "ls",
	usage: "[-l] [-a] [PATH...]",
	means: "Lists the files in a directory.",
	options: {
		l: "with their bytes and time of change",
		a: "also the names that begin with a dot",
		h: "with sizes such as 384K",
		1: "one on each line, as always",
	},
	argumentsMax: unlimited,
	*run(call) {
		if (call.args.length === 0) return yield* listDirectory(call, call.directories.current);
		const files: DirectoryEntry[] = [];
		const directories: { readonly name: string; readonly path: string }[] = [];
		for (const name of call.args.toSorted(compareCodePoints)) {
			const location = yield* call.locateExisting(name);
			if (location.kind === "file") files.push({ name, file: location.file });
			else directories.push({ name, path: location.path });
		}
		let output = files.length === 0 ? "" : yield* formatEntries(call, files);
		for (const { name, path } of directories) {
			if (output !== "") output += "\n";
			if (call.args.length > 1) output += `${name}:\n`;
			output += yield* listDirectory(call, path);
			checkOutputLength(output.length);
		}
		return output;
	},
};

/** Adds the directories that an argument needs to `planned`, which has those of the earlier arguments. */
function* planDirectories(call: Call, argument: string, planned: Set<string>): Task {
	call.focus(argument);
	if (argument === "") call.refuseArgument(argument, noSuchFile);
	const names = argument.split("/").filter((name) => name !== "");
	let path = argument.startsWith("/") ? "" : call.directories.current;
	let exists = true;
	for (const [index, name] of names.entries()) {
		const isLast = index === names.length - 1;
		if (name !== ".") path = name === ".." ? parentOf(path) : childOf(path, name);
		const problem = findPathProblem(path);
		if (problem !== null) call.refuseArgument(argument, problem);
		const { kind } = yield* call.directories.locatePath(path);
		if (kind === "file") call.refuseArgument(argument, isLast ? "File exists" : notADirectory);
		exists = kind === "directory" || planned.has(path);
		if (exists) continue;
		const hasParent = kind === "new" || planned.has(parentOf(path));
		if (!hasParent || !(isLast || call.has("p"))) call.refuseArgument(argument, noSuchFile);
		planned.add(path);
	}
	if (exists && !call.has("p")) call.refuseArgument(argument, "File exists");
}

export const mkdir: UnixCommand = {
	word: "mkdir",
	usage: "[-p] DIRECTORY...",
	means: "Makes a directory.",
	options: { p: "also the missing directories above it" },
	argumentsMin: 1,
	argumentsMax: unlimited,
	*run(call) {
		const planned = new Set<string>();
		for (const argument of call.args) yield* planDirectories(call, argument, planned);
		for (const path of planned) yield* call.system.write(childOf(path, markerName), new Uint8Array());
		return "";
	},
};

export const namedTwice = "an earlier argument already includes it";

/** Refuses the top directory, and a path that ends with `.` or `..`, as Unix does. */
export function checkRemovable(call: Call, argument: string, path: string): void {
	if (path === "") call.refuseArgument(argument, "the top directory cannot be removed");
	if (/(^|\/)\.\.?\/*$/.test(argument)) call.refuseArgument(argument, "name the directory without . or .. at the end");
}

export const rmdir: UnixCommand = {
	word: "rmdir",
	usage: "DIRECTORY...",
	means: "Removes an empty directory.",
	argumentsMin: 1,
	argumentsMax: unlimited,
	*run(call) {
		const markers = new Set<string>();
		for (const argument of call.args) {
			const { kind, path } = yield* call.locateExisting(argument);
			if (kind === "file") call.refuseArgument(argument, notADirectory);
			checkRemovable(call, argument, path);
			const marker = childOf(path, markerName);
			const remaining = (yield* call.system.list(`${path}/`)).filter((file) => !markers.has(file.path));
			if (remaining.length === 0) call.refuseArgument(argument, namedTwice);
			if (remaining.some((file) => file.path !== marker)) call.refuseArgument(argument, "Directory not empty");
			markers.add(marker);
		}
		for (const marker of markers) yield* call.system.remove([marker]);
		return "";
	},
};

export const cd: UnixCommand = {
	word: "cd",
	usage: "[DIRECTORY]",
	means: "Goes into a directory. cd .. goes back up, and cd alone to the top.",
	argumentsMax: 1,
	*run(call) {
		const [argument = "/"] = call.args;
		if (argument === "-") call.refuse("going back with - is not supported; name the directory");
		const { kind, path } = yield* call.locateExisting(argument);
		if (kind === "file") call.refuseArgument(argument, notADirectory);
		call.directories.current = path;
		return "";
	},
};

export const pwd: UnixCommand = {
	word: "pwd",
	usage: "",
	means: "Shows the directory that you are in.",
	run: ({ directories }) => `/${directories.current}\n`,
};

/** Finds where `quorate mark` keeps the results of a class (the output folder) and the teacher's marks (the database). */
import { accessSync, constants, existsSync, readdirSync, statSync } from "node:fs";
import { dirname, join, parse, relative, resolve, sep } from "node:path";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { receivedFile } from "../../../teaching/marking/records.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { statIfExists } from "../../files/stat.ts";
import { readCached } from "./cached-json.ts";
import { belongsToOtherAssignment, readManifest } from "./manifest.ts";
import { TeacherStore } from "./teacher-store.ts";

const inputFileName = "input.json";
const namesWithoutBackup = [inputFileName, "files.json", "outputs.json", "similar-answers.html"];
/** The path of the hand-ins, relative to the output folder, and a stamp for each of its files. */
const recordedInput = z.strictObject({ path: z.string(), stamps: z.array(z.string()) });

/** Names, sizes and times of the files in `input` that are not Quorate's output; none if it cannot be read. */
function stampFiles(input: string, folder: string): readonly string[] {
	try {
		const names = statSync(input).isDirectory() ? readdirSync(input, { recursive: true, encoding: "utf8" }) : [""];
		return names.flatMap((name) => {
			const path = resolve(input, name);
			const stats = path.startsWith(resolve(folder) + sep) ? undefined : statIfExists(path);
			return stats?.isFile() === true ? `${name} ${stats.size} ${stats.mtimeMs}` : [];
		});
	} catch {
		// The scan for hand-ins reports the cause.
		return [];
	}
}

export function recordInput(folder: string, input: string): void {
	const recorded = { path: relative(folder, input), stamps: stampFiles(input, folder) };
	replaceFileSync(join(folder, inputFileName), JSON.stringify(recorded), { isDurable: false });
}

/** The hand-ins that were last marked in this output folder, if they are still there. */
export function readRecordedInput(folder: string): string | undefined {
	const recorded = readCached(join(folder, inputFileName), recordedInput);
	const input = recorded && resolve(folder, recorded.path);
	return input !== undefined && hasInput(folder, input) ? input : undefined;
}

/**
 * The output folder is named after `--out`, so the user may have a folder of that name already.
 * @throws QuorateError `usage` if the first marking in it would replace a file without a backup
 */
export function requireNoForeignFiles(folder: string): void {
	const names = statIfExists(folder)?.isDirectory() === true ? readdirSync(folder) : [];
	const taken = names.find((name) => namesWithoutBackup.includes(name));
	if (taken === undefined) return;
	const isOutputFolder =
		names.some((name) => name === "texts.csv" || /^results.*\.jsonl$/.test(name)) ||
		readCached(join(folder, "files.json"), z.array(receivedFile)) !== undefined ||
		readCached(join(folder, inputFileName), recordedInput) !== undefined;
	if (!isOutputFolder)
		throw new QuorateError("usage", `Marking would replace ${join(folder, taken)}`, {
			kept: "It was not changed.",
			advice: "Use another --out. Quorate keeps its results in a folder with the name of the table.",
		});
}

/** The path is not enough, because the next class's download may have replaced the files. */
function hasInput(folder: string, input: string): boolean {
	const recorded = readCached(join(folder, inputFileName), recordedInput);
	if (recorded === undefined || resolve(folder, recorded.path) !== resolve(input)) return false;
	const stamps = new Set(stampFiles(input, folder));
	return recorded.stamps.filter((stamp) => stamps.has(stamp)).length * 2 > recorded.stamps.length;
}

function isWritable(folder: string): boolean {
	try {
		accessSync(folder, constants.W_OK);
		return true;
	} catch {
		return false;
	}
}

/**
 * Finds the database of the teacher's marks. It is stored next to the answer key, so that every `--out` finds it. The
 * output folder records its path in case the answer key moves.
 */
function locateDatabase(
	assignment: string,
	{ keyPath, folder }: { readonly keyPath: string; readonly folder: string },
): { readonly database: string; readonly warnings: readonly string[] } {
	const name = `marking-${assignment}.db`;
	const pathBesideKey = resolve(dirname(keyPath), name);
	const recordedDatabase = readManifest(folder)?.database;
	const recordedPath = recordedDatabase?.endsWith(name) === true ? resolve(folder, recordedDatabase) : null;
	if (recordedPath !== null && existsSync(recordedPath)) return { database: recordedPath, warnings: [] };
	if (existsSync(pathBesideKey)) return { database: pathBesideKey, warnings: [] };
	const warnings =
		recordedPath === null
			? []
			: [
					`${recordedPath} is missing. Marks in texts.csv count, but totals and authors that you set are only in that file.`,
				];
	return { database: isWritable(dirname(pathBesideKey)) ? pathBesideKey : resolve(folder, name), warnings };
}

/** The class that was last marked with this key. Without one, the folder is the key's own, which has no results. */
export function locateLastClass(assignment: string, keyPath: string): Record<"folder" | "database", string> {
	const { database } = locateDatabase(assignment, { keyPath, folder: dirname(keyPath) });
	const scopes = new TeacherStore(database).read((tables) => [...tables.entries("sheet").keys()]) ?? [];
	const folders = scopes.map((scope) => join(dirname(database), scope));
	const folder = folders.findLast((each) => existsSync(each) && !belongsToOtherAssignment(each, database));
	return { database, folder: folder ?? dirname(database) };
}

interface MarkingPaths {
	readonly keyPath: string;
	readonly out: string;
	/** The hand-ins; undefined if their results are only merged. */
	readonly input: string | undefined;
	/** Parts that run at the same time must agree on the folder, so they always use that of `out`. */
	readonly isPart: boolean;
}

/**
 * The output folder is `marks` beside `marks.csv`. If that is new, and the same hand-ins were marked before under
 * another name, their folder is used, so that a class has one texts.csv and is replayed once.
 */
export function locateMarking(
	assignment: string,
	{ keyPath, out, input, isPart }: MarkingPaths,
): ReturnType<typeof locateDatabase> & { readonly folder: string } {
	const { dir, name, ext } = parse(out);
	const ownFolder = join(dir, ext === "" ? `${name}-details` : name);
	const located = locateDatabase(assignment, { keyPath, folder: ownFolder });
	const { database } = located;
	const isInUse = (folder: string): boolean =>
		["files.json", "texts.csv"].some((file) => existsSync(join(folder, file))) &&
		!belongsToOtherAssignment(folder, database);
	if (isPart || isInUse(ownFolder)) return { ...located, folder: ownFolder };
	const scopes = new TeacherStore(database).read((tables) => [...tables.entries("sheet").keys()]) ?? [];
	const folders = scopes
		.map((scope) => join(dirname(database), scope))
		.filter((folder) => isInUse(folder) && isWritable(folder));
	const onlyFolder = folders.length === 1 ? folders[0] : undefined;
	const earlier = input === undefined ? onlyFolder : folders.findLast((folder) => hasInput(folder, input));
	return { ...located, folder: earlier ?? ownFolder };
}

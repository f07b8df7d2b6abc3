/**
 * Writes the outputs of `quorate mark`: the marks table (`--out`) and, in the output folder beside it, feedback pages,
 * reconciliation.csv (the status of each file) and texts.csv (where the teacher marks free-text answers). A file that
 * was edited since Quorate wrote it is copied to `backups` first.
 */
import { existsSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join, parse, relative } from "node:path";
import type { ClassResults } from "../../../teaching/marking/class-results.ts";
import { reconciliationTable } from "../../../teaching/marking/gradebooks.ts";
import type { MarkTarget } from "../../../teaching/marking/records.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { sha256Hex } from "../../files/hash.ts";
import { removeSync } from "../../files/held-file.ts";
import { statIfExists } from "../../files/stat.ts";
import type { ClassMarking } from "./class-marking.ts";
import { generateFeedbackFiles } from "./feedback-page.ts";
import { type GradebookExport, spreadsheetText } from "./gradebook-export.ts";
import { belongsToOtherAssignment, readManifest, writeManifest } from "./manifest.ts";
import { formatTextsCsv, type TextRow } from "./texts-file.ts";
import type { ImportedRow } from "./texts-import.ts";

/**
 * Imported rows that a regenerated texts.csv would drop: rows that the teacher added, and marks of hand-ins that are no
 * longer present.
 */
function findUnmatchedRows(rows: readonly ImportedRow[], { files }: ClassResults): readonly TextRow[] {
	const toTargetId = ({ attempt, question }: Omit<MarkTarget, "answer">): string => `${attempt} ${question}`;
	const usedTargets = new Set(
		files.flatMap(({ attempt }) =>
			attempt.marks.flatMap(({ name, given }) => [
				toTargetId({ attempt: attempt.id, question: name }),
				...(given === undefined || given.revision === "" ? [] : [toTargetId(given.target)]),
			]),
		),
	);
	return rows.flatMap(({ row, target }) => (target !== undefined && usedTargets.has(toTargetId(target)) ? [] : row));
}

interface Outputs extends Pick<GradebookExport, "results" | "release"> {
	/** Path of the marks table. */
	readonly out: string;
	readonly table: string | Uint8Array;
	/** The teacher's current texts.csv. */
	readonly imported: ReturnType<ClassMarking["importSheets"]>;
}

/** @returns warnings */
export function writeOutputs(
	{ folder, key, store, scope }: ClassMarking,
	{ out, table, results, imported, release }: Outputs,
): readonly string[] {
	store.write((tables) => tables.put("sheet", scope, true));
	const manifest = readManifest(folder);
	const isFolderReused = belongsToOtherAssignment(folder, store.path);
	const hashes = new Map<string, string>();
	const warnings = isFolderReused
		? [`${folder} had the files of another assignment. Its marks are kept beside its key; mark it with another --out.`]
		: [];
	const textsPath = join(folder, "texts.csv");
	const toRelativePath = (path: string): string => relative(folder, path).replaceAll("\\", "/").normalize("NFC");
	const backUp = (path: string, oldContent: Buffer): void => {
		const hash = sha256Hex(oldContent);
		const recordedHash = manifest?.hashes[toRelativePath(path)];
		if (hash === recordedHash) return;
		const { name, ext } = parse(path);
		const backup = join(folder, "backups", `${name}-${hash.slice(0, 8)}${ext}`);
		replaceFileSync(backup, oldContent);
		if (path === out || (recordedHash !== undefined && (isFolderReused || path !== textsPath)))
			warnings.push(`${path} was replaced, and changes in it do not count. The old file is now ${backup}.`);
	};
	const write = (path: string, content: string | Uint8Array, { isDurable }: { readonly isDurable: boolean }): void => {
		hashes.set(toRelativePath(path), sha256Hex(content));
		const oldContent = existsSync(path) ? readFileSync(path) : null;
		if (oldContent?.equals(Buffer.from(content)) === true) return;
		if (oldContent !== null) backUp(path, oldContent);
		replaceFileSync(path, content, { isDurable });
	};
	write(textsPath, formatTextsCsv(results, { ...imported.sheet, rows: findUnmatchedRows(imported.rows, results) }), {
		isDurable: true,
	});
	// A pipe or device cannot be read back or replaced.
	if (statIfExists(out)?.isFile() === false) writeFileSync(out, table);
	else write(out, table, { isDurable: true });
	// The next marking generates these again, and two syncs for each student would slow down a large class.
	write(join(folder, "reconciliation.csv"), spreadsheetText(reconciliationTable(results)), { isDurable: false });
	const feedbackFolder = join(folder, "feedback");
	const withoutAnswers = !release.isReleased;
	for (const { path, page } of generateFeedbackFiles(results, { title: key.assignment.title, withoutAnswers, key }))
		write(join(feedbackFolder, path), page, { isDurable: false });
	// Delete stale feedback pages, which would give a student a second result.
	const currentHashes = new Set(hashes.values());
	const currentNames = new Set([...hashes.keys()].map((name) => name.toLowerCase()));
	for (const entry of existsSync(feedbackFolder)
		? readdirSync(feedbackFolder, { recursive: true, withFileTypes: true })
		: []) {
		const path = join(entry.parentPath, entry.name);
		if (!entry.isFile() || !entry.name.endsWith(".html") || hashes.has(toRelativePath(path)) || !existsSync(path))
			continue;
		const oldContent = readFileSync(path);
		const isSameFile = currentNames.has(toRelativePath(path).toLowerCase()) && currentHashes.has(sha256Hex(oldContent));
		if (isSameFile || !oldContent.includes('<p class="verdict open">')) continue;
		backUp(path, oldContent);
		removeSync(path);
		// The folder has the student's name, which anonymous marking hides.
		if (entry.parentPath !== feedbackFolder && readdirSync(entry.parentPath).length === 0) rmdirSync(entry.parentPath);
	}
	writeManifest(folder, {
		database: toRelativePath(store.path),
		hashes: { ...manifest?.hashes, ...Object.fromEntries(hashes) },
	});
	return warnings;
}

/** `quorate assignment correct --backup`, `--join` and `--undo-join`: exchanges the key and the marks with a colleague. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { inheritsNothing } from "../../../teaching/marking/course-class.ts";
import type { Backup } from "../../../teaching/marking/merge/backup.ts";
import type { Difference, MergeChoices, MergeReview } from "../../../teaching/marking/merge/merge-review.ts";
import type { InheritedClass } from "../../../teaching/marking/records.ts";
import { requireFileType } from "../../files/file-type.ts";
import { writeOutputFile } from "../../files/output-file.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { recognisePath } from "../../files/text-file.ts";
import { backUp } from "../../teaching/assignment/output-files.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import { BackupExchange } from "../../teaching/marking/backup-exchange.ts";
import { ClassMarking } from "../../teaching/marking/class-marking.ts";
import { readBackupFile, readKeyFile, readKeyIfValid } from "../../teaching/marking/key-file.ts";
import { locateLastClass, readRecordedInput } from "../../teaching/marking/output-folder.ts";
import { TeacherStore } from "../../teaching/marking/teacher-store.ts";
import { reportCrash } from "../crash-report.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { requireDistinctFiles, requireNoSavedWork } from "../output-file.ts";
import type { Terminal } from "../terminal.ts";

export interface JoinFlags {
	readonly backup?: string;
	readonly join?: string;
	readonly take?: readonly string[];
	readonly undoJoin?: boolean;
	readonly yes?: boolean;
}

/** @param place by default, that of the class that was last marked with this key */
function exchangeFor(
	keyPath: string,
	place = locateLastClass(readKeyFile(keyPath).assignment.id, keyPath),
): BackupExchange {
	const keptInherited = (): InheritedClass =>
		new TeacherStore(place.database).read((tables) => tables.entries("inherited").get("")) ?? inheritsNothing;
	return new BackupExchange({
		keyPath,
		markingFor: (key) => new ClassMarking(key, place),
		inherited: (kept = keptInherited()) => kept,
		keptInherited,
		keepInherited: (inherited, tables) => tables.put("inherited", "", inherited),
	});
}

async function markClass(markings: readonly ClassMarking[], terminal: Terminal): Promise<boolean> {
	const pool = new WorkPool();
	try {
		for (const marking of markings) {
			const input = readRecordedInput(marking.folder);
			if (input === undefined) return false;
			const onBug = (error: unknown): void => terminal.note(`quorate: ${reportCrash(error)}`);
			await marking.mark(input, { pool, onProgress: () => {}, onBug });
		}
		return true;
	} finally {
		await pool.close();
	}
}

const listConflicts = ({ differences }: MergeReview): readonly Difference[] =>
	differences.filter(({ later }) => later === null);

function readChoices(take: readonly string[], conflicts: readonly Difference[]): MergeChoices {
	const taken = take
		.flatMap((numbers) => numbers.split(","))
		.flatMap((typed) => {
			if (typed.trim() === "all") return conflicts;
			const conflict = /^\s*\d+\s*$/.test(typed) ? conflicts[Number(typed) - 1] : undefined;
			if (conflict !== undefined) return conflict;
			const listed = pluraliseUngrouped(conflicts.length, "conflict");
			throw new QuorateError("usage", `Expected "all" or the number of a conflict after --take; found "${typed}"`, {
				advice: `This merge has ${listed}.`,
			});
		});
	return Object.fromEntries(taken.map(({ id }) => [id, "theirs"]));
}

function printReview(review: MergeReview, choices: MergeChoices, terminal: Terminal): void {
	const print = (text: string): void => void terminal.line(printable(text.replaceAll("\n", " / ")));
	for (const { subject, mine, theirs, later } of review.differences) {
		if (later === "theirs") print(`FROM THE FILE ${subject}: ${mine} -> ${theirs}`);
		if (later === "mine") print(`YOURS IS LATER ${subject}: ${mine} stays. The file has: ${theirs}`);
	}
	for (const [index, { id, subject, mine, theirs }] of listConflicts(review).entries()) {
		const isTaken = choices[id] === "theirs";
		print(`CONFLICT ${index + 1} ${subject}`);
		print(`  yours${isTaken ? "" : " (stays)"}: ${mine}`);
		print(`  the file's${isTaken ? " (taken)" : ""}: ${theirs}`);
	}
	for (const { student, before, after } of review.totals)
		print(`CHANGES ${student}: ${before ?? "no"} -> ${after ?? "no"} points`);
	for (const note of review.notes) print(note);
}

/** @throws QuorateError `usage` */
export async function joinCommand(path: string, flags: JoinFlags, terminal: Terminal): Promise<ExitCode> {
	const { join: otherPath = "", take = [], yes = false } = flags;
	const file = readBackupFile(otherPath);
	if (readKeyFile(path).assignment.id !== file.key.assignment.id)
		throw new QuorateError("usage", `${otherPath} is the key of another assignment`, { kept: "Nothing was changed." });
	const exchange = exchangeFor(path);
	const options = { markClass: (markings: readonly ClassMarking[]) => markClass(markings, terminal) };
	const unchosen = await exchange.plan(file, { ...options, choices: {} });
	const choices = readChoices(take, listConflicts(unchosen.review));
	const merge = take.length === 0 ? unchosen : await exchange.plan(file, { ...options, choices });
	printReview(merge.review, choices, terminal);
	const hasConflicts = listConflicts(merge.review).length > 0;
	if (!yes && (hasConflicts || merge.changesPoints))
		throw new QuorateError("usage", "This merge needs your confirmation", {
			kept: "Nothing was changed.",
			advice: `If you agree with the list above, repeat the command with --yes.${hasConflicts ? " To take the file's side of a conflict, add its number, as in --take 1,3 or --take all." : ""}`,
		});
	merge.store();
	terminal.line(
		merge.hasChanges
			? `${otherPath} is merged into ${path} and your marks. Mark again to update your tables, or undo this with --undo-join.`
			: `You already have everything in ${otherPath}.`,
	);
	return exitCodes.ok;
}

export function undoJoinCommand(path: string, terminal: Terminal): ExitCode {
	exchangeFor(path).undo();
	terminal.line("The last merge is undone. Mark again to update your tables.");
	return exitCodes.ok;
}

/** Replaces only an earlier backup of the same assignment, and keeps a copy of that. @throws QuorateError `usage` */
export async function backupCommand(path: string, output: string, terminal: Terminal): Promise<ExitCode> {
	requireFileType(output, "json");
	requireDistinctFiles({ output, input: path });
	const isKey = existsSync(output) && recognisePath(output) === "key";
	if (!isKey || readKeyIfValid(output)?.assignment.id !== readKeyFile(path).assignment.id) requireNoSavedWork(output);
	const text = exchangeFor(path).createBackup();
	backUp([output]);
	await writeOutputFile(output, (sink) => sink.write(Buffer.from(text)), { mode: privateFileMode });
	terminal.line(`${output} has the key, your rules, the class list and your marks, but no hand-ins.`);
	terminal.line("Keep it private, because it has the answers and your students' data.");
	return exitCodes.ok;
}

/** Takes the marks in a backup that is used as the key, unless the teacher has marks that they could change. */
export async function adoptMarks(
	{ path, file }: { readonly path: string; readonly file: Backup },
	marking: ClassMarking,
): Promise<readonly string[]> {
	if (file.changes.length === 0) return [];
	const { marks, decisions, roster } = marking.records();
	const hasResults = marking.store.read((tables) => tables.has("sheet")) === true;
	const isNew = marks.length === 0 && decisions.length === 0 && roster === null && !hasResults;
	const place = { folder: marking.folder, database: marking.store.path };
	const merge = await exchangeFor(path, place).plan(file, { choices: {}, markClass: async () => false });
	if (!merge.hasChanges) return [];
	if (!isNew)
		return [
			`${path} has marks or rules that do not count yet. To merge them: quorate assignment correct ${path} --join ${path}`,
		];
	merge.store();
	return [];
}

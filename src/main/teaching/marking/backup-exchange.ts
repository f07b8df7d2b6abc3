/**
 * Saves an assignment's backup, and merges one that the teacher opens: it plans the merge, stores it and can undo it.
 * Shared by the window and the command line.
 */

import { QuorateError } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { checkFileSize } from "../../../shared/text/text-decoding.ts";
import { type AssignmentKey, editionOf } from "../../../teaching/assignment/assignment.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { deriveClassResults } from "../../../teaching/marking/class-results.ts";
import { inheritsNothing } from "../../../teaching/marking/course-class.ts";
import { type Backup, backupBytesMax, formatBackup, readBackup } from "../../../teaching/marking/merge/backup.ts";
import { MarksComparison, settingNames } from "../../../teaching/marking/merge/describe-marks.ts";
import { ownRosterOf } from "../../../teaching/marking/merge/local-input.ts";
import { keyContentId, mergeKeys } from "../../../teaching/marking/merge/merge-keys.ts";
import { mergeMarks, type OwnMarks, shareMarks, withUpdate } from "../../../teaching/marking/merge/merge-marks.ts";
import type { MergeChoices, MergeReview } from "../../../teaching/marking/merge/merge-review.ts";
import type { InheritedClass, MarkingRecords } from "../../../teaching/marking/records.ts";
import { renameDurablySync } from "../../files/durable-folder.ts";
import { checkKey } from "../assignment/new-assignment.ts";
import type { ClassMarking } from "./class-marking.ts";
import { listKeyBackups, readKeyFile, readKeyIfValid, saveKey } from "./key-file.ts";
import { planCombinedLessons } from "./merge-lessons.ts";
import { storeUpdate, undoUpdate } from "./stored-merge.ts";
import type { StoredMerge, TeacherTables } from "./teacher-store.ts";

/** Where one computer keeps an assignment. */
export interface MarkingHome {
	readonly keyPath: string;
	markingFor(key: AssignmentKey): ClassMarking;
	/** The class list and the late rule of the assignment's courses on this computer, or else those in `kept`. */
	inherited(kept?: InheritedClass): InheritedClass;
	keptInherited(): InheritedClass;
	/** Called within a transaction. */
	keepInherited(inherited: InheritedClass, tables: TeacherTables): void;
}

interface MergeOptions {
	readonly choices: MergeChoices;
	/** Marks the class's hand-ins with each key. @returns false if they cannot be found */
	markClass(markings: readonly ClassMarking[]): Promise<boolean>;
}

export interface PlannedMerge {
	readonly review: MergeReview;
	/** False if the file has nothing that this computer lacks. */
	readonly hasChanges: boolean;
	/** Whether it changes someone's points, or may do so. */
	readonly changesPoints: boolean;
	/** @throws QuorateError `usage` if the key or the marks have changed since the plan */
	store(options?: { readonly isUndoable?: boolean }): void;
}

function readOwnMarks(marking: ClassMarking): OwnMarks {
	marking.importSheets();
	marking.rememberBases();
	return {
		key: marking.key,
		records: marking.records(),
		history: marking.store.read((tables) => tables.history()) ?? [],
	};
}

const inputIdOf = (marks: MarkingRecords["marks"], decisions: MarkingRecords["decisions"]): string =>
	contentIdOf([marks.map(({ revision }) => revision), decisions]);

const uncheckedNote = "Quorate cannot find your hand-ins, so it cannot show whose points will change.";

function describeWaiting(count: number): readonly string[] {
	return count === 0
		? []
		: [`The marks for ${pluralise(count, "hand-in")} will wait until you open the hand-ins here.`];
}

export class BackupExchange {
	readonly #home: MarkingHome;

	constructor(home: MarkingHome) {
		this.#home = home;
	}

	#load(): ClassMarking {
		return this.#home.markingFor(readKeyFile(this.#home.keyPath));
	}

	/** @returns the text of the file @throws QuorateError `usage` if it is too large */
	createBackup(): string {
		const marking = this.#load();
		const changes = shareMarks(readOwnMarks(marking));
		const text = formatBackup({ key: marking.key, changes });
		// A backup that exceeds a limit must fail now, not when it is needed.
		checkFileSize(Buffer.byteLength(text), { fileName: "The backup", bytesMax: backupBytesMax });
		readBackup(text, "The backup");
		marking.store.write((tables) => tables.put("history", "", changes));
		return text;
	}

	/** Changes no mark. @throws QuorateError */
	async plan(file: Backup, { choices, markClass }: MergeOptions): Promise<PlannedMerge> {
		const { keyPath } = this.#home;
		const before = this.#load();
		const backups = listKeyBackups(keyPath).flatMap((path) => readKeyIfValid(path) ?? []);
		const keys = await mergeKeys({ mine: before.key, theirs: file.key, backups }, choices, planCombinedLessons);
		const after = keys.key === before.key ? before : this.#home.markingFor(checkKey(keys.key));
		const hasOtherKey = keyContentId(after.key) !== keyContentId(before.key);
		const needsMarking = hasOtherKey && (before.scannedFiles() ?? []).length > 0;
		const isChecked = !needsMarking || (await markClass([before, after]));
		const own = readOwnMarks(before);
		const fromCourses = this.#home.inherited(inheritsNothing);
		const marks = mergeMarks({ ...own, key: after.key, theirs: file.changes, choices, fromCourses });
		const comparison = new MarksComparison({
			before: own.records,
			after: withUpdate(needsMarking && isChecked ? after.records() : own.records, marks.update),
		});
		const differences = [...keys.differences, ...comparison.listDifferences(marks.differences)];
		const totals = comparison.listTotals();
		const incoming = marks.differences.flatMap(({ later, theirs }) => (later === "mine" ? [] : theirs));
		const notes = [
			...keys.notes,
			...(isChecked ? [] : [uncheckedNote]),
			...marks.overruled.map((kind) => `${settingNames[kind]} differs in the file. That of your own course stays.`),
			...describeWaiting(comparison.countWaiting(incoming)),
		];
		const id = contentIdOf([differences, totals, choices, contentIdOf(after.key)]);
		const hasChanges = hasOtherKey || totals.length > 0 || differences.some(({ later }) => later !== "mine");
		return {
			review: { id, differences, totals, notes },
			hasChanges,
			changesPoints: totals.length > 0 || !isChecked,
			store: ({ isUndoable = true } = {}) =>
				this.#store({ before, key: after.key, records: own.records, marks, isUndoable: isUndoable && hasChanges }),
		};
	}

	#store({ before, key, records, marks, isUndoable }: MergeToStore): void {
		const { keyPath } = this.#home;
		const { update } = marks;
		// Merged marks must not be reported as an effect of the merged key.
		before.trackTotals(deriveClassResults(withUpdate(records, update)));
		const kept = this.#home.keptInherited();
		const fromCourses = this.#home.inherited(inheritsNothing);
		const inherited = {
			list: fromCourses.list === null ? update.inherited.list : kept.list,
			lateRule: fromCourses.lateRule === null ? update.inherited.lateRule : kept.lateRule,
		};
		before.store.write((tables) => {
			const isUnchanged =
				contentIdOf(readKeyFile(keyPath)) === contentIdOf(before.key) &&
				inputIdOf(tables.marks(), tables.decisions()) === inputIdOf(records.marks, records.decisions);
			if (!isUnchanged)
				throw new QuorateError("usage", "The key or the marks were changed in another window meanwhile", {
					kept: "Nothing was merged.",
					advice: "Open the file again.",
				});
			const rows = storeUpdate(tables, update, { scope: before.scope, roster: ownRosterOf(records) });
			if (isUndoable)
				tables.put("merge", "", {
					...rows,
					key: { beforeId: contentIdOf(before.key), before: keyContentId(before.key), after: keyContentId(key) },
					inherited: { before: kept, after: inherited },
					history: { before: marks.before, merged: update.history },
				});
			if (contentIdOf(key) !== contentIdOf(before.key)) saveKey(keyPath, key);
			this.#home.keepInherited(inherited, tables);
		});
	}

	/** @returns the backups to put in the key's place, newest first */
	#listKeysToRestore({ beforeId, before, after }: StoredMerge["key"]): readonly string[] {
		const key = readKeyFile(this.#home.keyPath);
		const backups = listKeyBackups(this.#home.keyPath).toReversed();
		const position = backups.findIndex((path) => contentIdOf(readKeyIfValid(path) ?? null) === beforeId);
		if (contentIdOf(key) === beforeId) return [];
		if (keyContentId(key) === after && position >= 0) return backups.slice(0, position + 1);
		if (before === after) return [];
		const isSameEdition = backups.slice(0, position).every((path) => {
			const backup = readKeyIfValid(path);
			return backup !== undefined && editionOf(backup.assignment) === editionOf(key.assignment);
		});
		throw new QuorateError("usage", "The merge cannot be undone, because you have corrected the key since", {
			kept: "Nothing was changed.",
			advice: isSameEdition && position >= 0 ? "Undo your later corrections first." : "Correct the key instead.",
		});
	}

	/** Undoes the last merge. Marks that the teacher has given since stay. @throws QuorateError `usage` */
	undo(): void {
		const marking = this.#load();
		marking.importSheets();
		const kept = this.#home.keptInherited();
		marking.store.write((tables) => {
			const merge = tables.entries("merge").get("");
			if (merge === undefined) throw new QuorateError("usage", "There is no merge to undo");
			const backups = this.#listKeysToRestore(merge.key);
			undoUpdate(tables, merge);
			for (const backup of backups) renameDurablySync(backup, this.#home.keyPath);
			if (contentIdOf(kept) === contentIdOf(merge.inherited.after))
				this.#home.keepInherited(merge.inherited.before, tables);
		});
	}
}

interface MergeToStore {
	readonly before: ClassMarking;
	/** The merged key. */
	readonly key: AssignmentKey;
	/** Before the merge. */
	readonly records: MarkingRecords;
	readonly marks: ReturnType<typeof mergeMarks>;
	readonly isUndoable: boolean;
}

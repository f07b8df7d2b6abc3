/**
 * Predicts which rows of an uploaded worksheet Moodle skips. It reports no error for them. Pure.
 *
 * @source Moodle, mod/assign/feedback/offline/locallib.php and importgradeslib.php
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { cellAt, normaliseHeading, type PlatformTable, type Row } from "./platform-tables.ts";

const overwriteOption = "“Allow updating records that have been modified more recently in Moodle”";
const noPattern = /^(no|nein|non|não|nee|nej|nei|nie|ne|ei|нет|いいえ|否)$/i;

/** "Grade can be changed" follows the maximum, or the state of the marking workflow after it. */
export function isLocked({ header, modifiedColumn }: PlatformTable, row: Row, gradeColumn: number): boolean {
	const columnByHeading = header.map(normaliseHeading).indexOf("grade can be changed");
	const columns =
		columnByHeading >= 0
			? [columnByHeading]
			: [gradeColumn + 2, gradeColumn + 3].filter((column) => column < (modifiedColumn ?? 0));
	return columns.some((column) => noPattern.test(cellAt(row, column)));
}

/** By student: when the grade last changed before the download. Moodle skips a row if it has changed since. */
export function modifiedTimes({ rows, modifiedColumn }: PlatformTable): ReadonlyMap<string, string> {
	return new Map(
		rows.flatMap(({ cells, entry }) =>
			entry === null ? [] : [[entry.student.id, cellAt(cells, modifiedColumn ?? -1)]],
		),
	);
}

export const repeatedUploadWarning = (rowCount: number): string =>
	`You have filled in this worksheet before. If you uploaded it, Moodle now skips ${pluraliseUngrouped(rowCount, "row")}. ` +
	`Download a new worksheet, or tick ${overwriteOption}. That option also replaces changes made in Moodle.`;

/** Moodle writes dates in the user's language, but parses only English. A row with an unreadable date counts as old. */
export function translatedDateWarnings({ modifiedColumn }: PlatformTable, rows: readonly Row[]): readonly string[] {
	const isTranslated = (date: string): boolean =>
		/\p{L}{3}|\p{Lo}/u.test(date) && !/(mon|tues|wednes|thurs|fri|satur|sun)day/i.test(date);
	const rowCount = rows.filter((row) => isTranslated(cellAt(row, modifiedColumn ?? -1))).length;
	if (rowCount === 0) return [];
	return [
		`Moodle may skip ${pluraliseUngrouped(rowCount, "row")} with an earlier grade, because it reads only English dates. Tick ${overwriteOption}.`,
	];
}

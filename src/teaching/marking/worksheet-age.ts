/**
 * Moodle's worksheet says who is late, but only for the files that were downloaded with it. These checks notice when
 * the worksheet is not in use, or is from another time than the files. Pure.
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { type ClassResults, type StudentResult, studentLabel } from "./class-results.ts";
import { accountKey, type MarkingRecords, type ReceivedFile } from "./records.ts";

/** A student's id changes with the kind of roster, but the account does not. */
const stableId = ({ student }: StudentResult): string =>
	student.account === null ? student.id : accountKey(student.account);

const penaltyOf = ({ lateness }: StudentResult): number => lateness?.penalty ?? 0;

/** Names the students whose late penalty differs with the roster of a gradebook that is being filled in. */
export function penaltyChangeWarnings(before: ClassResults, after: ClassResults): readonly string[] {
	const previousPenalties = new Map(before.students.map((result) => [stableId(result), penaltyOf(result)]));
	const changes = after.students.flatMap((result) => {
		const previous = previousPenalties.get(stableId(result)) ?? 0;
		const penalty = penaltyOf(result);
		return previous === penalty
			? []
			: `${studentLabel(result)}, from ${previous} to ${pluraliseUngrouped(penalty, "point")}`;
	});
	if (changes.length === 0) return [];
	return [`This file changes late penalties: ${changes.join("; ")}. Check that it is as new as the hand-ins.`];
}

const moodleHandIns = (files: readonly ReceivedFile[]): readonly string[] =>
	files.flatMap(({ uploader, content, isReplaced }) =>
		uploader?.platform === "moodle" && content.kind === "handIn" && isReplaced !== true
			? `${uploader.id} ${content.hash}`
			: [],
	);

/** Whether a further download has brought work from Moodle that the stored worksheet may not describe. */
export function hasOutgrownWorksheet(before: MarkingRecords, after: MarkingRecords): boolean {
	const known = new Set(moodleHandIns(before.files));
	const hasWorksheet = after.roster?.some(({ status }) => status !== undefined) === true;
	return hasWorksheet && known.size > 0 && moodleHandIns(after.files).some((handIn) => !known.has(handIn));
}

/** Whether a table that belongs to no student was opened with the hand-ins, while there is no roster. */
export function hasUnusedClassList({ files, roster }: MarkingRecords): boolean {
	const isTable = ({ file, uploader, content }: ReceivedFile): boolean =>
		uploader === null && content.kind === "skipped" && /^[^/]+\.(csv|xlsx)$/i.test(file);
	return roster === null && files.some(isTable);
}

/**
 * Determines who handed in what, and how students are called. Under anonymous marking the names end here: results that
 * are derived from this module's output cannot show one. Pure.
 */
import { isAnonymousMarking, Pseudonyms } from "./anonymity.ts";
import { type AttributedUpload, attributeUploads, resolveStudent } from "./authorship.ts";
import { findNumberHints, formatNumberHint } from "./number-hints.ts";
import type { Decision, MarkingRecords, Student } from "./records.ts";
import { groupIntoUploads } from "./uploads.ts";

export interface Identities {
	readonly uploads: readonly AttributedUpload[];
	/** Replaces the stored records. Under anonymous marking, files and results are only available in `uploads`. */
	readonly records: MarkingRecords;
	readonly isAnonymous: boolean;
	/** For an upload that is not in the records. */
	hideNames(upload: AttributedUpload): AttributedUpload;
}

export function identifyStudents(records: MarkingRecords): Identities {
	const isAnonymous = isAnonymousMarking(records);
	const attributed = attributeUploads(groupIntoUploads(records), records, isAnonymous);
	const pseudonyms = isAnonymous ? new Pseudonyms(records.roster ?? [], attributed) : null;
	const hints = findNumberHints(attributed, records.roster, isAnonymous);
	const nameOf = (student: Student): string => (pseudonyms?.student(student) ?? student).name;
	const uploads = attributed.map((upload) => {
		const hint = hints.get(upload.id);
		return hint === undefined ? upload : { ...upload, notes: [...upload.notes, formatNumberHint(hint, nameOf)] };
	});
	if (pseudonyms === null) return { uploads, records, isAnonymous, hideNames: (upload) => upload };
	const members = [...(records.roster ?? []), ...attributed.flatMap(({ group }) => group)];
	const students = new Map(members.map(({ student }) => [student.id, student]));
	// A saved student can be found by name, so it is resolved while the names are known.
	const hideName = (saved: Student): Student => pseudonyms.student(resolveStudent(saved, students) ?? saved);
	const decisions = records.decisions.map((decision): Decision => {
		if ("student" in decision) return { ...decision, student: hideName(decision.student) };
		return "students" in decision ? { ...decision, students: decision.students?.map(hideName) ?? null } : decision;
	});
	const roster = records.roster?.map((entry) => ({ ...entry, student: pseudonyms.student(entry.student), labels: [] }));
	return {
		uploads: uploads.map((upload) => pseudonyms.upload(upload)),
		records: { ...records, files: [], results: [], roster: roster ?? null, decisions },
		isAnonymous,
		hideNames: (upload) => pseudonyms.upload(upload),
	};
}

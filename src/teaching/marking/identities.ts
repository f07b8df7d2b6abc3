/**
 * Determines who handed in what, and how students are called. Under anonymous marking the names end here: results that
 * are derived from this module's output cannot show one. Pure.
 */
import { isPlatformAnonymous, Pseudonyms } from "./anonymity.ts";
import { type AttributedUpload, attributeUploads, resolveStudent } from "./authorship.ts";
import { createAuthorGuesser, type GuessAuthors } from "./missing-work.ts";
import { findNumberHints, formatNumberHint } from "./number-hints.ts";
import { attributeOtherWork } from "./other-work.ts";
import { confirmPartners, type PartnerClaim } from "./partners.ts";
import { type MarkingRecords, mapStudents, type Student } from "./records.ts";
import { readRules } from "./rules.ts";
import { matchBySurname } from "./surname-matches.ts";
import { groupIntoUploads } from "./uploads.ts";

export interface Identities {
	readonly uploads: readonly AttributedUpload[];
	readonly claims: readonly PartnerClaim[];
	/** Replaces the stored records. Under anonymous marking, files and results are only available in `uploads`. */
	readonly records: MarkingRecords;
	readonly isAnonymous: boolean;
	readonly isAnonymousOnPlatform: boolean;
	readonly guessAuthors: GuessAuthors;
	hideName(student: Student): Student;
	/** For an upload that is not in the records. */
	hideNames(upload: AttributedUpload): AttributedUpload;
}

export function identifyStudents(records: MarkingRecords): Identities {
	const isAnonymousOnPlatform = isPlatformAnonymous(records);
	const isAnonymous = isAnonymousOnPlatform || readRules(records.decisions).hidesNames;
	const exact = attributeUploads(groupIntoUploads(records), records, isAnonymous);
	const named = matchBySurname(exact, records, isAnonymous);
	const { uploads: confirmed, claims } = confirmPartners(named, records);
	const attributed = attributeOtherWork(confirmed, records.roster ?? []);
	const otherWork = attributed.filter((upload) => upload.otherWork !== undefined);
	const pseudonyms = isAnonymous ? new Pseudonyms(records.roster ?? [], named) : null;
	const hints = findNumberHints(attributed, records.roster, isAnonymousOnPlatform);
	const nameOf = (student: Student): string => (pseudonyms?.student(student) ?? student).name;
	const uploads = attributed.map((upload) => {
		const hint = hints.get(upload.id);
		return hint === undefined ? upload : { ...upload, notes: [...upload.notes, formatNumberHint(hint, nameOf)] };
	});
	const common = {
		isAnonymous,
		isAnonymousOnPlatform,
		guessAuthors: createAuthorGuesser([...named, ...otherWork], records.roster ?? []),
	};
	if (pseudonyms === null)
		return { uploads, claims, records, ...common, hideName: (student) => student, hideNames: (upload) => upload };
	const members = [...(records.roster ?? []), ...named.flatMap(({ group }) => group)];
	const students = new Map(members.map(({ student }) => [student.id, student]));
	// A saved student can be found by name, so it is resolved while the names are known.
	const hideName = (saved: Student): Student => pseudonyms.student(resolveStudent(saved, students) ?? saved);
	const decisions = records.decisions.map((decision) => mapStudents(decision, hideName));
	const roster = records.roster?.map((entry) => ({
		...entry,
		student: pseudonyms.student(entry.student),
		labels: [],
		group: "",
	}));
	return {
		uploads: uploads.map((upload) => pseudonyms.upload(upload)),
		claims: claims.map((claim) => ({
			...claim,
			author: pseudonyms.student(claim.author),
			partner: pseudonyms.student(claim.partner),
		})),
		records: { ...records, files: [], results: [], roster: roster ?? null, decisions },
		...common,
		hideName: (student) => pseudonyms.student(student),
		hideNames: (upload) => pseudonyms.upload(upload),
	};
}

/**
 * Finds the students whom the roster (class list) spells differently: the listed number with the right surname is
 * enough. This runs after the exact matches, and never changes the points that those give with an older key. Pure.
 */
import { type AttributedUpload, describeSpelling, type Member } from "./authorship.ts";
import { likeness, rateLikeness } from "./name-likeness.ts";
import { isUploaderName } from "./names.ts";
import { createOwnerFinder } from "./number-hints.ts";
import type { MarkingRecords, Roster, Student } from "./records.ts";

interface Match {
	/** As the hand-in names the student. */
	readonly typed: Student;
	readonly listed: Student;
	readonly rating: number;
	/** Whether it also counts beside another spelling of the same student. */
	readonly mayAddAttempt: boolean;
}

function findMatches(uploads: readonly AttributedUpload[], roster: Roster, records: MarkingRecords): readonly Match[] {
	const findOwners = createOwnerFinder(roster);
	const members = uploads.flatMap(({ group, problem }) => (problem === null ? group : []));
	// With an older key a partner needs no confirmation, so a match would give new points for a typed name.
	const firstMembers = uploads.flatMap(({ group: [first], problem }) => (problem === null ? (first ?? []) : []));
	const matchable = records.groupSize === undefined ? firstMembers : members;
	const typedById = new Map(matchable.map(({ student }) => [student.id, student]));
	// A group often types only one number.
	const groupNumbers = new Map(
		uploads.flatMap(({ group, result }) => group.map(({ student }) => [student.id, result?.student.number ?? ""])),
	);
	// The teacher's decision about an unmatched student would be lost with the student's id.
	const settledIds = new Set([
		...roster.map(({ student }) => student.id),
		...members.flatMap(({ student, role }) => (role === "assigned" ? student.id : [])),
		...records.decisions.flatMap((decision) => ("student" in decision ? decision.student.id : [])),
	]);
	const authors = members.filter(({ role }) => role !== "partner" || records.groupSize === undefined);
	const authorIds = new Set(authors.map(({ student }) => student.id));
	const hasHandIn = ({ id }: Student): boolean => authorIds.has(id);
	const findMatch = (typed: Student): readonly Match[] => {
		const [listed, ...others] = settledIds.has(typed.id)
			? []
			: findOwners(typed.number || (groupNumbers.get(typed.id) ?? ""));
		if (listed === undefined || others.length > 0) return [];
		const rating = rateLikeness(typed.name, listed.name);
		const isOtherAccount = typed.account !== null && typed.account.platform === listed.account?.platform;
		if (rating === likeness.none || isOtherAccount) return [];
		const mayAddAttempt = records.groupSize !== undefined && typed.account === null && rating >= likeness.shortForm;
		if (hasHandIn(listed) && !mayAddAttempt) return [];
		// A classmate with this surname may have borrowed the number.
		const couldBeAuthor = ({ student }: Roster[number]): boolean => {
			const otherRating = student.id === listed.id ? likeness.none : rateLikeness(typed.name, student.name);
			return otherRating > rating || (otherRating === rating && (rating === likeness.same || !hasHandIn(student)));
		};
		return roster.some(couldBeAuthor) ? [] : [{ typed, listed, rating, mayAddAttempt }];
	};
	const matches = [...typedById.values()].flatMap(findMatch);
	const byListedId = Map.groupBy(matches, ({ listed }) => listed.id);
	return matches.filter(
		(match) =>
			match.mayAddAttempt ||
			byListedId.get(match.listed.id)?.every((other) => other === match || other.rating < match.rating),
	);
}

/** @param hidesNames whether notes must not contain a name */
export function matchBySurname(
	uploads: readonly AttributedUpload[],
	records: MarkingRecords,
	hidesNames: boolean,
): readonly AttributedUpload[] {
	if (records.roster === null) return uploads;
	const matchesById = new Map(findMatches(uploads, records.roster, records).map((match) => [match.typed.id, match]));
	const describe = (match: Match): string => `Matched by number and surname: ${describeSpelling(match, hidesNames)}.`;
	return uploads.map((upload) => {
		const { uploader, group } = upload;
		const matches = group.flatMap(({ student }) => matchesById.get(student.id) ?? []);
		if (matches.length === 0) return upload;
		// If the file does not name its uploader, the platform must spell the name like the roster.
		const needsUploader = uploader !== null && group.every(({ doubt }) => doubt !== undefined);
		const sender = needsUploader ? matches.find(({ listed }) => isUploaderName(uploader, listed.name)) : undefined;
		if (needsUploader && sender === undefined) return upload;
		const toListed = (member: Member): Member => {
			const match = matchesById.get(member.student.id);
			if (match === undefined) return member;
			const { typed, listed } = match;
			const account = uploader !== null && match === sender ? { platform: uploader.platform, id: uploader.id } : null;
			const student = { ...listed, number: listed.number || typed.number };
			return { student: { ...student, account: listed.account ?? typed.account ?? account }, role: member.role };
		};
		const notes = matches.filter(({ typed, listed }) => typed.name !== listed.name).map(describe);
		return { ...upload, group: group.map(toListed), notes: [...upload.notes, ...notes] };
	});
}

/**
 * Attributes each upload (one distinct submitted file) to a group of students. It compares the uploader (the Moodle or
 * Canvas account in the file's path), the authors (the names typed into the file) and the roster (class list). The
 * "sender" is the uploader, or the typed name if there is none. An author who cannot be identified becomes a separate
 * student, with the reason in `doubt`. Pure.
 */
import { declaredAuthor, StudentDirectory } from "./directory.ts";
import { likeness, rateLikeness } from "./name-likeness.ts";
import { type Author, isUploaderName, nameKey, namesAgree } from "./names.ts";
import {
	accountKey,
	type Decision,
	type MarkingRecords,
	markingLimits,
	type Student,
	type Uploader,
} from "./records.ts";
import { numbersAgree } from "./student-numbers.ts";
import { isMoved, senderKeyOf, shortDigest, type Upload } from "./uploads.ts";

export interface Member {
	readonly student: Student;
	/** `partner`: only named in another student's upload. `assigned`: the teacher decided. */
	readonly role: "author" | "partner" | "assigned";
	/** Why the student could not be identified. */
	readonly doubt?: string;
	/** Neither the file nor a platform names anybody, so the student is only the file's path. */
	readonly isPlaceholder?: true;
}

interface Authorship {
	/** Empty if the upload counts for nobody. */
	readonly group: readonly Member[];
	/** Warnings for the teacher. */
	readonly notes: readonly string[];
}

export type AttributedUpload = Upload & Authorship & { readonly isGroupFolder: boolean };

const unlistedId = ({ name, number }: Author): string =>
	`student-${shortDigest(`${nameKey(name)}\n${number}`).slice(0, 10)}`;

/**
 * Creates a student who is not on the roster.
 * @param discriminator distinguishes students with the same name and no number
 */
export function createUnlistedStudent({ name, number }: Author, discriminator: string): Student {
	return { id: unlistedId({ name, number: number || discriminator }), name, number, account: null };
}

const withNumber = (student: Student, author: Author | undefined): Student => ({
	...student,
	number: student.number || (author?.number ?? ""),
});

export const describeSpelling = (
	{ typed, listed }: { readonly typed: Author; readonly listed: Author },
	hidesNames: boolean,
): string =>
	hidesNames ? "the class list has another spelling" : `“${typed.name}” is ${listed.name} on the class list`;

function matchMemberByName(author: Author, upload: Upload, directory: StudentDirectory): Member {
	const role = upload.uploader === null ? "author" : "partner";
	const [match, ...others] = directory.candidates(author);
	if (match !== undefined && others.length === 0) return { student: withNumber(match, author), role };
	const student = createUnlistedStudent(
		author,
		upload.uploader !== null || upload.result?.student.number !== "" ? senderKeyOf(upload.id) : upload.result.work,
	);
	return match === undefined
		? { student, role }
		: { student, role, doubt: `${others.length + 1} students have this name.` };
}

/**
 * The student for a name that is not the uploader's. With a plain list, the typed name and number give the id of a
 * listed student. That suits a group's folder, but another person's upload must not count for that student.
 */
function typedStudent(person: Author, uploader: Uploader, directory: StudentDirectory): Student {
	const student = createUnlistedStudent(person, accountKey(uploader));
	const isPerson = directory.groupSize === 1 || directory.candidates({ name: uploader.name, number: "" }).length > 0;
	const isOtherPerson = isPerson && rateLikeness(uploader.name, person.name) === likeness.none;
	// With an older key, that would change marks.
	if (directory.groupSize === undefined || !isOtherPerson || !directory.isListed(student)) return student;
	return { ...student, id: createUnlistedStudent({ ...person, number: "" }, accountKey(uploader)).id };
}

/** @param isShared whether another account uploaded a copy of this file, recognised by its random `work` id */
function determineAuthorship(
	upload: Upload,
	directory: StudentDirectory,
	{ isShared, hidesNames }: { readonly isShared: boolean; readonly hidesNames: boolean },
): Authorship {
	const { uploader } = upload;
	const authors = directory.authorsOf(upload);
	if (uploader === null)
		return { group: authors.map((author) => matchMemberByName(author, upload, directory)), notes: [] };
	const mismatchNote = hidesNames
		? "The name in the file is not that of its uploader."
		: `Uploaded by ${uploader.name}, but the file names ${declaredAuthor(upload)?.name}.`;
	const sender = directory.senderOf(uploader);
	if (sender === undefined) {
		const people = isShared && authors.length > 0 ? [{ name: uploader.name, number: "" }] : authors;
		const group = people.map(
			(person): Member => ({ student: typedStudent(person, uploader, directory), role: "author", doubt: mismatchNote }),
		);
		// A doubt is shown only for students who are not listed.
		return { group, notes: group.some(({ student }) => directory.isListed(student)) ? [mismatchNote] : [] };
	}
	const findAuthor = (student: Student): Author | undefined =>
		authors.find(({ name }) => nameKey(name) === nameKey(student.name)) ??
		authors.find(({ name }) => namesAgree(name, student.name) || (!sender.isGroup && isUploaderName(uploader, name)));
	const group = sender.students.map(
		(student): Member => ({ student: withNumber(student, findAuthor(student)), role: "author" }),
	);
	const matchedAuthors = sender.students.map(findAuthor);
	const unmatchedAuthors = authors.filter((author) => !matchedAuthors.includes(author));
	if (unmatchedAuthors.length === 0) return { group, notes: [] };
	if (sender.students.every((student) => directory.isAnonymous(student))) {
		const note = `The file names ${authors.length} students, but counts for ${group.length}. Assign it to the partners too.`;
		return { group, notes: authors.length > group.length ? [note] : [] };
	}
	const withPartners = (partners: readonly Author[]): readonly Member[] => [
		...group,
		...partners.map((author) => matchMemberByName(author, upload, directory)),
	];
	if (!sender.isGroup && unmatchedAuthors.length < authors.length)
		return { group: withPartners(unmatchedAuthors), notes: [] };
	const isSpellingOf = ({ name, number }: Author, student: Student): boolean =>
		rateLikeness(name, student.name) >=
		(number !== "" && numbersAgree(number, student.number) ? likeness.surname : likeness.shortForm);
	const ownSpelling = authors.find((author) => sender.students.some((student) => isSpellingOf(author, student)));
	// With an older key, these partners would get points without any confirmation.
	const hasPartners = !sender.isGroup && ownSpelling !== undefined && directory.groupSize !== undefined;
	const partners = hasPartners ? authors.filter((author) => author !== ownSpelling) : [];
	const listed = ownSpelling && sender.students.find((student) => isSpellingOf(ownSpelling, student));
	const namesNobodyElse = hasPartners || unmatchedAuthors.every((author) => author === ownSpelling);
	const isClassmate = ownSpelling !== undefined && directory.candidates({ ...ownSpelling, number: "" }).length > 0;
	const note =
		ownSpelling !== undefined && listed !== undefined && namesNobodyElse && !isClassmate
			? `Matched by uploader and surname: ${describeSpelling({ typed: ownSpelling, listed }, hidesNames)}.`
			: mismatchNote;
	return { group: withPartners(partners), notes: [note] };
}

/** A file without readable names belongs to the authors of its sender's other files, or else to the sender. */
function fallbackGroup(
	{ uploader, files: [file], problem }: Upload,
	siblings: readonly AttributedUpload[],
): readonly Member[] {
	if (uploader === null && problem?.kind === "skipped") return [];
	if (uploader === null)
		return [
			{
				student: createUnlistedStudent({ name: file.slice(-markingLimits.nameChars), number: "" }, file),
				role: "author",
				isPlaceholder: true,
			},
		];
	const sibling = siblings.find(({ group }) => group.length > 0);
	return (
		sibling?.group ?? [
			{ student: createUnlistedStudent({ name: uploader.name, number: "" }, accountKey(uploader)), role: "author" },
		]
	);
}

/**
 * Resolves a student saved in a teacher's decision. Ids change when a roster is added or files leave their platform
 * folders.
 */
export function resolveStudent(saved: Student, students: ReadonlyMap<string, Student>): Student | undefined {
	const exactMatch = students.get(saved.id);
	if (exactMatch !== undefined) return exactMatch;
	const isCompatible = ({ name, number, account }: Student): boolean =>
		(account === null || account.platform !== saved.account?.platform) &&
		(number === "" || saved.number === "" || numbersAgree(number, saved.number)) &&
		nameKey(name) === nameKey(saved.name);
	// A student who was saved under a pseudonym has only an id, which was derived from the name and the number.
	const hadSavedId = (student: Student): boolean =>
		saved.account === null && saved.number === "" && student.number !== "" && unlistedId(student) === saved.id;
	const matches = [...students.values()].filter((student) => isCompatible(student) || hadSavedId(student));
	const exactMatches = matches.filter(({ number }) => number === saved.number);
	const [match, ...others] = saved.number !== "" && exactMatches.length > 0 ? exactMatches : matches;
	return others.length === 0 ? match : undefined;
}

/** The authors that the teacher assigned to an upload; null if there is no such decision. */
function findAssignedAuthors(
	uploadId: string,
	decisions: readonly Decision[],
	uploadIds: ReadonlySet<string>,
): readonly Student[] | null {
	const lastDecision = decisions.findLast(
		(decision) =>
			decision.kind === "authors" &&
			(decision.attempt === uploadId || (!uploadIds.has(decision.attempt) && isMoved(decision.attempt, uploadId))),
	);
	return lastDecision?.kind === "authors" ? lastDecision.students : null;
}

/** @param hidesNames whether notes must not contain a name */
export function attributeUploads(
	uploads: readonly Upload[],
	{ roster, decisions, groupSize }: MarkingRecords,
	hidesNames: boolean,
): readonly AttributedUpload[] {
	const directory = new StudentDirectory(roster ?? [], uploads, groupSize);
	const uploadsByWorkId = Map.groupBy(uploads, ({ id, result }) => result?.work || id);
	const attributed = uploads.map((upload): AttributedUpload => {
		const isShared = uploadsByWorkId
			.get(upload.result?.work ?? "")
			?.some(({ id, uploader }) => uploader !== null && senderKeyOf(id) !== senderKeyOf(upload.id));
		const isGroupFolder = upload.uploader !== null && directory.senderOf(upload.uploader)?.isGroup === true;
		return {
			...upload,
			isGroupFolder,
			...determineAuthorship(upload, directory, { isShared: isShared === true, hidesNames }),
		};
	});
	const bySender = Map.groupBy(attributed, ({ id }) => senderKeyOf(id));
	const students = new Map(
		[...(roster ?? []), ...attributed.flatMap(({ group }) => group)].map(({ student }) => [student.id, student]),
	);
	const uploadIds = new Set(uploads.map(({ id }) => id));
	return attributed.map((upload): AttributedUpload => {
		const assigned = findAssignedAuthors(upload.id, decisions, uploadIds);
		if (assigned?.length === 0)
			return {
				...upload,
				group: [],
				otherWork: undefined,
				problem: { kind: "skipped", reason: "You excluded this file." },
			};
		if (assigned !== null)
			return {
				...upload,
				notes: [],
				group: assigned.map((saved) => ({ student: resolveStudent(saved, students) ?? saved, role: "assigned" })),
			};
		return upload.group.length > 0
			? upload
			: { ...upload, group: fallbackGroup(upload, bySender.get(senderKeyOf(upload.id)) ?? []) };
	});
}

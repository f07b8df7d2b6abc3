/**
 * Attributes the files that have a student's work but are not hand-ins, such as progress files and programs. Runs after
 * the hand-ins are attributed, and gives a file only to students without a marked one, so it cannot change a mark. Pure.
 */
import { type AttributedUpload, createUnlistedStudent, type Member } from "./authorship.ts";
import { likeness, rateLikeness } from "./name-likeness.ts";
import { type Author, isUploaderName, nameKey, normalisedWords, splitAuthors } from "./names.ts";
import { createOwnerFinder } from "./number-hints.ts";
import type { Roster, Student } from "./records.ts";

/** A shorter number in a path is more likely that of a week or a year. */
const pathNumberCharsMin = 5;
const filesShownMax = 5;

const folderOf = ({ files: [file] }: AttributedUpload): string => file.slice(0, file.lastIndexOf("/") + 1);
const studentsOf = ({ group }: AttributedUpload): readonly Student[] => group.map(({ student }) => student);

/** @returns a function that finds the students whom a file names: in its content, or else in its path */
function createStudentFinder(
	handIns: readonly AttributedUpload[],
	roster: Roster,
): (upload: AttributedUpload) => readonly Student[] {
	const students = [...roster.map(({ student }) => student), ...handIns.flatMap(studentsOf)];
	const byName = Map.groupBy(students, ({ name }) => nameKey(name));
	const byLastWord = Map.groupBy(students, ({ name }) => normalisedWords(name).at(-1));
	const findOwners = createOwnerFinder(roster);
	const findByAuthor = ({ name, number }: Author): readonly Student[] => {
		const owners = findOwners(number).filter((owner) => rateLikeness(name, owner.name) >= likeness.shortForm);
		if (owners.length > 0) return owners;
		// Without the number, which could make that of a marked student ambiguous.
		return byName.get(nameKey(name)) ?? [createUnlistedStudent({ name, number: "" }, "other work")];
	};
	const findByPath = (path: string): readonly Student[] => {
		const words = path.split("/").flatMap(normalisedWords);
		const isNamed = ({ name }: Student): boolean => normalisedWords(name).every((word) => words.includes(word));
		return words.flatMap((word) => [
			...(byLastWord.get(word) ?? []).filter(isNamed),
			...(word.length >= pathNumberCharsMin && /\d/.test(word) ? findOwners(word) : []),
		]);
	};
	return ({ otherWork, uploader, files: [file] }) => {
		const authors = otherWork?.authors.flatMap((typed) => splitAuthors(typed, (name) => byName.has(nameKey(name))));
		if (authors?.length) return authors.flatMap(findByAuthor);
		return uploader === null ? findByPath(file) : [];
	};
}

/** Afterwards, `otherWork` remains only on the uploads that need a warning. */
export function attributeOtherWork(uploads: readonly AttributedUpload[], roster: Roster): readonly AttributedUpload[] {
	if (uploads.every(({ otherWork }) => otherWork === undefined)) return uploads;
	const handIns = uploads.filter(({ problem }) => problem === null);
	const handInsByFolder = Map.groupBy(handIns, folderOf);
	const markedIds = new Set(handIns.flatMap(studentsOf).map(({ id }) => id));
	const listedIds = new Set(roster.map(({ student }) => student.id));
	const findStudents = createStudentFinder(handIns, roster);
	const isMissing = ({ id }: Student): boolean => !markedIds.has(id);
	return uploads.map((upload): AttributedUpload => {
		const { otherWork, uploader, problem } = upload;
		if (otherWork === undefined || problem === null) return upload;
		const named = upload.group.some(({ role }) => role === "assigned") ? [] : findStudents(upload);
		// A platform's file has a student already, so another spelling of the name must not add one.
		const added = named.filter((student) => isMissing(student) && (uploader === null || listedIds.has(student.id)));
		const namesUploader = uploader !== null && added.some(({ name }) => isUploaderName(uploader, name));
		const group = [
			...upload.group.filter(({ student }) => !namesUploader || listedIds.has(student.id) || !isMissing(student)),
			...added.map((student): Member => ({ student, role: "author" })),
		];
		if (otherWork.form === "unknown") return { ...upload, group, otherWork: undefined };
		const { reason } = problem;
		if (group.some(({ student }) => isMissing(student)))
			return { ...upload, group, problem: { kind: "unreadable", reason, anonymousReason: reason } };
		const isBesideHandIn = folderOf(upload) !== "" && handInsByFolder.get(folderOf(upload))?.length === 1;
		const hasOwner = group.length > 0 || named.length > 0 || (isBesideHandIn && otherWork.form === "source");
		return hasOwner ? { ...upload, otherWork: undefined } : upload;
	});
}

function listFiles(uploads: readonly AttributedUpload[]): string {
	const shown = uploads.slice(0, filesShownMax).map(({ files }) => files[0]);
	return `${shown.join("; ")}${uploads.length > shown.length ? ` and ${uploads.length - shown.length} more` : ""}`;
}

export function otherWorkWarnings(uploads: readonly AttributedUpload[]): readonly string[] {
	const unmarked = uploads.filter(({ otherWork }) => otherWork !== undefined);
	return unmarked.length === 0
		? []
		: [`This work is not marked, because it is not in a hand-in: ${listFiles(unmarked)}.`];
}

/** For each student who gets 0 points. A file that names nobody may be the teacher's own, so it holds back no 0. */
export function ownerlessWorkNotes(uploads: readonly AttributedUpload[]): readonly string[] {
	const ownerless = uploads.filter(({ otherWork, group }) => otherWork !== undefined && group.length === 0);
	return ownerless.length === 0
		? []
		: [`Work without a name may be this student's: ${listFiles(ownerless)}. Assign or exclude it.`];
}

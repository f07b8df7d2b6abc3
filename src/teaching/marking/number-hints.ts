/**
 * Finds hand-ins with another student's number. The typed number selects a student's seeds, so a classmate's number
 * gives that classmate's runs and answers. Also finds possible namesakes without a number. A hint is for the teacher, and changes no mark. Pure.
 */
import { identityOf } from "../assignment/student.ts";
import type { AttributedUpload } from "./authorship.ts";
import { declaredAuthor } from "./directory.ts";
import type { Roster, Student } from "./records.ts";
import { numberKey, numbersAgree } from "./student-numbers.ts";

export interface NumberHint {
	/**
	 * `listed`: the roster has the number for `others`. `joinedByName`: only the name makes separate work count for
	 * `others`. Otherwise they typed the same number, or the same name.
	 */
	readonly kind: "listed" | "joinedByName" | "sameNumber" | "sameName";
	readonly others: readonly Student[];
}

const namesShownMax = 3;

/** Like the choice of seeds, ignores case and the width of characters. */
const normalise = (number: string): string => number.normalize("NFKC").trim().toLowerCase();

/** @returns a function that finds the students whom the roster lists with a typed number */
export function createOwnerFinder(roster: Roster): (typed: string) => readonly Student[] {
	// In a translated worksheet, the number is one of the unnamed cells.
	const cells = roster.flatMap(({ student, labels }) =>
		[...new Set([student.number, ...(student.account === null ? [] : labels)].map(normalise))]
			.filter((number) => number !== "")
			.map((number) => ({ student, number })),
	);
	const cellsByKey = Map.groupBy(cells, ({ number }) => numberKey(number));
	return (text) => {
		const typed = normalise(text);
		const agreeing = cellsByKey.get(numberKey(typed))?.filter(({ number }) => numbersAgree(number, typed)) ?? [];
		const exact = agreeing.filter(({ number }) => number === typed);
		return (exact.length > 0 ? exact : agreeing).map(({ student }) => student);
	};
}

/** The authors for whom neither a platform nor the teacher vouches. */
const matchedByName = ({ uploader, group }: AttributedUpload): readonly Student[] =>
	uploader === null ? group.flatMap(({ student, role }) => (role === "author" ? student : [])) : [];

/**
 * @param isAnonymous a classmate's name is then a hint too, because it cannot be compared with the uploader's
 * @returns hints by upload id
 */
export function findNumberHints(
	uploads: readonly AttributedUpload[],
	roster: Roster | null,
	isAnonymous: boolean,
): ReadonlyMap<string, NumberHint> {
	const findOwners = createOwnerFinder(roster ?? []);
	const signed = uploads.flatMap((upload) => {
		const author = upload.problem === null ? declaredAuthor(upload) : null;
		return author === null ? [] : { upload, number: normalise(author.number), identity: identityOf(author) };
	});
	const byIdentity = Map.groupBy(signed, ({ identity }) => identity);
	const findHint = ({ upload, number, identity }: (typeof signed)[number]): NumberHint | null => {
		const isMember = ({ id }: Student): boolean => upload.group.some(({ student }) => student.id === id);
		const owners = findOwners(number);
		if (owners.some(isMember)) return null;
		if (owners.length === 1) return { kind: "listed", others: owners };
		const separate = (byIdentity.get(identity) ?? [])
			.map((other) => other.upload)
			// A copy of the whole file has a note of its own.
			.filter(({ result }) => result?.work !== upload.result?.work);
		if (number === "" && !isAnonymous) {
			const joined = matchedByName(upload).filter(({ id }) =>
				separate.flatMap(matchedByName).some((student) => student.id === id),
			);
			return joined.length === 0 ? null : { kind: "joinedByName", others: joined };
		}
		const others = separate
			.map(({ group }) => group.map(({ student }) => student))
			.filter((students) => !students.some(isMember))
			.flat();
		if (others.length === 0) return null;
		const distinct = [...new Map(others.map((student) => [student.id, student])).values()];
		return { kind: number === "" ? "sameName" : "sameNumber", others: distinct };
	};
	return new Map(
		signed.flatMap((entry) => {
			const hint = findHint(entry);
			return hint === null ? [] : [[entry.upload.id, hint] as const];
		}),
	);
}

export function formatNumberHint({ kind, others }: NumberHint, nameOf: (student: Student) => string): string {
	const hiddenCount = others.length - namesShownMax;
	const names = `${others.slice(0, namesShownMax).map(nameOf).join("; ")}${hiddenCount > 0 ? ` and ${hiddenCount} more` : ""}`;
	switch (kind) {
		case "listed":
			return `This hand-in has the student number of ${names}. The number decides the seeds. It may be a typing mistake.`;
		case "joinedByName":
			return `Several hand-ins of ${names} were started separately and have no student number. If one is from another student with this name, assign or exclude it.`;
		case "sameNumber":
			return `${names} typed the same student number, which gives the same seeds. It may be a typing mistake.`;
		case "sameName":
			return `${names} typed the same name, which gives the same seeds. They may just share a name.`;
	}
}

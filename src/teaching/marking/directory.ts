/**
 * Index of the students whose identity is certain: those on the roster (class list), and uploaders who are also named
 * as an author. An uploader is the Moodle or Canvas account in a file's path; an author is a name typed into the file.
 * Pure.
 */
import {
	type Author,
	isAnonymousUploader,
	isUploaderName,
	nameKey,
	namesAgree,
	normalisedWords,
	splitAuthors,
} from "./names.ts";
import { sanitiseMoodleName } from "./platform-names.ts";
import { accountKey, groupOf, type Roster, type RosterEntry, type Student, type Uploader } from "./records.ts";
import { numberKey, numbersAgree } from "./student-numbers.ts";
import type { Upload } from "./uploads.ts";

/** The name and number entered in the hand-in; null if its header is unreadable. */
export const declaredAuthor = ({ result }: Upload): Author | null =>
	result === null || result.work === "" ? null : result.student;

export class StudentDirectory {
	readonly #rosterById = new Map<string, RosterEntry>();
	readonly #byName = new Map<string, Student[]>();
	/** By student number, group name or any other identifying cell of the roster. */
	readonly #byLabel = new Map<string, Student[]>();
	/** The roster's labels and the hand-ins' authors, by number without leading zeros. */
	readonly #labelsByNumberKey: ReadonlyMap<string, readonly { readonly student: Student; readonly label: string }[]>;
	readonly #authorsByNumberKey: ReadonlyMap<string, readonly Author[]>;
	/** The students behind each uploader account: one student, or the members of a platform's group. */
	readonly #sendersByAccount = new Map<string, { readonly students: readonly Student[]; readonly isGroup: boolean }>();
	/** The largest group of the assignment; undefined for an older key. */
	readonly groupSize: number | undefined;

	constructor(roster: Roster, uploads: readonly Upload[], groupSize?: number) {
		this.groupSize = groupSize;
		for (const entry of roster) {
			this.#rosterById.set(entry.student.id, entry);
			this.#addToIndexes(entry.student, entry.labels);
		}
		this.#labelsByNumberKey = Map.groupBy(
			roster.flatMap(({ student, labels }) => [student.number, ...labels].map((label) => ({ student, label }))),
			({ label }) => numberKey(label),
		);
		this.#authorsByNumberKey = Map.groupBy(
			uploads.flatMap((upload) => this.authorsOf(upload)),
			({ number }) => numberKey(number),
		);
		const byAccount = Map.groupBy(uploads, ({ uploader }) => uploader && accountKey(uploader));
		const uploaders = [...byAccount.values()].flatMap(([first]) => first?.uploader ?? []);
		const authorsOfAccount = (uploader: Uploader): readonly Author[] =>
			(byAccount.get(accountKey(uploader)) ?? []).flatMap((upload) => this.authorsOf(upload));
		const nameOf = (uploader: Uploader): string =>
			isAnonymousUploader(uploader) ? nameKey(authorsOfAccount(uploader)[0]?.name ?? "") : uploader.name;
		const uploadersByName = Map.groupBy(uploaders, nameOf);
		// Canvas names a group's file after the group, without spaces. With an older key, that would change marks.
		const canvasGroups = Map.groupBy(groupSize === undefined ? [] : roster, (entry) =>
			normalisedWords(groupOf(entry)).join(""),
		);
		canvasGroups.delete("");
		const findGroup = ({ platform, name }: Uploader): readonly Student[] | undefined =>
			platform === "moodle"
				? this.#byLabel.get(sanitiseMoodleName(name))
				: canvasGroups.get(normalisedWords(name).join(""))?.map(({ student }) => student);
		for (const uploader of uploaders) {
			const key = accountKey(uploader);
			const hasUniqueName = uploadersByName.get(nameOf(uploader))?.length === 1;
			const authors = authorsOfAccount(uploader);
			const groupMembers = hasUniqueName ? findGroup(uploader) : undefined;
			const student =
				groupMembers === undefined
					? (this.#findEnrolled(uploader, authors) ?? this.#registerUnlisted(uploader, authors, hasUniqueName))
					: undefined;
			if (groupMembers !== undefined) this.#sendersByAccount.set(key, { students: groupMembers, isGroup: true });
			else if (student !== undefined) this.#sendersByAccount.set(key, { students: [student], isGroup: false });
		}
	}

	senderOf(uploader: Uploader): { readonly students: readonly Student[]; readonly isGroup: boolean } | undefined {
		return this.#sendersByAccount.get(accountKey(uploader));
	}

	isListed({ id }: Student): boolean {
		return this.#rosterById.has(id);
	}

	/** Whether the roster lists the student only under Moodle's alias for anonymous marking. */
	isAnonymous({ id, name }: Student): boolean {
		return this.#rosterById.get(id)?.alias === name;
	}

	authorsOf(upload: Upload): readonly Author[] {
		const declared = declaredAuthor(upload);
		const { uploader } = upload;
		return declared === null
			? []
			: splitAuthors(
					declared,
					(name) => this.#byName.has(nameKey(name)) || (uploader !== null && isUploaderName(uploader, name)),
					this.groupSize,
				);
	}

	/** All students who could be this author. The author is identified only if there is exactly one. */
	candidates({ name, number }: Author): readonly Student[] {
		const numberMatches = (this.#byLabel.get(sanitiseMoodleName(number)) ?? []).filter((student) =>
			namesAgree(student.name, name),
		);
		if (numberMatches.length > 0) return numberMatches;
		const unpaddedMatches = this.#matchWithoutZeros({ name, number });
		if (unpaddedMatches.length > 0) return unpaddedMatches;
		return (this.#byName.get(nameKey(name)) ?? []).filter((student) => number === "" || student.number === "");
	}

	/**
	 * A spreadsheet drops leading zeros. Two students may differ only in these zeros, so there is no match if the number
	 * is on the roster as typed, or if a hand-in with the listed name has another spelling of it.
	 */
	#matchWithoutZeros({ name, number }: Author): readonly Student[] {
		const listed = number === "" ? [] : (this.#labelsByNumberKey.get(numberKey(number)) ?? []);
		if (listed.some(({ label }) => label === number)) return [];
		const otherSpellings = this.#authorsByNumberKey.get(numberKey(number))?.filter((other) => other.number !== number);
		const matches = listed
			.filter(({ student, label }) => numbersAgree(label, number) && namesAgree(student.name, name))
			.filter(({ student }) => otherSpellings?.some((other) => namesAgree(student.name, other.name)) !== true);
		return [...new Set(matches.map(({ student }) => student))];
	}

	#addToIndexes(student: Student, labels: readonly string[]): void {
		const add = (index: Map<string, Student[]>, key: string): void => {
			const students = index.get(key);
			if (students !== undefined) students.push(student);
			else if (key !== "") index.set(key, [student]);
		};
		add(this.#byName, nameKey(student.name));
		for (const label of new Set([student.number, ...labels].map(sanitiseMoodleName))) add(this.#byLabel, label);
	}

	/**
	 * Finds an uploader on the roster. The name must agree too, because the id may belong to a group or to another
	 * assignment's worksheet.
	 */
	#findEnrolled(uploader: Uploader, authors: readonly Author[]): Student | undefined {
		const entry = this.#rosterById.get(accountKey(uploader));
		if (entry === undefined) return undefined;
		const { student, alias } = entry;
		const isNamed =
			isAnonymousUploader(uploader) ||
			isUploaderName(uploader, student.name) ||
			[uploader, ...authors].some(({ name }) => namesAgree(name, student.name));
		return isNamed || namesAgree(uploader.name, alias.replace(/\d+$/, "")) ? student : undefined;
	}

	/** Registers an uploader whose account is not on the roster. */
	#registerUnlisted(uploader: Uploader, authors: readonly Author[], hasUniqueName: boolean): Student | undefined {
		const isAnonymous = isAnonymousUploader(uploader);
		const author = isAnonymous
			? (authors[0] ?? { name: uploader.name, number: "" })
			: authors.find(({ name }) => isUploaderName(uploader, name));
		if (author === undefined || this.#rosterById.has(accountKey(uploader))) return undefined;
		const account = { platform: uploader.platform, id: uploader.id };
		// The platform vouches for the name, so a classmate's number is a mistake. With an older key, that would change marks.
		const owners = this.#labelsByNumberKey.get(numberKey(author.number)) ?? [];
		const hasClassmatesNumber =
			new Set(owners.map(({ student }) => student)).size === 1 &&
			owners.every(({ student }) => !namesAgree(student.name, author.name));
		const ignoresNumber = hasClassmatesNumber && hasUniqueName && !isAnonymous && this.groupSize !== undefined;
		const [listed, ...others] = this.candidates(ignoresNumber ? { ...author, number: "" } : author).filter(
			(student) => student.account?.platform !== account.platform,
		);
		// Anonymous accounts with the same typed name are different students, even if one typed the other's number.
		const hasListedNumber = !isAnonymous && author.number !== "" && numbersAgree(author.number, listed?.number ?? "");
		if (listed !== undefined && others.length === 0 && (hasUniqueName || hasListedNumber))
			return { ...listed, account: listed.account ?? account };
		const student = { id: accountKey(account), ...author, account };
		this.#addToIndexes(student, []);
		return student;
	}
}

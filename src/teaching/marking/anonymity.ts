/**
 * Recognises anonymous marking, and replaces the names in students, files and answers. Students type their names into
 * hand-ins and file names, so the platform's anonymity alone does not hide them. Pure.
 *
 * @source Moodle, mod/assign/classes/downloader.php; Canvas, lib/content_zipper.rb
 */

import { type MarkedHandIn, toAnonymousFlag } from "../assignment/marked-hand-in.ts";
import { findKind } from "../lesson/questions/question-kinds.ts";
import type { AttributedUpload } from "./authorship.ts";
import { declaredAuthor } from "./directory.ts";
import { createNameRedactor, type NameRedactor, singleWords, wordsIn } from "./name-redaction.ts";
import { type Author, isAnonymousUploader } from "./names.ts";
import {
	type Account,
	groupOf,
	type MarkingRecords,
	type Roster,
	type RosterEntry,
	type Student,
	type Uploader,
} from "./records.ts";
import { answerDigest, contentHashOf, senderKeyOf, shortDigest, type Upload } from "./uploads.ts";

/** Canvas's name for an anonymous submission, up to the student's own file name. */
const canvasPrefixPattern = /(?:^|\/)((?:LATE_)?anon_[A-Za-z0-9]{1,10}_(?:\d+_|(?=(?:text|link)\.html$)))/;
/** Any other text after a full stop could be a surname. */
const extensionPattern = /\.(quorate|zip|pdf|docx?|odt|txt|md|html|js|json|yaml|csv|xlsx|png|jpe?g)$/i;

/** Whether the class list is an anonymous Moodle worksheet, or most files of the platform name no student. */
export function isPlatformAnonymous({ files, roster }: Pick<MarkingRecords, "files" | "roster">): boolean {
	if (roster?.some(({ student, alias }) => alias !== "" && student.name === alias) === true) return true;
	const current = files.filter(({ isReplaced }) => isReplaced !== true);
	const anonymousCount = current.filter(({ file, uploader }) =>
		uploader === null ? canvasPrefixPattern.test(file) : isAnonymousUploader(uploader),
	).length;
	const namedCount = current.filter(({ uploader }) => uploader !== null && !isAnonymousUploader(uploader)).length;
	return anonymousCount > namedCount;
}

/** The platform's part of a path, which it needs to take a feedback page back. */
function platformPrefix(file: string, uploader: Uploader | null): string {
	if (uploader === null) return canvasPrefixPattern.exec(file)?.[1] ?? "";
	if (uploader.platform === "moodle") return `${uploader.name}_${uploader.id}_assignsubmission_file/`;
	return `${uploader.name}_${new RegExp(`_((?:LATE_)?${uploader.id}_\\d+_)`).exec(file)?.[1] ?? `${uploader.id}_`}`;
}

/** The window derives the results again on each keystroke. `names` identifies the names that were removed. */
const redactionCache = new WeakMap<MarkedHandIn, { readonly names: string; readonly redacted: MarkedHandIn }>();
const answerWordsCache = new WeakMap<MarkedHandIn, ReadonlySet<string>>();

function answerWords(result: MarkedHandIn): ReadonlySet<string> {
	const words = answerWordsCache.get(result) ?? wordsIn(result.questions.map(({ answer }) => answer).join("\n"));
	answerWordsCache.set(result, words);
	return words;
}

/** The parts of names that at least two other students write in lower case. They are ordinary words, in any language. */
function findClassWords(people: readonly Author[], uploads: readonly AttributedUpload[]): readonly string[] {
	const sendersByWord = new Map(people.flatMap(singleWords).map((word) => [word, new Set<string>()]));
	for (const { id, result } of uploads) {
		if (result === null) continue;
		const ownWords = singleWords(result.student);
		for (const word of answerWords(result)) if (!ownWords.includes(word)) sendersByWord.get(word)?.add(senderKeyOf(id));
	}
	return [...sendersByWord].flatMap(([word, senders]) => (senders.size >= 2 && /^\D/.test(word) ? word : []));
}

const listedPeople = (entries: Roster): readonly Author[] =>
	entries.flatMap(({ student, alias }) => (student.name === alias ? [] : student));

/** As the file and the platform spell them. */
function namedPeople(upload: AttributedUpload): readonly Author[] {
	const { uploader, isGroupFolder } = upload;
	const isPerson = uploader !== null && !isGroupFolder && !isAnonymousUploader(uploader);
	return [declaredAuthor(upload) ?? [], isPerson ? { name: uploader.name, number: "" } : []].flat();
}

export class Pseudonyms {
	readonly #classDigest: string;
	readonly #entries: ReadonlyMap<string, RosterEntry>;
	/** A plain class list has no accounts; they come from the uploads. */
	readonly #accounts: ReadonlyMap<string, Account>;
	readonly #redactor: NameRedactor;

	constructor(roster: Roster, uploads: readonly AttributedUpload[]) {
		this.#entries = new Map(roster.map((entry) => [entry.student.id, entry]));
		const students = [...roster, ...uploads.flatMap(({ group }) => group)].map(({ student }) => student);
		this.#accounts = new Map(students.flatMap(({ id, account }) => (account === null ? [] : [[id, account]])));
		const people = [...listedPeople(roster), ...uploads.flatMap(namedPeople)];
		const classWords = findClassWords(people, uploads);
		this.#redactor = createNameRedactor(people, new Set(classWords));
		this.#classDigest = shortDigest([...people.map(({ name }) => name), ...classWords].join("\n"));
	}

	/** Keeps the id, so that the teacher's marks and decisions still apply when the names are revealed. */
	student({ id, account }: Student): Student {
		const knownAccount = this.#accounts.get(id) ?? account;
		const fallback =
			knownAccount?.platform === "moodle" ? `Participant ${knownAccount.id}` : `Student ${shortDigest(id).slice(0, 6)}`;
		return { id, name: this.#entries.get(id)?.alias || fallback, number: "", account };
	}

	upload(upload: AttributedUpload): AttributedUpload {
		const group = upload.group.map((member) => ({ ...member, student: this.student(member.student) }));
		const isNameKept = upload.uploader === null || isAnonymousUploader(upload.uploader);
		const label = upload.isGroupFolder ? "Group" : "Participant";
		const uploader = upload.uploader && { ...upload.uploader, name: isNameKept ? upload.uploader.name : label };
		const [first, ...others] = upload.files;
		const rename = (file: string, suffix: string): string => {
			const extension = extensionPattern.exec(file)?.[0] ?? "";
			return `${platformPrefix(file, uploader)}file-${contentHashOf(upload.id).slice(0, 6)}${suffix}${extension}`;
		};
		const files = [rename(first, ""), ...others.map((file, index) => rename(file, `-${index + 2}`))] as const;
		const name = group.map(({ student }) => student.name).join(", ");
		const result = upload.result && { ...this.#redactAnswers(upload.result, upload), student: { name, number: "" } };
		const otherWork = upload.otherWork && { ...upload.otherWork, authors: [] };
		return { ...upload, group, uploader, files, result, otherWork, problem: withAnonymousReason(upload.problem) };
	}

	#redactAnswers(result: MarkedHandIn, upload: AttributedUpload): MarkedHandIn {
		const entries = upload.group.flatMap(({ student }) => this.#entries.get(student.id) ?? []);
		const authors = [...listedPeople(entries), ...namedPeople(upload)];
		const groupNames = [...entries.map(groupOf), upload.isGroupFolder ? (upload.uploader?.name ?? "") : ""];
		const names = JSON.stringify([this.#classDigest, authors, groupNames]);
		const cached = redactionCache.get(result);
		if (cached?.names === names) return cached.redacted;
		const lessonWords = wordsIn(result.questions.map(({ asked, expected }) => `${asked}\n${expected}`).join("\n"));
		const redact = (text: string): string => this.#redactor(text, { authors, groupNames, lessonWords });
		const questions = result.questions.map((mark) => {
			if ((findKind(mark)?.answerForm ?? "typed") !== "typed") return mark;
			// A test quotes what the program logged or threw.
			const test = mark.test && { test: mapStrings(mark.test, redact) };
			return { ...mark, ...test, answer: redact(mark.answer), originalDigest: answerDigest(mark.answer) };
		});
		const redacted = { ...result, file: "", questions, flags: result.flags.map(toAnonymousFlag) };
		redactionCache.set(result, { names, redacted });
		return redacted;
	}
}

/** Keeps the ids of levels, by which their failing runs are opened. */
function mapStrings<Value>(value: Value, change: (text: string) => string): Value {
	return JSON.parse(JSON.stringify(value), (key, item: unknown) =>
		typeof item === "string" && key !== "id" ? change(item) : item,
	);
}

function withAnonymousReason(problem: Upload["problem"]): Upload["problem"] {
	return problem === null || problem.kind === "skipped" ? problem : { ...problem, reason: problem.anonymousReason };
}

/**
 * Recognises anonymous marking, and replaces the names in students, files and answers. Students type their names into
 * hand-ins and file names, so the platform's anonymity alone does not hide them. Pure.
 *
 * @source Moodle, mod/assign/classes/downloader.php; Canvas, lib/content_zipper.rb
 */
import { type MarkedHandIn, toAnonymousFlag } from "../assignment/marked-hand-in.ts";
import type { AttributedUpload } from "./authorship.ts";
import { declaredAuthor } from "./directory.ts";
import { createNameRedactor, type NameRedactor } from "./name-redaction.ts";
import { isAnonymousUploader } from "./names.ts";
import type { Account, MarkingRecords, Roster, Student, Uploader } from "./records.ts";
import { answerDigest, contentHashOf, shortDigest, type Upload } from "./uploads.ts";

/** Canvas's name for an anonymous submission, up to the student's own file name. */
const canvasPrefixPattern = /(?:^|\/)((?:LATE_)?anon_[A-Za-z0-9]{1,10}_(?:\d+_|(?=(?:text|link)\.html$)))/;
/** Any other text after a full stop could be a surname. */
const extensionPattern = /\.(quorate|zip|pdf|docx?|odt|txt|md|html|js|json|yaml|csv|xlsx|png|jpe?g)$/i;

/** Whether the class list is an anonymous Moodle worksheet, or most files of the platform name no student. */
export function isAnonymousMarking({ files, roster }: Pick<MarkingRecords, "files" | "roster">): boolean {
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

/** The window derives the results again on each keystroke. `classDigest` identifies the names that were removed. */
const redactionCache = new WeakMap<MarkedHandIn, { readonly classDigest: string; readonly redacted: MarkedHandIn }>();

export class Pseudonyms {
	readonly #classDigest: string;
	readonly #aliases: ReadonlyMap<string, string>;
	/** A plain class list has no accounts; they come from the uploads. */
	readonly #accounts: ReadonlyMap<string, Account>;
	readonly #redactor: NameRedactor;

	constructor(roster: Roster, uploads: readonly AttributedUpload[]) {
		this.#aliases = new Map(roster.map(({ student, alias }) => [student.id, alias]));
		const students = [...roster, ...uploads.flatMap(({ group }) => group)].map(({ student }) => student);
		this.#accounts = new Map(students.flatMap(({ id, account }) => (account === null ? [] : [[id, account]])));
		const people = [
			...students.filter(({ id, name }) => name !== this.#aliases.get(id)),
			...uploads.flatMap((upload) => declaredAuthor(upload) ?? []),
		];
		this.#redactor = createNameRedactor(people);
		this.#classDigest = shortDigest(people.map(({ name }) => name).join("\n"));
	}

	/** Keeps the id, so that the teacher's marks and decisions still apply when the names are revealed. */
	student({ id, account }: Student): Student {
		const knownAccount = this.#accounts.get(id) ?? account;
		const fallback =
			knownAccount?.platform === "moodle" ? `Participant ${knownAccount.id}` : `Student ${shortDigest(id).slice(0, 6)}`;
		return { id, name: this.#aliases.get(id) || fallback, number: "", account };
	}

	upload(upload: AttributedUpload): AttributedUpload {
		const group = upload.group.map((member) => ({ ...member, student: this.student(member.student) }));
		const isNameKept = upload.uploader === null || upload.isGroupFolder || isAnonymousUploader(upload.uploader);
		const uploader = upload.uploader && { ...upload.uploader, name: isNameKept ? upload.uploader.name : "Participant" };
		const [first, ...others] = upload.files;
		const rename = (file: string, suffix: string): string => {
			const extension = extensionPattern.exec(file)?.[0] ?? "";
			return `${platformPrefix(file, uploader)}file-${contentHashOf(upload.id).slice(0, 6)}${suffix}${extension}`;
		};
		const files = [rename(first, ""), ...others.map((file, index) => rename(file, `-${index + 2}`))] as const;
		const name = group.map(({ student }) => student.name).join(", ");
		const result = upload.result && { ...this.#redactAnswers(upload.result), student: { name, number: "" } };
		return { ...upload, group, uploader, files, result, problem: withAnonymousReason(upload.problem) };
	}

	#redactAnswers(result: MarkedHandIn): MarkedHandIn {
		const cached = redactionCache.get(result);
		if (cached?.classDigest === this.#classDigest) return cached.redacted;
		const redact = (text: string): string => this.#redactor(text, result.student);
		const questions = result.questions.map((mark) => {
			if (mark.kind !== "write" && mark.kind !== "program") return mark;
			// A test quotes what the program logged or threw.
			const test = mark.test && { test: mapStrings(mark.test, redact) };
			return { ...mark, ...test, answer: redact(mark.answer), originalDigest: answerDigest(mark.answer) };
		});
		const redacted = { ...result, file: "", questions, flags: result.flags.map(toAnonymousFlag) };
		redactionCache.set(result, { classDigest: this.#classDigest, redacted });
		return redacted;
	}
}

function mapStrings<Value>(value: Value, change: (text: string) => string): Value {
	return JSON.parse(JSON.stringify(value), (_, item: unknown) => (typeof item === "string" ? change(item) : item));
}

function withAnonymousReason(problem: Upload["problem"]): Upload["problem"] {
	return problem?.kind === "unreadable" ? { ...problem, reason: problem.anonymousReason } : problem;
}

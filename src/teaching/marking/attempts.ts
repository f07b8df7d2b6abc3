/**
 * Turns uploads into attempts and applies the teacher's marks to them. An upload is one distinct file from one sender
 * (a platform account, or the name in the file). An attempt merges identical uploads of one group of students, and a
 * submission is all attempts of that group. Notes are warnings for the teacher. Pure.
 */
import { computeTotal, type Total } from "../assignment/marked-hand-in.ts";
import type { QuestionMark } from "../assignment/points.ts";
import { qualifiedQuestionId } from "../assignment/questions.ts";
import type { AttributedUpload } from "./authorship.ts";
import {
	createRubricFinder,
	formatTicks,
	type Judgement,
	judgeTicks,
	type Rubric,
	type RubricFinder,
	stampOf,
	tickedPoints,
} from "./criteria.ts";
import { digestOfAnswer } from "./name-redaction.ts";
import { compareText, nameKey } from "./names.ts";
import {
	type Basis,
	emptyMark,
	type MarkEdit,
	type MarkingRecords,
	type MarkTarget,
	type MarkValue,
	type Student,
	type TeacherMark,
} from "./records.ts";
import { contentHashOf, isMoved, laterOrder, senderKeyOf, shortDigest } from "./uploads.ts";

/** The effective mark for one answer: the automatic one, or the teacher's if `given` has points or ticks. */
export interface Mark extends QuestionMark, Rubric {
	/** `lesson/question` */
	readonly name: string;
	/** The teacher's mark, if there is one. */
	readonly given: TeacherMark | undefined;
	/** Null unless the teacher has ticked criteria. */
	readonly judgement: Judgement | null;
	/** The automatic result, which the teacher's points replace. */
	readonly basis: Basis;
}

/** One distinct file that a group handed in, however many of its members uploaded it. */
export interface Attempt extends AttributedUpload {
	/** Id of the submission; shared by all attempts of the same group. */
	readonly submission: string;
	readonly marks: readonly Mark[];
	readonly total: Total;
	/** The students on the roster whom the file fits without the teacher's decision. */
	readonly automaticAuthors: { readonly students: readonly Student[]; readonly digest: string };
}

export const toMarkTarget = ({ id }: Attempt, mark: Mark): MarkTarget => ({
	attempt: id,
	question: mark.name,
	answer: digestOfAnswer(mark),
});

export type MarkFields = Partial<Pick<MarkValue, "points" | "comment" | "ticks">>;

/** An edit of the teacher's mark. Points are stored with the automatic result that they replace. */
export function editMark(attempt: Attempt, mark: Mark, fields: MarkFields): MarkEdit {
	const before = mark.given?.value ?? emptyMark;
	const basis = (typeof fields.points === "number" || fields.ticks !== undefined) && { basis: mark.basis };
	return { target: toMarkTarget(attempt, mark), before, after: { ...before, ...fields, ...basis } };
}

/** Cached, because the window derives the results again on each keystroke. */
const basisByMark = new WeakMap<QuestionMark, Basis>();

function basisOf(automatic: QuestionMark): Basis {
	const { points, pointsMax, expected } = automatic;
	const basis = basisByMark.get(automatic) ?? {
		points,
		pointsMax,
		digest: points === null ? shortDigest(expected) : "",
	};
	basisByMark.set(automatic, basis);
	return basis;
}

const toSubmissionId = ({ id, group }: AttributedUpload): string =>
	[...new Set(group.map(({ student }) => student.id))].sort().join(" ") || id;

/** Finds the teacher's mark for an answer, even after its file was moved, replaced or handed in again. */
class MarkIndex {
	readonly #byContent: ReadonlyMap<string, readonly TeacherMark[]>;
	/**
	 * By submission id. A mark whose attempt was removed goes to its sender's submission, if the sender has exactly one.
	 */
	readonly #bySubmission: ReadonlyMap<string | undefined, readonly TeacherMark[]>;
	readonly #submissionByUploadId: ReadonlyMap<string, string>;

	constructor(marks: readonly TeacherMark[], uploads: readonly AttributedUpload[]) {
		this.#submissionByUploadId = new Map(uploads.map((upload) => [upload.id, toSubmissionId(upload)]));
		const readable = uploads.filter(({ problem }) => problem === null);
		const bySender = Map.groupBy(readable, ({ id }) => senderKeyOf(id));
		const byContent = Map.groupBy(readable, ({ id }) => contentHashOf(id));
		const findSuccessor = (attempt: string): string | undefined => {
			const moved = byContent.get(contentHashOf(attempt))?.filter(({ id }) => isMoved(attempt, id)) ?? [];
			const [successor, ...others] = new Set(
				(moved.length > 0 ? moved : (bySender.get(senderKeyOf(attempt)) ?? [])).map(toSubmissionId),
			);
			return others.length === 0 ? successor : undefined;
		};
		this.#byContent = Map.groupBy(marks, ({ target }) => contentHashOf(target.attempt));
		this.#bySubmission = Map.groupBy(
			marks,
			({ target }) => this.#submissionByUploadId.get(target.attempt) ?? findSuccessor(target.attempt),
		);
	}

	find(uploadId: string, mark: Pick<Mark, "name" | "answer" | "kind">): TeacherMark | undefined {
		const { name, kind } = mark;
		const submission = this.#submissionByUploadId.get(uploadId);
		const isRemoved = (attempt: string): boolean => !this.#submissionByUploadId.has(attempt);
		const isSameAttempt = (attempt: string): boolean =>
			isRemoved(attempt) ? isMoved(attempt, uploadId) : this.#submissionByUploadId.get(attempt) === submission;
		const directMark = this.#byContent
			.get(contentHashOf(uploadId))
			?.findLast(({ target }) => target.question === name && isSameAttempt(target.attempt));
		if (directMark !== undefined) return directMark;
		const submissionMarks = this.#bySubmission.get(submission)?.filter(({ target }) => target.question === name) ?? [];
		const sameAnswerMark = submissionMarks.findLast(({ target }) => target.answer === digestOfAnswer(mark));
		if (sameAnswerMark !== undefined || kind !== "write") return sameAnswerMark;
		// A replaced free-text answer must be marked again, but keeps its comment.
		const replaced = submissionMarks.findLast(({ target }) => isRemoved(target.attempt));
		return replaced && { ...replaced, value: { ...replaced.value, points: null, ticks: undefined }, revision: "" };
	}
}

function applyMark(automatic: QuestionMark, uploadId: string, teacherMarks: MarkIndex, findRubric: RubricFinder): Mark {
	const namedMark = { ...automatic, name: qualifiedQuestionId(automatic.lesson, automatic.question) };
	const criteria = findRubric(namedMark.name, automatic);
	const { rubric } = criteria;
	const given = teacherMarks.find(uploadId, namedMark);
	const judgement = judgeTicks(given?.value ?? emptyMark, criteria);
	const isOriginal = rubric.every(({ origin }) => origin === "original");
	const basis = isOriginal ? basisOf(automatic) : { ...basisOf(automatic), criteria: rubric.map(stampOf) };
	const mark = { ...namedMark, ...criteria, given, judgement, basis };
	const points = given?.value.points ?? tickedPoints(judgement, rubric, mark.pointsMax);
	if (points === null) return mark;
	if (points > mark.pointsMax) return { ...mark, points: null, state: "toMark" };
	return { ...mark, points, state: points === mark.pointsMax ? "right" : points === 0 ? "wrong" : "partly" };
}

function invalidMarkNotes({ name, given, pointsMax, judgement }: Mark): readonly string[] {
	const unknown = judgement?.unknownTicks ?? [];
	if (unknown.length > 0)
		return [`You ticked ${formatTicks(unknown)} for ${name}, which has no such criterion. The ticks do not count.`];
	const points = given?.value.points ?? 0;
	return points > pointsMax
		? [`You gave ${points} points for ${name}, but the maximum is ${pointsMax}. They do not count.`]
		: [];
}

function unseenNotes(marks: readonly Mark[]): readonly string[] {
	const names = marks.flatMap(({ name, isUnseen, points }) => (isUnseen && points === null ? name : []));
	return names.length === 0
		? []
		: [`Handed in an edition without ${names.join(", ")}. Give points, or ask for a new hand-in.`];
}

export const hasOpenProposal = (mark: Mark): mark is Mark & { readonly proposedPoints: number } =>
	mark.proposedPoints !== undefined && (mark.given?.value.points ?? null) === null;

/** Doubts about an answer's points that the teacher can settle. */
export function versionNotes(mark: Mark): readonly string[] {
	const { name, needsDecision, isFromUnknownEdition, points, given } = mark;
	if (hasOpenProposal(mark))
		return [
			`An earlier Quorate missed your correction of ${name}. Your key gives ${mark.proposedPoints} instead of ${points}. Give the points that should count.`,
		];
	if (isFromUnknownEdition && points === null)
		return [`${name} was answered in an edition that your key does not know. Open its key too, or give points.`];
	return needsDecision && (given?.value.points ?? null) === null
		? [
				`${name} has changed since this answer. Its points depend on whether the key was wrong, or it is a new question.`,
			]
		: [];
}

/** Warns if another group handed in a file with the same `work` id, the random id that copies of a file share. */
function sharedWorkNotes({ group }: AttributedUpload, sameWork: readonly AttributedUpload[]): readonly string[] {
	const memberIds = new Set(group.map(({ student }) => student.id));
	const others = sameWork.filter((other) => !other.group.some(({ student }) => memberIds.has(student.id)));
	const names = new Set(others.flatMap((other) => other.group.map(({ student }) => student.name)));
	return names.size === 0 ? [] : [`This is the same work as that of ${[...names].join(", ")}.`];
}

/** Without a platform's file names, a copy that another student handed in differs only in its path. */
function duplicateNotes({ uploader, files: [first, ...others] }: AttributedUpload): readonly string[] {
	// The window stores a repeated upload in a folder of its own, so only the end of a path is compared.
	const pathTail = (file: string): string => file.split("/").slice(-2).join("/");
	const copies = uploader === null ? others.filter((file) => pathTail(file) !== pathTail(first)) : [];
	return copies.length === 0
		? []
		: [`${copies.slice(0, 3).join(", ")}: identical to ${first}. Check that no other student handed it in.`];
}

/** By name, because a student's id changes with the kind of roster. */
function toAutomaticAuthors(students: readonly Student[] = []): Attempt["automaticAuthors"] {
	const names = students.map(({ name }) => nameKey(name)).sort(compareText);
	return { students, digest: names.length === 0 ? "" : shortDigest(names.join("\n")) };
}

/** @param automaticAuthors by upload id: the students on the roster whom it fits without the teacher's decision */
export function buildAttempts(
	uploads: readonly AttributedUpload[],
	records: Pick<MarkingRecords, "marks" | "decisions" | "criteria">,
	automaticAuthors: ReadonlyMap<string, readonly Student[]>,
): readonly Attempt[] {
	const index = new MarkIndex(records.marks, uploads);
	const findRubric = createRubricFinder(records);
	const uploadsByWorkId = Map.groupBy(uploads, ({ id, result }) => result?.work || id);
	const identicalUploads = Map.groupBy(uploads, (upload) => `${toSubmissionId(upload)} ${contentHashOf(upload.id)}`);
	return [...identicalUploads.values()].flatMap(([upload, ...copies]): readonly Attempt[] => {
		if (upload === undefined) return [];
		const { id, result, problem } = upload;
		const marks =
			problem === null ? (result?.questions ?? []).map((automatic) => applyMark(automatic, id, index, findRubric)) : [];
		const flags = problem === null ? (result?.flags ?? []) : [problem];
		const notes = [
			...flags.map(({ reason }) => reason),
			...upload.notes,
			...sharedWorkNotes(upload, uploadsByWorkId.get(result?.work ?? "") ?? []),
			...duplicateNotes(upload),
			...marks.flatMap(invalidMarkNotes),
			...unseenNotes(marks),
			...marks.flatMap(versionNotes),
		];
		const members = [upload, ...copies]
			.flatMap(({ group }) => group)
			.toSorted((a, b) => Number(b.role === "partner") - Number(a.role === "partner"));
		const group = [...new Map(members.map((member) => [member.student.id, member])).values()];
		const files = [...upload.files, ...copies.flatMap((copy) => copy.files)] as const;
		return [
			{
				...upload,
				files,
				group,
				notes,
				marks,
				order: copies.map(({ order }) => order).reduce(laterOrder, upload.order),
				isLateInCanvas: [upload, ...copies].every(({ isLateInCanvas }) => isLateInCanvas),
				automaticAuthors: toAutomaticAuthors(automaticAuthors.get(id)),
				submission: toSubmissionId(upload),
				total: computeTotal({ isMarked: problem === null, questions: marks }),
			},
		];
	});
}

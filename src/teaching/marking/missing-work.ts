/**
 * The rule that gives 0 points to students without a submission. It is derived like every other rule, so a hand-in that
 * arrives later replaces the 0. A student who may have handed in after all gets a note instead. Pure.
 */
import type { AttributedUpload } from "./authorship.ts";
import { isSubmittedInMoodle } from "./moodle-status.ts";
import { likeness, rateLikeness } from "./name-likeness.ts";
import { isUploaderName } from "./names.ts";
import { createOwnerFinder } from "./number-hints.ts";
import { ownerlessWorkNotes } from "./other-work.ts";
import { isUnconfirmed } from "./partners.ts";
import type { Roster, Student } from "./records.ts";
import type { StudentOutcome } from "./student-outcome.ts";
import { isWaiting } from "./uploads.ts";

/** The ids of the listed students who could be this unlisted one: all, if the name resembles nobody's. */
export type GuessAuthors = (unlistedId: string) => ReadonlySet<string>;

export function createAuthorGuesser(uploads: readonly AttributedUpload[], roster: Roster): GuessAuthors {
	const listed = roster.map(({ student }) => student);
	return (unlistedId) => {
		const guesses = uploads.flatMap(({ group, uploader }) => {
			const typed = group.find(({ student }) => student.id === unlistedId)?.student;
			if (typed === undefined) return [];
			const isNamed = ({ name }: Student): boolean =>
				rateLikeness(typed.name, name) > likeness.none || (uploader !== null && isUploaderName(uploader, name));
			return listed.some(isNamed) ? [...listed.filter(isNamed), ...createOwnerFinder(roster)(typed.number)] : listed;
		});
		return new Set((guesses.length > 0 ? guesses : listed).map(({ id }) => id));
	};
}

/** @param strays the results of files that belong to nobody on the roster, and could be this student's */
function findDoubt(
	{ student, claims }: StudentOutcome,
	moodleStatus: string,
	strays: readonly StudentOutcome[],
): string | null {
	if (claims.some(isUnconfirmed)) return "accept or reject the partner first";
	if (isSubmittedInMoodle(moodleStatus)) return "Moodle's worksheet has a submission. Download the files again";
	// Two accounts of one platform are certainly two students.
	const stray = strays.find(({ student: { account } }) => !account || account.platform !== student.account?.platform);
	return stray === undefined ? null : `${stray.attempts[0]?.files[0]} may be this student's. Assign or exclude it`;
}

export function withZeroForMissing<Result extends StudentOutcome>(
	students: readonly Result[],
	roster: Roster,
	{ guessAuthors, uploads }: { readonly guessAuthors: GuessAuthors; readonly uploads: readonly AttributedUpload[] },
): readonly Result[] {
	const statusById = new Map(roster.map(({ student, status = "" }) => [student.id, status]));
	const strays = students.filter(
		({ student, status, attempts }) => !statusById.has(student.id) && status !== "marked" && attempts.length > 0,
	);
	const authorsByStray = new Map(strays.map((stray) => [stray, guessAuthors(stray.student.id)]));
	// The authors of a hand-in are unknown until it is marked.
	const hasUnreadHandIns = uploads.some((upload) => isWaiting(upload) && upload.result === null);
	const ownerlessNotes = ownerlessWorkNotes(uploads);
	return students.map((result) => {
		const { student, status, extension, notes } = result;
		if (status !== "no submission") return result;
		const ownStrays = strays.filter((stray) => authorsByStray.get(stray)?.has(student.id));
		const doubt = hasUnreadHandIns
			? "some hand-ins are still waiting"
			: findDoubt(result, statusById.get(student.id) ?? "", ownStrays);
		if (doubt !== null) return { ...result, notes: [...notes, `No 0 is given yet: ${doubt}.`] };
		const extensionNotes = extension ? ["Has an extension, and may still hand in."] : [];
		return { ...result, points: 0, notes: [...notes, ...extensionNotes, ...ownerlessNotes] };
	});
}

/** Derives one student's total from their attempts, the rules and the teacher's decisions about them. Pure. */
import { netPoints, rankAttempts, type TimedAttempt } from "./attempt-ranking.ts";
import { type Attempt, versionNotes } from "./attempts.ts";
import type { Member } from "./authorship.ts";
import { compareDownloads } from "./downloads.ts";
import { assessLateness, type Extension, type Lateness, readPlatformReport, unknownDaysNotes } from "./lateness.ts";
import { compareText } from "./names.ts";
import {
	listMarkOverrides,
	type Override,
	type StudentBases,
	toAuthorsOverride,
	toDaysLateOverride,
	toTotalOverride,
} from "./overrides.ts";
import { describeClaims, isUnconfirmed, type PartnerClaim } from "./partners.ts";
import { accountKey, type Student } from "./records.ts";
import type { DecisionOf, MarkingRules } from "./rules.ts";
import { contentHashOf, isMoved, isWaiting, shortDigest } from "./uploads.ts";

/** One student's membership in the group of one attempt. */
export type Participation = Member & { readonly attempt: Attempt };

export interface StudentOutcome {
	readonly student: Student;
	readonly status: "marked" | "waiting" | "unreadable" | "unmatched" | "no submission";
	/** The first one counts. */
	readonly attempts: readonly Attempt[];
	/** The attempt that counts, and those that can take its place when the teacher has marked their answers. */
	readonly contenders: readonly Attempt[];
	/** After the late penalty. Null if nothing could be marked; a rule can give 0 for `no submission`. */
	readonly points: number | null;
	/** Whether the teacher set the total manually. No penalty is taken from such a total. */
	readonly isOverridden: boolean;
	/** Of the attempt that counts; null if that is not known to be late. */
	readonly lateness: Lateness | null;
	/** False if neither a platform nor the teacher says whether the attempt is late. */
	readonly isLatenessKnown: boolean;
	readonly extension: Extension;
	/** The days late that the teacher has entered. */
	readonly enteredDaysLate: number | null;
	readonly bases: StudentBases;
	readonly overrides: readonly Override[];
	/** Those in which the student is the author or the partner. */
	readonly claims: readonly PartnerClaim[];
	/** Warnings for the teacher. */
	readonly notes: readonly string[];
	/** Whether a note asks the teacher for something that can change `points`. Other notes, such as flags, never end. */
	readonly isProvisional: boolean;
}

interface StudentInput {
	readonly student: Student;
	readonly participations: readonly Participation[];
	readonly identityDoubts: readonly string[];
	readonly claims: readonly PartnerClaim[];
	readonly total: DecisionOf<"total"> | undefined;
	readonly extension: Extension;
	readonly daysLate: DecisionOf<"daysLate"> | undefined;
}

interface ClassContext {
	readonly rules: MarkingRules;
	readonly pointsMax: number;
	/** The status cells of Moodle's worksheet. */
	readonly statusByStudent: ReadonlyMap<string, string | undefined>;
	readonly authorsDecisions: readonly DecisionOf<"authors">[];
}

/** Being named in another student's upload never replaces a student's own work. */
function splitParticipations(participations: readonly Participation[]): {
	readonly own: readonly Participation[];
	readonly namedOnly: readonly Participation[];
} {
	const ownSubmissions = new Set(
		participations.flatMap(({ role, attempt }) =>
			role !== "partner" && attempt.problem === null ? attempt.submission : [],
		),
	);
	const isNamedOnly = ({ role, attempt }: Participation): boolean =>
		role === "partner" && ownSubmissions.size > 0 && !ownSubmissions.has(attempt.submission);
	return {
		own: participations.filter((participation) => !isNamedOnly(participation)),
		namedOnly: participations.filter(isNamedOnly),
	};
}

/** A partner's row in the worksheet says nothing about a file that another student uploaded. */
function findStatus({ student, role, attempt }: Participation, { statusByStudent }: ClassContext): string | undefined {
	const { uploader, isGroupFolder } = attempt;
	const isOwnRow = role === "author" || uploader === null || isGroupFolder;
	return statusByStudent.get(isOwnRow ? student.id : accountKey(uploader));
}

function timeAttempts(
	own: readonly Participation[],
	{ daysLate, extension }: StudentInput,
	context: ClassContext,
): readonly TimedAttempt[] {
	const options = {
		enteredDays: daysLate?.days ?? null,
		extension,
		rules: context.rules,
		pointsMax: context.pointsMax,
	};
	return own.map((participation) => {
		const { attempt } = participation;
		const report = readPlatformReport({
			isLateInCanvas: attempt.isLateInCanvas,
			status: findStatus(participation, context),
			isInNewestDownload: !own.some(
				({ attempt: other }) =>
					other.uploader?.id === attempt.uploader?.id && compareDownloads(other.download, attempt.download) > 0,
			),
		});
		return { attempt, report, lateness: assessLateness(report, options) };
	});
}

function daysLateBasis(attempts: readonly TimedAttempt[]): string {
	const files = attempts
		.filter(({ attempt }) => attempt.problem === null)
		.map(({ attempt, report }) => `${contentHashOf(attempt.id)} ${report.late?.text ?? ""}`);
	return shortDigest(files.sort(compareText).join("\n"));
}

function listAttemptOverrides(attempt: Attempt, { authorsDecisions }: ClassContext): readonly Override[] {
	const decision = authorsDecisions.findLast(
		(candidate) => candidate.attempt === attempt.id || isMoved(candidate.attempt, attempt.id),
	);
	return [...listMarkOverrides(attempt), ...toAuthorsOverride(attempt, decision)];
}

function attemptNotes([counted, ...others]: readonly Attempt[]): readonly string[] {
	const otherNotes = others
		.filter(({ problem }) => problem?.kind !== "skipped")
		.flatMap(({ files, notes }) =>
			notes.flatMap((note) => (counted?.notes.includes(note) ? [] : `${files[0]}: ${note}`)),
		);
	return [...(counted?.notes ?? []), ...otherNotes];
}

function toStatus(points: number | null, attempts: readonly Attempt[], isInDoubt: boolean): StudentOutcome["status"] {
	if (points !== null) return isInDoubt ? "unmatched" : "marked";
	if (attempts.length === 0) return "no submission";
	return attempts.some(isWaiting) ? "waiting" : "unreadable";
}

export function deriveStudentOutcome(input: StudentInput, context: ClassContext): StudentOutcome {
	const { student, identityDoubts, claims, total, extension, daysLate } = input;
	const { rules, pointsMax } = context;
	const { own, namedOnly } = splitParticipations(input.participations);
	const {
		ranked,
		contenders,
		notes: rankingNotes,
	} = rankAttempts(timeAttempts(own, input, context), rules.attemptRule);
	const attempts = ranked.map(({ attempt }) => attempt);
	const [counted] = ranked;
	const automaticPoints = counted === undefined ? null : netPoints(counted);
	const isOverridden = (total?.points ?? null) !== null;
	const points = total?.points ?? automaticPoints;
	const lateness = counted?.lateness ?? null;
	const enteredDaysLate = daysLate?.days ?? null;
	const digest = counted === undefined || automaticPoints === null ? "" : contentHashOf(counted.attempt.id);
	const bases = { total: { points: automaticPoints, pointsMax, digest }, daysLate: daysLateBasis(ranked) };
	const overrides = [
		...attempts.flatMap((attempt) => listAttemptOverrides(attempt, context)),
		...toDaysLateOverride(daysLate, bases.daysLate),
		...toTotalOverride(total, bases.total),
	];
	const isIdentifiable = points !== null || (counted?.attempt.result?.work ?? "") !== "";
	const reviews = overrides.flatMap(({ review }) => review ?? []);
	const daysNotes = isOverridden ? [] : unknownDaysNotes(lateness, rules);
	const excessNotes =
		pointsMax > 0 && (points ?? 0) > pointsMax ? [`Your total of ${points} is above the maximum of ${pointsMax}.`] : [];
	const undecidedNotes = isOverridden ? [] : attempts.flatMap(({ marks }) => marks.flatMap(versionNotes));
	const notes = [
		...(isIdentifiable ? identityDoubts : []),
		...describeClaims(claims.filter(isUnconfirmed)).keys(),
		...reviews,
		...attemptNotes(attempts),
		...namedOnly.map(({ attempt }) => `Also named in ${attempt.files[0]}, which does not count for this student.`),
		...rankingNotes,
		...(counted?.report.notes ?? []),
		...daysNotes,
		...excessNotes,
	];
	const hasPlatformReport = own.some(
		(participation) =>
			participation.attempt.uploader?.platform === "canvas" || findStatus(participation, context) !== undefined,
	);
	return {
		student,
		status: toStatus(points, attempts, identityDoubts.length > 0),
		attempts,
		contenders,
		points,
		isOverridden,
		lateness: lateness !== null && (isOverridden || points === null) ? { ...lateness, penalty: 0 } : lateness,
		isLatenessKnown: hasPlatformReport || lateness !== null || enteredDaysLate !== null || isOverridden,
		extension,
		enteredDaysLate,
		bases,
		overrides,
		claims,
		notes: [...new Set(notes)],
		isProvisional: [reviews, daysNotes, excessNotes, undecidedNotes].flat().length > 0,
	};
}

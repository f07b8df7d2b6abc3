/**
 * Works out how late an attempt is, and its penalty. Lateness comes from the platform or the teacher, never from the
 * student's file: from `LATE` in Canvas's file name, or from the status in Moodle's worksheet. Pure.
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { daySeconds, parseMoodleStatus } from "./moodle-status.ts";
import type { DecisionOf, MarkingRules } from "./rules.ts";

export type Extension = DecisionOf<"extension">["days"];

/** What the platform says about one attempt. */
export interface PlatformReport {
	/** `text` reads on from "Handed in". `days` is null if the platform does not say how late. */
	readonly late: { readonly text: string; readonly days: number | null } | null;
	/** Warnings for the teacher. */
	readonly notes: readonly string[];
}

export interface Lateness {
	/** Reads on from "Handed in": `late`, `6 days 2 hours late`. */
	readonly text: string;
	/** Null if unknown; it then counts as one day. */
	readonly days: number | null;
	readonly extension: Extension;
	/** The allowance that covers the lateness; null if none does. */
	readonly excuse: "extension" | "grace period" | null;
	/** Points that the rule deducts, which can be more than the attempt has. */
	readonly penalty: number;
}

interface ReportSources {
	readonly isLateInCanvas: boolean;
	/** The status cell of the uploader in Moodle's worksheet. */
	readonly status: string | undefined;
	/** The worksheet describes only the newest download. */
	readonly isInNewestDownload: boolean;
}

export function readPlatformReport({ isLateInCanvas, status, isInNewestDownload }: ReportSources): PlatformReport {
	if (isLateInCanvas) return { late: { text: "late", days: null }, notes: [] };
	const { state, late } = parseMoodleStatus(status ?? "");
	if (!isInNewestDownload) {
		const note = `Moodle says “${late?.text}” about a newer file. It does not say whether this one was late.`;
		return { late: null, notes: late === null ? [] : [note] };
	}
	if (state === "none")
		return { late: null, notes: ["Moodle's worksheet has no submission. Download it and the files again."] };
	const notes = state === "draft" ? ["This is a draft in Moodle: it was not submitted for grading."] : [];
	if (late === null) return { late, notes };
	const text = late.text.endsWith(" late") ? late.text : `late (${late.text})`;
	return { late: { text, days: late.seconds === null ? null : late.seconds / daySeconds }, notes };
}

interface LatenessOptions {
	/** The days late that the teacher has entered; they replace the platform's. */
	readonly enteredDays: number | null;
	readonly extension: Extension;
	readonly rules: MarkingRules;
	readonly pointsMax: number;
}

/** Rounded, because 2.2 - 1.2 is more than 1 in binary. */
const countStartedDays = (days: number): number => Math.max(0, Math.ceil(Number(days.toFixed(9))));

/**
 * The grace period follows the student's extension, and the penalty's days begin at its end. So a few minutes never
 * cost a day, on any day.
 * @source Autolab's "late slack", `days_late!` in app/models/submission.rb
 * @returns null if the attempt is on time
 */
export function assessLateness(
	report: PlatformReport,
	{ enteredDays, extension, rules: { latePenalty: rule, graceMinutes }, pointsMax }: LatenessOptions,
): Lateness | null {
	const late =
		enteredDays === null ? report.late : { text: `${pluraliseUngrouped(enteredDays, "day")} late`, days: enteredDays };
	if (late === null || enteredDays === 0) return null;
	const extensionDays = extension === "unlimited" ? Infinity : (extension ?? 0);
	const overdueDays = (late.days ?? 1) - extensionDays;
	const startedDays = countStartedDays(overdueDays - (graceMinutes * 60) / daySeconds);
	const allowance = countStartedDays(overdueDays) === 0 ? "extension" : "grace period";
	const lateness: Lateness = { ...late, extension, excuse: startedDays === 0 ? allowance : null, penalty: 0 };
	if (rule === null || startedDays === 0) return lateness;
	const points = rule.unit === "percent" ? (rule.amount * pointsMax) / 100 : rule.amount;
	return { ...lateness, penalty: Number((points * (rule.per === "day" ? startedDays : 1)).toFixed(6)) };
}

/** Warns if the penalty depends on days that nobody has given. */
export function unknownDaysNotes(lateness: Lateness | null, rules: MarkingRules): readonly string[] {
	const { latePenalty: rule, graceMinutes } = rules;
	if (lateness === null || lateness.days !== null || rule === null || lateness.extension === "unlimited") return [];
	if (rule.per !== "day" && lateness.excuse === null && graceMinutes === 0) return [];
	return ["Quorate cannot tell how late this is, and counts one day. Enter the days late."];
}

/** Sentences for the teacher and the student alike. */
export function describeLateness({ text, extension, excuse, penalty }: Lateness): string {
	if (excuse !== null) return `Handed in ${text}, within ${excuse === "extension" ? "an" : "the"} ${excuse}.`;
	const extensionText =
		typeof extension === "number" && extension > 0
			? `, with an extension of ${pluraliseUngrouped(extension, "day")}`
			: "";
	return `Handed in ${text}${extensionText}.${penalty > 0 ? ` Late penalty: ${pluraliseUngrouped(penalty, "point")}.` : ""}`;
}

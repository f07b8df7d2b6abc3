/**
 * Decides whether feedback may have the answers: once nobody can hand in on time any more, unless the teacher has
 * decided otherwise. Every feedback page and gradebook comment asks here.
 */

import type { CallReply } from "../../../contract/calls.ts";
import { formatDeadline, months } from "../../../teaching/assignment/deadline.ts";
import type { ClassResults } from "../../../teaching/marking/class-results.ts";
import { findMoodleExtension } from "../../../teaching/marking/moodle-status.ts";
import type { MarkingRecords } from "../../../teaching/marking/records.ts";
import { decisionsOf } from "../../../teaching/marking/rules.ts";

export type AnswerRelease = CallReply<"marking.release">;

export interface ReleaseSources {
	readonly deadline: string | undefined;
	readonly records: Pick<MarkingRecords, "decisions" | "roster">;
	readonly results: ClassResults;
}

const minuteMs = 60_000;
const dayMs = 86_400_000;

/**
 * The worksheet names no time zone, so the extension counts until its day ends in that of the deadline.
 * @returns Infinity if the date is not in English
 */
function moodleExtensionEndMs(date: string, zone: string): number {
	const month = months.findIndex((name) => new RegExp(String.raw`\b${name}\b`).test(date));
	const [, day, year] = /\b(\d\d?)\b\D+(\d{4})\b/.exec(date) ?? [];
	const isoDay = `${year}-${String(month + 1).padStart(2, "0")}-${day?.padStart(2, "0")}`;
	return Date.parse(`${isoDay}T23:59${zone}`) || Infinity;
}

/** The start of the last minute in which anybody is on time. The grace period follows an extension. */
function lastMinuteMs(deadline: string, { records, results }: ReleaseSources): number {
	const extensions = [
		...results.students.map(({ extension }) => extension),
		...results.unplacedExtensions.map(({ days }) => days),
	];
	const daysMax = Math.max(0, ...extensions.map((days) => (days === "unlimited" ? Infinity : (days ?? 0))));
	const moodleDates = (records.roster ?? []).flatMap(({ status = "" }) => findMoodleExtension(status) ?? []);
	const moodleEndsMs = moodleDates.map((date) => moodleExtensionEndMs(date, deadline.slice(16)));
	const dueMs = Math.max(Date.parse(deadline) + daysMax * dayMs, ...moodleEndsMs);
	return Math.ceil(dueMs / minuteMs + results.rules.graceMinutes) * minuteMs;
}

function formatInZoneOf(deadline: string, wallMs: number): string {
	const offsetMs = Date.parse(`${deadline.slice(0, 16)}Z`) - Date.parse(deadline);
	return formatDeadline(new Date(wallMs + offsetMs).toISOString().slice(0, 16) + deadline.slice(16));
}

export function assessRelease(sources: ReleaseSources, nowMs = Date.now()): AnswerRelease {
	const { deadline, records } = sources;
	const hidden = (reason: string): AnswerRelease => ({ isReleased: false, reason });
	const choice = decisionsOf(records.decisions, "answerRelease").at(-1)?.isReleased ?? null;
	if (choice === true) return { isReleased: true, reason: "You have released the answers." };
	if (choice === false) return hidden("You chose to hide the answers until you release them.");
	if (deadline === undefined)
		return hidden("The assignment has no deadline, so the answers stay hidden until you release them.");
	const lastMs = lastMinuteMs(deadline, sources);
	if (lastMs === Infinity)
		return hidden("An extension has no known end, so the answers stay hidden until you release them.");
	if (nowMs >= lastMs + minuteMs)
		return { isReleased: true, reason: "The deadline, the grace period and all extensions have passed." };
	const until = formatInZoneOf(deadline, lastMs);
	return hidden(`Students can still hand in until ${until}, so the answers stay hidden until then.`);
}

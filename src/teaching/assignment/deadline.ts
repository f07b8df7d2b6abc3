/**
 * The deadline that an assignment states: a time of day with its offset from UTC, `2027-01-15T23:59+01:00`. It ends
 * locks and releases the answers. Lateness comes from the platform, because a student's clock proves nothing. Pure.
 */
import { z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";

export const deadlineSchema = z.iso.datetime({ offset: true, precision: -1 }).regex(/[+-]\d\d:\d\d$/);

export const months = "January February March April May June July August September October November December".split(
	" ",
);
const typedPattern = /^(\d{4}-\d\d-\d\d)[ T](\d\d?:\d\d) ?(Z|UTC|(?:UTC)?([+-])(\d\d?)(?::?([0-5]\d))?)?$/;

/** @param localTime `2027-01-15T23:59` */
export function toDeadline(localTime: string, offsetMinutes: number): string {
	const size = Math.abs(offsetMinutes);
	const digits = [Math.floor(size / 60), size % 60].map((part) => String(part).padStart(2, "0"));
	return `${localTime}${offsetMinutes < 0 ? "-" : "+"}${digits.join(":")}`;
}

/**
 * @param localOffsetMinutes the offset of the computer's time zone on that day, for a text without a zone
 * @returns null for `none`
 * @throws QuorateError `usage`
 */
export function parseDeadline(typed: string, localOffsetMinutes: (localTime: string) => number): string | null {
	if (typed === "none" || typed === "") return null;
	const [, date, time = "", zone, sign, hours = "0", minutes = "0"] = typedPattern.exec(typed.trim()) ?? [];
	const localTime = `${date}T${time.padStart(5, "0")}`;
	const typedOffset = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
	const deadline = toDeadline(localTime, zone === undefined ? localOffsetMinutes(localTime) : typedOffset);
	if (deadlineSchema.safeParse(deadline).success) return deadline;
	throw new QuorateError("usage", `Expected a deadline such as "2027-01-15 23:59" or none; found "${typed}"`, {
		advice: "For another time zone than this computer's, add its offset from UTC, such as +01:00.",
	});
}

/** `15 January 2027, 23:59 (UTC+01:00)` */
export function formatDeadline(deadline: string): string {
	const [year, month, day] = deadline.slice(0, 10).split("-").map(Number);
	return `${day} ${months[Number(month) - 1]} ${year}, ${deadline.slice(11, 16)} (UTC${deadline.slice(16)})`;
}

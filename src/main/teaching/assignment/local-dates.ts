/** Deadlines and opening dates in this computer's time zone. */
import { toDeadline } from "../../../teaching/assignment/deadline.ts";

/** @param localTime `2027-01-15T23:59` */
export const localOffsetMinutes = (localTime: string): number => -new Date(localTime).getTimezoneOffset();

/** Keeps the time of day. A date in this computer's zone follows its changes to and from summer time. */
export function shiftDate(date: string, days: number): string {
	const localTime = date.slice(0, 16);
	const day = new Date(`${localTime}Z`);
	day.setUTCDate(day.getUTCDate() + days);
	const shifted = day.toISOString().slice(0, 16);
	const isLocal = toDeadline(localTime, localOffsetMinutes(localTime)) === date;
	return isLocal ? toDeadline(shifted, localOffsetMinutes(shifted)) : `${shifted}${date.slice(16)}`;
}

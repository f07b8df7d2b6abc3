import { expect, test } from "vitest";
import { formatDeadline, parseDeadline } from "./deadline.ts";

const berlinOffsetMinutes = (localTime: string): number => (localTime.includes("-07-") ? 120 : 60);

test.each([
	["2027-01-15 23:59", "15 January 2027, 23:59 (UTC+01:00)"],
	["2027-07-01 9:00", "1 July 2027, 09:00 (UTC+02:00)"],
	["2028-02-29T12:00Z", "29 February 2028, 12:00 (UTC+00:00)"],
	["2027-12-31 23:59 UTC-12", "31 December 2027, 23:59 (UTC-12:00)"],
	["2027-01-15 23:59 -03:30", "15 January 2027, 23:59 (UTC-03:30)"],
	["2027-01-15 23:59 +0545", "15 January 2027, 23:59 (UTC+05:45)"],
])("the deadline %s is shown as %s", (typed, shown) => {
	expect(formatDeadline(parseDeadline(typed, berlinOffsetMinutes) ?? "")).toBe(shown);
});

test.each(["2027-01-15", "01/02/2027 12:00", "2027-02-29 12:00", "2027-01-15 24:00", "2027-01-15 12:00 CST"])(
	"the unclear or impossible deadline %s is refused",
	(typed) => {
		expect(() => parseDeadline(typed, berlinOffsetMinutes)).toThrow("Expected a deadline");
	},
);

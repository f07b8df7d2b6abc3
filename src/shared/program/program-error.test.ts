import { expect, test } from "vitest";
import { formatProgramError, type ProgramError, parseProgramError } from "./program-error.ts";

const error: ProgramError = {
	path: "lib/my lock.ts",
	line: 12,
	message: "Error: see a.js:3: b",
	context: "while starting",
	callers: [{ path: "a.js", line: 4 }],
};

test.each([error, { ...error, line: null, callers: [] }])(
	"an error survives formatting and parsing: %j",
	(original) => {
		expect(parseProgramError(formatProgramError(original))).toEqual(original);
	},
);

test("line breaks in a message cannot pose as the context or as callers", () => {
	const parsed = parseProgramError(formatProgramError({ ...error, message: "a\r\n  b\u2028called from x.js:1" }));
	expect(parsed).toEqual({ ...error, message: "a b called from x.js:1" });
});

test.each(["", "Error: ping: peer z is no other node", "Error: cannot read a.js: full"])(
	"%j is not the error of a program",
	(text) => {
		expect(parseProgramError(text)).toBeNull();
	},
);

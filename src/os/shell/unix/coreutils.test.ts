/**
 * Compares the model with a real sh; scripts/record-coreutils.ts makes the recording. These differences are deliberate:
 *
 * - A refused line prints only its own message and changes nothing, whereas sh goes on. Only the failure is compared.
 * - The target of `>` is written last. If a line reads its target, sh is given a temporary file in between.
 * - `ls -l` has its own columns, and is not generated.
 * - Unsupported syntax and options are refused, and not generated. This includes moving a directory, copying several
 *   files, and reading the keyboard.
 * - Where dash differs from bash, the shell follows bash: `?` matches a character, not a byte, `.*` does not match `..`,
 *   and `cd missing/..` fails. These are not generated.
 */
import { expect, test } from "vitest";
import { findDifference, readRecording } from "../../../../test/support/shell/recording.ts";

const sessions = readRecording();

test.each(sessions)("the model gives the answers and files of sh and coreutils in session $seed", (session) => {
	expect(findDifference(session)).toBeNull();
});

test.each("echo cat cp mv rm touch mkdir rmdir cd ls wc grep words head tail sort".split(" "))(
	"the recording has lines with %s that work, and lines that fail",
	(word) => {
		const steps = sessions.flatMap(({ steps }) => steps).filter(([line]) => line.startsWith(`${word} `));
		expect(new Set(steps.map(([, output]) => output === null))).toEqual(new Set([true, false]));
	},
);

/**
 * Compares the model with a real bash and GNU's tools; scripts/record-coreutils.ts makes the recording. These differences
 * are deliberate, and the recording has none of them:
 *
 * - What the shell does not support ends the whole line, and messages have other words.
 * - The target of `>` is written when its command ends. A command that fails with a message on the terminal and has no
 *   output does not empty it.
 * - `<` from a directory fails before its command runs.
 * - `ls -l` and `time` have their own columns. Files have no modes, so `ls -F` prints no `*`.
 * - `find` goes by name, and `grep` treats every file as text. `grep -w` finds some matches that GNU's overlooks.
 * - `wc -w` counts a word of invalid bytes or control characters, as coreutils 9.11 does. Debian's 9.1 does not.
 * - `cp -r` copies nothing of a directory into itself, and `pwd` knows when the working directory has been moved.
 */
import { expect, test } from "vitest";
import { ownCases } from "../../../../test/support/shell/own-cases.ts";
import { findDifference, readRecording } from "../../../../test/support/shell/recording.ts";
import { parseShell } from "../../../shared/shell/parse.ts";
import { commandsOf, literalOf } from "../../../shared/shell/tree.ts";
import { textOfBytes } from "../../common/byte-text.ts";
import { tallyText } from "../../jobs/filters.ts";
import { unixCommands } from "./commands/table.ts";

const sessions = readRecording();

test.each(sessions)("the model gives the answers and files of bash and GNU's tools in session $seed", (session) => {
	expect(findDifference(session)).toBeNull();
});

test.each([
	[[0xff], 1],
	[[0x61, 0x20, 0xff, 0x20, 0x62], 3],
	[[0x61, 0xff, 0x62], 1],
	[[0x61, 0x20, 0x01, 0x20, 0x62], 3],
])("the bytes %j are %i words, as for wc of coreutils 9.11", (bytes, count) => {
	const text = textOfBytes(Uint8Array.from(bytes));
	expect(tallyText({ name: "wc", pattern: "", flags: "" }, text).words).toBe(count);
});

/** The words of each command in the recorded lines without a message. */
const recordedCalls = sessions
	.flatMap(({ steps }) => steps)
	.flatMap(([line, , , hasMessage]) => {
		const parsed = parseShell(line);
		return hasMessage || parsed.kind !== "script" ? [] : commandsOf(parsed.statements);
	})
	.map(({ words }) => words.map((word) => literalOf(word) ?? ""));

/** They print the columns of `ls -l`, which commands/table.test.ts checks. */
const unrecordedOptions = ["ls -l", "ls -h"];

test.each(unixCommands)("$word has recorded cases with each option, or expected answers", ({ word, options = {} }) => {
	if (Object.hasOwn(ownCases, word)) {
		expect(ownCases[word]?.filter(([line]) => line.split(" ").includes(word))).not.toEqual([]);
		return;
	}
	const calls = recordedCalls.filter(([first]) => first === word);
	expect(calls.length, "add it to test/support/shell/random-commands.ts, and record again").toBeGreaterThan(2);
	const used = calls.flat().filter((text) => text.startsWith("-"));
	const letters = options === "raw" ? [] : Object.keys(options);
	const unused = letters.filter((letter) => !used.some((text) => text.includes(letter)));
	expect(unused.filter((letter) => !unrecordedOptions.includes(`${word} -${letter}`))).toEqual([]);
});

/**
 * Invalid shell commands from two users of a cluster with files and jobs. Each gets a clear error, and existing data is
 * unchanged.
 */
import { describe, expect, test } from "vitest";
import type { Scenario } from "../../support/services/files-run.ts";
import { type LaptopOptions, typeAtLaptops } from "../../support/services/two-laptops.ts";

const second = 1_000_000;
const runLines = (lines: Scenario, options: LaptopOptions = {}): readonly string[] =>
	typeAtLaptops(lines, options).answers;

/** Schedules the lines far enough apart for each to be answered. */
const spacedOut = (lines: readonly string[]): Scenario =>
	lines.map((line, index) => [2 * second + index * 300_000, line] as const);

describe("a user gets a clear error and loses no data when the user", () => {
	test("asks for an unknown file", () => {
		expect(runLines(spacedOut(["open holiday.jpg", "rm holiday.jpg", "whereis holiday.jpg"]))).toEqual(
			Array(3).fill("file not found: holiday.jpg"),
		);
	});

	test("uses a name with wrong slashes, or one that is 10 MB long", () => {
		const slash = "a name must not start or end with a slash, or contain two in a row";
		expect(
			runLines(
				spacedOut([
					"save /a",
					"save a/",
					"save a//b",
					"save ../a",
					"save a/b/c 1KB",
					"open a/b/c",
					`save ${"n".repeat(300)}`,
				]),
			),
		).toEqual([
			slash,
			slash,
			slash,
			"a name must not contain . or .. as a folder",
			expect.stringMatching(/^a\/b\/c is saved/),
			expect.stringMatching(/^a\/b\/c: 1.0 KB, exactly as it was saved/),
			"the name has 300 characters; the maximum is 255",
		]);
		expect(runLines(spacedOut([`save ${"n".repeat(100_000)}`]))).toEqual([
			"the line is too long: the maximum is 4,096 characters",
		]);
	});

	test("saves a file of 10 MB, which is too large", () => {
		expect(runLines(spacedOut(["save film.mp4 10MB", "save film.mp4 100MB"]))).toEqual([
			"the file has 10.0 MB; the maximum for one file is 400.0 KB; nothing was changed",
			"film.mp4 is too large: the maximum for one file is 16.0 MB",
		]);
	});

	test("saves more than fits on the drives", () => {
		const [saveResult, openResult, smallSaveResult] = runLines(
			spacedOut(["save film.mp4 60KB", "open film.mp4", "save note.txt 1KB"]),
			{
				capacityBytes: 40_000,
			},
		);
		expect(saveResult).toMatch(/^the drives have no space for block \d+ of film.mp4; nothing was changed$/);
		expect(openResult).toBe("file not found: film.mp4");
		expect(smallSaveResult).toMatch(/^note.txt is saved/);
	});

	test("saves more than a quota allows", () => {
		const lines = spacedOut([
			"save school/a 8KB",
			"save school/b 8KB",
			"open school/b",
			"rm school/a",
			"save school/b 8KB",
		]);
		const answers = runLines(lines, { story: [[1.8 * second, 'ask k1 "quota school 10KB"']] });
		expect(answers).toEqual([
			expect.stringMatching(/^school\/a is saved/),
			"quota exceeded: the folder school can use 10.0 KB and already uses 8.0 KB; nothing was changed",
			"file not found: school/b",
			"school/a is deleted",
			expect.stringMatching(/^school\/b is saved/),
		]);
	});

	test("starts a job that never ends", () => {
		const answers = runLines(
			[
				[2 * second, "run forever"],
				...spacedOut(["ben: ps", "ben: run primes 1000"]).map(([atUs, line]) => [atUs + second, line] as const),
			],
			{
				untilUs: 80 * second,
			},
		);
		expect(answers).toEqual([
			"job 1: stopped after 1000 steps, which is the maximum",
			expect.stringMatching(/^ {2}1 {2}forever 0 {2}running, \d %$/),
			"there are 168 primes up to 1000",
		]);
	});

	test("writes a file that another user is writing", () => {
		const answers = runLines([
			[2 * second, "ben: save warm.txt 1KB"],
			[3 * second, "save report.txt 200KB"],
			[3_030_000, "ben: save report.txt 1KB"],
			[6 * second, "ben: open report.txt"],
			[7 * second, "ben: save report.txt 1KB"],
		]);
		expect(answers[2]).toBe("report.txt is being written by anna; nothing was changed");
		const checksum = /^report.txt is saved \(200.0 KB, 3 of 3 copies, checksum (\w+)\)$/.exec(answers[1] ?? "")?.[1];
		expect(answers[3]).toBe(`report.txt: 200.0 KB, exactly as it was saved (checksum ${checksum})`);
		expect(answers[4]).toMatch(/^report.txt is saved \(1.0 KB/);
	});

	test("deletes a file that another user is reading", () => {
		const answers = runLines([
			[2 * second, "save report.txt 300KB"],
			[5 * second, "ben: save warm.txt 1KB"],
			[6 * second, "ben: open report.txt"],
			[6_012_000, "rm report.txt"],
			[7 * second, "ben: open report.txt"],
		]);
		expect(answers[2]).toMatch(/^report.txt: 300.0 KB, exactly as it was saved/);
		expect(answers.slice(3)).toEqual(["report.txt is deleted", "file not found: report.txt"]);
	});

	test("types invalid commands", () => {
		const invalidLines: readonly (readonly [string, string])[] = [
			["flurb the gnarl", 'unknown command "flurb"; there is save, open, ls, rm, whereis, put, get, run and 6 more'],
			["opne precious.txt", 'unknown command "opne"; did you mean open?'],
			["", "type help to list the commands"],
			['save "a', "a closing quotation mark is missing"],
			["save", "no file given; usage: save FILE"],
			["save a 1KB 2KB 3KB", "too many arguments for save; put a name with spaces in quotes"],
			["save a lots", "a size must be a number with B, KB or MB, such as 40KB"],
			["save a --copies 12", "--copies must be a whole number from 1 to 9, such as --copies 3"],
			["save a --layout raid", "--layout must be copies-1 to copies-9, or rs-6-3"],
			["save jobs/1/5-m1", "the folder jobs/ is reserved for the system; use another one"],
			["rm jobs/1/5-m1", "the folder jobs/ is reserved for the system; use another one"],
			[
				"run",
				"no program given; programs: primes N: how many primes there are up to N; collatz N: the longest chain of the 3n+1 rule that starts below N; forever: never ends",
			],
			["run primes -1", "-1 is no whole number"],
			["kill everything", "no job number given; usage: kill JOB; ps lists the jobs"],
			["move 1", "usage: move JOB NODE"],
			["help save me", "too many arguments for help; put a name with spaces in quotes"],
			[
				"\u0000\u0007",
				'unknown command "\u0000\u0007"; there is save, open, ls, rm, whereis, put, get, run and 6 more',
			],
		];
		expect(runLines(spacedOut(invalidLines.map(([line]) => line)))).toEqual(invalidLines.map(([, answer]) => answer));
	});
});

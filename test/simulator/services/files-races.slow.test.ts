/**
 * Races in the file system: crashes during a save, a writer that returns too late, a delete during a write, and a slow
 * node that is considered dead. Each is tried at many timings. Invariants are checked on every fact, and at the end
 * names, blocks, copies and used space must agree.
 */
import { expect, test } from "vitest";
import { keys } from "../../../src/os/files/records.ts";
import { findInconsistencies } from "../../support/services/files-consistency.ts";
import type { Scenario } from "../../support/services/files-run.ts";
import { entriesWithPrefix } from "../../support/services/probe.ts";
import { type LaptopOptions, type LaptopRun, typeAtLaptops } from "../../support/services/two-laptops.ts";

const second = 1_000_000;
/** Block replicas of the canary file that every run saves: two blocks with three copies each. */
const canaryCopies = 6;

function runLines(lines: Scenario, options: LaptopOptions): LaptopRun {
	const run = typeAtLaptops(lines, options);
	expect(findInconsistencies(run.entries)).toEqual([]);
	return run;
}

/** Number of copies listed in the metadata. */
function listedCopies({ entries }: LaptopRun): number {
	const blocks = entriesWithPrefix<{ readonly shards: readonly { readonly at: readonly unknown[] }[] }>(
		entries,
		keys.blocks,
	);
	return blocks.reduce((sum, [, { shards }]) => sum + shards.reduce((count, { at }) => count + at.length, 0), 0);
}

test("if a database server and a node of the pipeline crash at any time during a save, the file is saved or the user gets an error", () => {
	for (let i = 0; i < 9; i++) {
		const atUs = 3_000_000 + i * 21_000;
		const metadataNode = `k${1 + (i % 3)}`;
		const machine = `m${1 + (i % 4)}`;
		const run = runLines(
			[
				[3 * second, "save report.txt 100KB"],
				[9 * second, "ben: open report.txt"],
			],
			{
				machines: 4,
				untilUs: 11 * second,
				story: [
					[atUs, `crash ${metadataNode}`],
					[atUs + 5_000, `crash ${machine}`],
					[atUs + 2 * second, `restart ${metadataNode} ${machine}`],
				],
			},
		);
		const [saved = "", opened = ""] = run.answers;
		if (saved.includes("is saved"))
			expect(opened).toBe(
				saved.replace(
					/ is saved \((.*), \d of 3 copies, checksum (.*)\)/,
					": $1, exactly as it was saved (checksum $2)",
				),
			);
		else expect(saved).toMatch(/nothing was changed|did not answer in time/);
		expect([i, run.copies]).toEqual([i, listedCopies(run)]);
	}
});

test("a writer that returns after its reservation has expired changes nothing", () => {
	for (let i = 0; i < 5; i++) {
		const run = runLines(
			[
				[3 * second, "save report.txt 200KB"],
				[6 * second, "ben: save report.txt 1KB"],
				[10 * second, "ben: open report.txt"],
			],
			{
				untilUs: 12 * second,
				story: [
					[3_020_000 + i * 15_000, "pause anna"],
					[7 * second, "resume anna"],
				],
			},
		);
		const [lateSave, saved = "", opened] = run.answers;
		expect(lateSave).toMatch(
			/^the reservation of report.txt expired|^report.txt is saved \(200.0 KB|^only \d nodes? stored block \d+ in time|did not answer in time/,
		);
		expect(saved).toMatch(/^report.txt is saved \(1.0 KB, 3 of 3 copies/);
		expect(opened).toBe(
			saved.replace(/ is saved \((.*), 3 of 3 copies, checksum (.*)\)/, ": $1, exactly as it was saved (checksum $2)"),
		);
		expect(run.copies).toBe(canaryCopies + 3);
	}
});

test("a name that is deleted at any time while it is written has the new file or none, and the used space is correct", () => {
	const outcomes = new Set<string>();
	for (let i = 0; i < 10; i++) {
		const run = runLines(
			[
				[2 * second, "save report.txt 10KB"],
				[2.5 * second, "ben: save warm.txt 1KB"],
				[3 * second, "save report.txt 20KB"],
				[2_990_000 + i * 15_000, "ben: rm report.txt"],
				[6 * second, "ben: open report.txt"],
			].sort(([a], [b]) => (a as number) - (b as number)) as unknown as Scenario,
			{},
		);
		const opened = run.answers.at(-1) ?? "";
		expect(
			run.answers.filter((answer) => answer === "report.txt is deleted" || answer === "file not found: report.txt"),
		).not.toEqual([]);
		expect(opened).toMatch(/^report.txt: 20.0 KB|^file not found: report.txt$/);
		outcomes.add(opened.slice(0, 12));
	}
	expect(outcomes.size).toBe(2);
});

test("a slow node that is replaced during a save leaves no unknown copy", () => {
	for (let i = 0; i < 6; i++) {
		const machine = `m${1 + (i % 4)}`;
		const run = runLines(
			[
				[3 * second, "save report.txt 60KB"],
				[8 * second, "ben: open report.txt"],
			],
			{
				machines: 4,
				untilUs: 10 * second,
				story: [
					[3_010_000 + i * 7_000, `pause ${machine}`],
					[3_600_000 + i * 90_000, `resume ${machine}`],
				],
			},
		);
		expect(run.answers[0]).toMatch(/^report.txt is saved/);
		expect(run.answers[1]).toMatch(/exactly as it was saved/);
		expect(run.copies).toBe(listedCopies(run));
		expect(run.copies).toBe(canaryCopies + 45);
	}
});

test("if another steward takes over at any time during repairs, each block gets exactly its three copies", () => {
	for (let i = 0; i < 5; i++) {
		const run = runLines([[3 * second, "save report.txt 40KB"]], {
			machines: 5,
			untilUs: 11 * second,
			story: [
				[4 * second, "crash m1 m2"],
				[4_900_000 + i * 60_000, "pause k1"],
				[4_930_000 + i * 60_000, "pause k2"],
				[6 * second, "resume k1 k2"],
				[7 * second, "restart m1 m2"],
			],
		});
		expect(run.copies).toBe(listedCopies(run));
		expect(run.copies).toBe(canaryCopies + 30);
	}
});

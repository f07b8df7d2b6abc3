/** Within the tolerance, `mapreduce` equals `mapper | sort | reducer` under CPython, apart from the order of keys. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { jobTakenOver } from "../../../src/os/jobs/fact-names.ts";
import { mapOutputsLost } from "../../../src/os/shell/fact-names.ts";
import { firstSeeds } from "../../support/depth.ts";
import {
	blockBytes,
	digestOfLines,
	mapReduceCase,
	recordedCaseCount,
	recordingPath,
} from "../../support/services/map-reduce-cases.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { downloadBytes, withFiles } from "../../support/services/own-programs.ts";
import { runUnderFaults } from "../../support/services/program-faults.ts";

const recorded: readonly (readonly string[])[] = JSON.parse(readFileSync(recordingPath, "utf8")).results;
/** Without faults, the tasks have cores for about this long. */
const busyTicks = 25;
const counts = { takeovers: 0, losses: 0 };

test.each(firstSeeds(8, recordedCaseCount))(
	"mapreduce gives CPython's result under random faults (seed %i)",
	(seed) => {
		const index = (seed - 1) % recordedCaseCount;
		const { programs, texts, options } = mapReduceCase(index + 1);
		const computer = withFiles({ ...programs, ...texts }, new OneComputer({ seed }));
		const line = `mapreduce ${options}mapper.py reducer.py *.txt > out 2> errors`;
		const commands = runUnderFaults(computer, new Choices(seed), line, busyTicks);
		const context = `after ${commands.join("; ")}`;
		expect(commands).not.toEqual([]);
		expect(computer.answers.at(-1), context).toMatchObject({ line, state: "done", answer: "" });
		const digests = ["out", "errors"].map((name) => digestOfLines(downloadBytes(computer, name)!));
		expect(digests, context).toEqual(recorded[index]);
		expect(computer.problems, context).toEqual([]);
		counts.takeovers += computer.facts.count(jobTakenOver);
		counts.losses += computer.facts.count(mapOutputsLost);
	},
);

test("those faults have hit running tasks and finished outputs", () => {
	expect(counts.takeovers).toBeGreaterThan(0);
	expect(counts.losses).toBeGreaterThan(0);
});

test("the texts have each kind of edge", () => {
	const texts = firstSeeds(40, 40).flatMap((seed) => Object.values(mapReduceCase(seed).texts));
	const blocks = texts.flatMap((text) =>
		Array.from({ length: Math.floor(text.length / blockBytes) }, (_, index) =>
			text.toString("latin1", index * blockBytes, (index + 1) * blockBytes + 1),
		),
	);
	for (const edge of [/\r\n$/, /\n.$/s, /[^\r]\n$/, /[\x80-\xbf]$/, /^[^\n]*$/, /^\xef\xbb\xbf/])
		expect(
			blocks.some((block) => edge.test(block)),
			String(edge),
		).toBe(true);
	expect(texts.some(({ length }) => length === 0)).toBe(true);
});

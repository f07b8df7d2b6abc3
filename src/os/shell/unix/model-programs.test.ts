import * as fc from "fast-check";
import { expect, test } from "vitest";
import { required } from "../../../shared/errors.ts";
import { answerOf, programs } from "../../jobs/programs.ts";
import { expectedAnswer } from "./model-programs.ts";

test.each([
	[1, 0],
	[3, 2],
	[48, 15],
	[49, 15],
	[100, 25],
	[1_000_000, 78_498],
	[10_000_000, 664_579],
	[100_000_000, 5_761_455],
	[200_000_000, 11_078_937],
])("up to %i there are %i primes", (argument, count) => {
	expect(expectedAnswer({ program: "primes", argument, tasks: 1 })).toBe(`there are ${count} primes up to ${argument}`);
});

test.each([
	[2, 1, 1],
	[10, 9, 20],
	[27, 25, 24],
	[28, 27, 112],
	[1_000, 871, 179],
	[100_000, 77_031, 351],
	[1_000_000, 837_799, 525],
])("below %i the longest Collatz chain starts at %i and has %i numbers", (argument, start, length) => {
	expect(expectedAnswer({ program: "collatz", argument, tasks: 1 })).toBe(
		`the longest chain below ${argument} starts at ${start} and has ${length} numbers`,
	);
});

test.each([
	["primes", 500_000],
	["collatz", 7_000],
] as const)("the model and the steps of %s agree on random arguments", async (program, max) => {
	const steps = required(programs.get(program), "the program");
	const anyArgument = fc.oneof(fc.integer({ min: 2, max: 200 }), fc.integer({ min: 2, max }));
	const property = fc.property(anyArgument, (argument) => {
		expect(expectedAnswer({ program, argument, tasks: 1 })).toBe(answerOf(steps, argument));
	});
	await fc.assert(property, { numRuns: 100, examples: [[1_999], [2_000], [2_001], [49_999], [50_000]] });
});

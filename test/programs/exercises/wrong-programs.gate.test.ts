/**
 * The judges of the exercises explain wrong programs. Each program's known failure is replayed. The search for it is
 * repeated for one program of each exercise, and for all in the deep tier.
 */

import { describe, expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { sample } from "../../support/depth.ts";
import { type ExerciseName, exerciseLab, exerciseNames, programs, sourceOf, starterOf } from "./exercise-cases.ts";
import { readKnownFailures, replayFailure, toKnownFailure } from "./known-failures.ts";

/** Each of these needs a fault that the search adds, or a later seed. */
const searchedPrograms: { readonly [name in ExerciseName]: string } = {
	"at-most-once": "does not sync",
	"lamport-clocks": "saves its clock only at each start, after it has asked its peers",
	"load-balancer": "takes backends back only when the faults have ended",
	broadcast: "repeats its first and its 40 latest messages, and all of them after a failed ping",
	"leader-election": "does not sync",
	raft: "commits entries of earlier terms by counting copies (figure 8)",
	register: "takes the version from its own copy",
};

const recordAdvice = "After an intended change, run: node scripts/test-exercises.ts --record";

describe.each(exerciseNames)("%s", (name) => {
	const wrongPrograms = { ...programs[name].mistakes, ...programs[name].exploits };
	const titles = Object.keys(wrongPrograms);
	const knownFailures = readKnownFailures(name);
	const labOf = (title: string) => exerciseLab(name, sourceOf(name, wrongPrograms[title]!.program));

	test("the starter code runs, and fails a check without any added fault", () => {
		const { summary, explanation } = testInline(engineContext, exerciseLab(name, starterOf(name)));
		expect(summary).toMatch(
			name === "raft"
				? /^Seed 1 fails\.$/
				: /^Seed 1 fails (without any added fault|with \d+ faults? from the scenario)\. [A-Z].+ \(check “.+”\)\.$/,
		);
		expect(explanation).toMatch(/\d ?m?s/);
	});

	test("every wrong program has a known failure", () => {
		expect(Object.keys(knownFailures).sort(), recordAdvice).toEqual(titles.toSorted());
	});

	test.each(titles)("the judge explains the known failure of a solution that %s", (title) => {
		const known = knownFailures[title]!;
		const verdicts = replayFailure(labOf(title), known).map(({ status, explanation }) => ({ status, explanation }));
		expect(known.status).toMatch(/^(failed|overLimit)$/);
		expect(verdicts, `seed ${known.seed}. ${recordAdvice}`).toContainEqual({
			status: known.status,
			explanation: expect.stringMatching(wrongPrograms[title]!.explanation),
		});
	});

	test.each(sample(titles, [searchedPrograms[name]]))(
		"the default test finds and shrinks the failure of a solution that %s",
		(title) => {
			const verdict = testInline(engineContext, labOf(title));
			expect(verdict.explanation).toMatch(wrongPrograms[title]!.explanation);
			expect(toKnownFailure(verdict), recordAdvice).toEqual(knownFailures[title]);
		},
	);
});

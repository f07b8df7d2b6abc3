/** Within the tolerance, a fault only delays a program: every line is printed once, and every file changed once. */
import { expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { jobTakenOver } from "../../../src/os/jobs/fact-names.ts";
import { firstSeeds } from "../../support/depth.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { busyMachines, runUnderFaults, tickSeconds } from "../../support/services/program-faults.ts";
import { programNames, RecordedProgram } from "../../support/services/python-programs.ts";

/** Every second run has a pool. A large prime step gives a sample varied programs. */
const poolNames = programNames.filter((name) => /^(pool|executor)-/.test(name));
const otherNames = programNames.filter((name) => !poolNames.includes(name));

function programOf(seed: number): string {
	const names = seed % 2 === 0 ? poolNames : otherNames;
	return names[(Math.floor(seed / 2) * 101) % names.length]!;
}

function prepare(seed: number) {
	const computer = new OneComputer({ seed });
	return { computer, program: new RecordedProgram(computer, programOf(seed), { prefersTerminal: seed % 3 === 0 }) };
}

/** For how long the program has a core without faults, so that the first fault can come at any point of its run. */
function countBusyTicks(seed: number): number {
	const { computer, program } = prepare(seed);
	computer.send(program.line);
	let count = 0;
	do {
		computer.wait(tickSeconds);
		if (busyMachines(computer).length > 0) count++;
	} while (computer.isBusy);
	return count;
}

function runSeed(seed: number) {
	const { computer, program } = prepare(seed);
	const commands = runUnderFaults(computer, new Choices(seed), program.line, countBusyTicks(seed));
	return { computer, program, commands };
}

test.each(firstSeeds(8, 200).map((seed) => [programOf(seed), seed] as const))(
	"%s gives CPython's results under random faults (seed %i)",
	(_, seed) => {
		const { computer, program, commands } = runSeed(seed);
		const context = `after ${commands.join("; ")}`;
		expect(commands).not.toEqual([]);
		expect(computer.isBusy, context).toBe(false);
		expect(program.resultOf(computer.answers.at(-1)!), context).toEqual(program.expected);
		expect(computer.problems, context).toEqual([]);
	},
);

test("those faults make other machines repeat processes", () => {
	const takeovers = firstSeeds(4, 4).map((seed) => runSeed(seed).computer.facts.count(jobTakenOver));
	expect(takeovers.filter((count) => count > 0).length).toBeGreaterThan(1);
});

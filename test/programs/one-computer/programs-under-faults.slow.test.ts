/** Within the tolerance, a fault only delays a program: every line is printed once, and every file changed once. */
import { expect, test } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { coreUsed, jobTakenOver } from "../../../src/os/jobs/fact-names.ts";
import { firstSeeds } from "../../support/depth.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { programNames, RecordedProgram } from "../../support/services/python-programs.ts";

const racks = ["a", "b", "c"];
const machinesOf = (rack: string): readonly string[] => [1, 2, 3, 4].map((number) => `${rack}${number}`);
const machines = racks.flatMap(machinesOf);
const nameServers = racks.map((rack) => `names-${rack}`);
const everyone = ["laptop", ...nameServers, ...machines];

const tickSeconds = 0.05;
const ticksMax = 12_000;
const faultsMax = 3;
/** Every second run has a pool. A large prime step gives a sample varied programs. */
const poolNames = programNames.filter((name) => /^(pool|executor)-/.test(name));
const otherNames = programNames.filter((name) => !poolNames.includes(name));

function programOf(seed: number): string {
	const names = seed % 2 === 0 ? poolNames : otherNames;
	return names[(Math.floor(seed / 2) * 101) % names.length]!;
}

/** A machine is named once for each of its cores that has a process. */
function busyMachines({ facts }: OneComputer): readonly string[] {
	const cores = new Map(facts.of(coreUsed).map((fact) => [`${fact.node} ${fact.value.key}`, fact]));
	return [...cores.values()].flatMap(({ node, value }) => ("gone" in value ? [] : [node]));
}

/** It hits a machine that runs a process, with another machine, with a name server, or with its whole rack. */
function drawFault(choices: Choices, busy: readonly string[]): readonly [fault: string, repair: string] {
	const target = choices.pick(busy);
	const rack = target.charAt(0);
	const victims = choices.pick([
		[...new Set([target, choices.pick(busy)])],
		[target, choices.pick(nameServers)],
		[`names-${rack}`, ...machinesOf(rack)],
	]);
	const list = victims.join(" ");
	const others = everyone.filter((name) => !victims.includes(name)).join(" ");
	return choices.pick([
		[`crash ${list}`, `restart ${list}`],
		[`crash ${list}`, `restart ${list}`],
		[`pause ${list}`, `resume ${list}`],
		[`partition {${list}} {${others}}`, "heal partition"],
	] as const);
}

/** One fault at a time, until the line is answered. The last is not repaired. @returns the commands */
function runUnderFaults(computer: OneComputer, choices: Choices, line: string, busyTicks: number): readonly string[] {
	const commands: string[] = [];
	const give = (command: string): void => {
		computer.command(command);
		commands.push(command);
	};
	let repair: { readonly command: string; readonly tick: number } | null = null;
	let faultCount = 0;
	let ticksUntilFault = choices.below(busyTicks);
	computer.send(line);
	for (let tick = 0; tick === 0 || (tick < ticksMax && computer.isBusy); tick++) {
		computer.wait(tickSeconds);
		if (faultCount === faultsMax) continue;
		if (repair !== null && tick >= repair.tick) {
			give(repair.command);
			repair = null;
		}
		const busy: readonly string[] = repair === null ? busyMachines(computer) : [];
		if (busy.length === 0 || ticksUntilFault-- > 0) continue;
		const [fault, command] = drawFault(choices, busy);
		give(fault);
		faultCount++;
		repair = { command, tick: tick + 1 + choices.below(choices.pick([1, 5, 20]) / tickSeconds) };
		ticksUntilFault = choices.below(busyTicks);
	}
	return commands;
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

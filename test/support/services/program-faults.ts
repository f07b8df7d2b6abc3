/** Random faults, within the tolerance, on the machines of the lab `one-computer` that run a user's program. */
import type { Choices } from "../../../src/engine/faults/choices.ts";
import { coreUsed } from "../../../src/os/jobs/fact-names.ts";
import type { OneComputer } from "./one-computer.ts";

const racks = ["a", "b", "c"];
const machinesOf = (rack: string): readonly string[] => [1, 2, 3, 4].map((number) => `${rack}${number}`);
const machines = racks.flatMap(machinesOf);
const nameServers = racks.map((rack) => `names-${rack}`);
const everyone = ["laptop", ...nameServers, ...machines];

export const tickSeconds = 0.05;
const ticksMax = 12_000;
const faultsMax = 3;

/** A machine is named once for each of its cores that has a process. */
export function busyMachines({ facts }: OneComputer): readonly string[] {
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
export function runUnderFaults(
	computer: OneComputer,
	choices: Choices,
	line: string,
	busyTicks: number,
): readonly string[] {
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

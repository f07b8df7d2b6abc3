/**
 * The lab `one-computer`, where a user types random lines while any of the machines, the name servers and the laptop
 * fail. Its patience is short, so that many lines end with an I/O error. No answer may be wrong. After the faults, every
 * file must be readable, a new process must work, no task may be left, and a wiped name server must have its vote back.
 */
import { Choices } from "../../../../src/engine/faults/choices.ts";
import { registry } from "../../../../src/os/registry.ts";
import {
	answeredLines,
	askLine,
	firstLines,
	oneComputerPlan,
	randomLine,
	secondUs,
} from "../../../support/services/one-computer.ts";
import { type ClusterUnderTest, type EndedRun, faultKinds, type ServiceUnderTest } from "../cluster.ts";

const fromUs = 5 * secondUs;
const healUs = 26 * secondUs;
const lastLinesUs = healUs + 12 * secondUs;
const untilUs = lastLinesUs + 20 * secondUs;
const lineCount = 24;
const nameServers = ["names-a", "names-b", "names-c"];
/** The random lines can make any name a file or a directory. `2>` hides no I/O error. */
const lastLines = ["cd", "echo end > last", "cat * .* */* */*/* 2>/dev/null", "ls", "wc * 2>/dev/null", "top"];

function typedLines(seed: number): readonly (readonly [atUs: number, line: string])[] {
	const choices = new Choices(seed, "runs");
	const gapUs = (healUs - fromUs) / lineCount;
	const pids = Array.from({ length: lineCount }, (_, index) => index + 1);
	return [
		...firstLines.map((line) => [3 * secondUs, line] as const),
		...Array.from({ length: lineCount }, (_, index) => [fromUs + index * gapUs, randomLine(choices)] as const),
		[lastLinesUs - 2 * secondUs, "^C"],
		...pids.map((pid) => [lastLinesUs - secondUs, `kill ${pid}`] as const),
		...lastLines.map((line) => [lastLinesUs, line] as const),
	];
}

function checkRecovery({ facts, inspect }: EndedRun): readonly string[] {
	const voteless = nameServers.filter((name) => inspect(name, "store").hasLostDisk);
	// The second one was wiped before the first was readmitted, which ends the computer.
	if (voteless.length > 1) return [];
	if (voteless.length === 1) return [`after the faults: ${voteless.join()} has no vote`];
	const last = answeredLines(facts).slice(-lastLines.length);
	const problems = lastLines.flatMap((line, index) => {
		const answered = last[index];
		return answered?.line === line && answered.state === "done"
			? []
			: [`after the faults: ${line}: ${answered?.answer}`];
	});
	const load = last.at(-1)?.answer;
	return problems.length > 0 || load === "24 cores, 0 busy" ? problems : [`tasks are left: ${load}`];
}

function shellCluster(seed: number): ClusterUnderTest {
	const lab = oneComputerPlan({ "patience: 20s": "patience: 4s" });
	const story = typedLines(seed).map(([atUs, line]) => ({ atUs, line: askLine(line) }));
	// Half of the seeds aim at few targets, so that their faults together exceed the tolerance.
	const machines =
		seed % 2 === 0 ? ["a1"] : lab.nodes.filter(({ name }) => /^[abc][1-4]$/.test(name)).map(({ name }) => name);
	return {
		plan: { ...lab, story, checks: [], untilUs },
		registry,
		nodes: ["laptop", ...nameServers, ...machines],
		linkOnlyTargets: ["hall", "rack-a", "rack-b", "rack-c"],
		kinds: [...faultKinds, "duplicate"],
		// A block can have only two copies.
		wipeable: [...nameServers, ...machines.slice(0, 1)],
		wipesMax: 2,
		fromUs,
		healUs,
		faultDurationUsMax: 12 * secondUs,
		checkEndState: checkRecovery,
	};
}

export const shellService: ServiceUnderTest = {
	name: "shell",
	excludedFaults:
		"wiped disks on several machines, after which a file may stay unreadable (docs/reference/os/files.md)",
	runsMax: 1,
	cluster: shellCluster,
};

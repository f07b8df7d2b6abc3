/** Compares the racks of the one computer with the machines' disks, cores and messages, under random lines and faults. */
import { expect, test } from "vitest";
import { captionFactNames, readCaptions } from "../../../src/drawing/run-captions.ts";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { required } from "../../../src/shared/errors.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { ComputerState } from "../../../src/shared/view/computer.ts";
import type { Token } from "../../../src/shared/view/shelves.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { askLine, firstLines, randomLine } from "../../support/services/one-computer.ts";
import { blocksOnDisk, type Comparison, ComputerTruth } from "./computer-truth.ts";
import { type LabCase, observeLab } from "./lab-truth.ts";
import { mapReduceLines, ownProgramChecks, poolLines } from "./own-program-checks.ts";
import { randomLabFaults } from "./random-lab-faults.ts";

const plan = labPlan("one-computer", { freePlay: true });
const laptop = 0;
const machines = [...plan.nodes.keys()].filter((node) => plan.nodes[node]?.role === "worker");
const factNames = new Set(captionFactNames(plan, captionsByName));
const untilSeconds = 45;
const usable: readonly Token["state"][] = ["held", "new", "active", "done"];

const contentOf = ({ machines: contents }: ComputerState, node: number) =>
	contents.find((machine) => machine.node === node) ?? { tasks: [], copies: [] };
const slotsOf = (tokens: readonly Token[], states: readonly Token["state"][]): readonly number[] =>
	tokens.flatMap(({ slot, state }) => (states.includes(state) ? [slot] : []));

/** Only the id comes from the shell's fact. The file system must have given it the name on the card. */
function fileIdOf({ window, drawn, truth, context }: Comparison): string {
	const [entry] = window.facts.entries(new Set([plan.names.indexOf("shell.file")]), 1);
	const id = String(asMap(asMap(entry?.value ?? null).file ?? null).id);
	const names = truth.paths.get(id);
	expect(names, context).toContain(drawn.file?.name);
	return id;
}

function checkCopies(comparison: Comparison): void {
	const { kernel, drawn, context, canTalk } = comparison;
	if (drawn.file === undefined) {
		expect(
			drawn.machines.flatMap(({ copies }) => copies),
			context,
		).toEqual([]);
		return;
	}
	const id = fileIdOf(comparison);
	const inReach: number[] = [];
	for (const node of machines) {
		const { copies } = contentOf(drawn, node);
		const isUp = kernel.nodes[node]?.status === "up";
		// One sync can also store a copy that still waits for its own.
		const arriving = slotsOf(copies, ["pending"]);
		const onDisk = blocksOnDisk(kernel, node, id)?.filter((slot) => !arriving.includes(slot));
		inReach.push(...slotsOf(copies, usable));
		if (onDisk === undefined) continue;
		const isInReach = isUp && canTalk(laptop, node);
		const where = `${plan.nodes[node]?.name} ${context}`;
		expect(slotsOf(copies, usable), where).toEqual(isInReach ? onDisk : []);
		// A crash can keep a copy that was just arriving. No event tells that before the next start.
		if (isUp) expect(slotsOf(copies, ["unreachable"]), where).toEqual(isInReach ? [] : onDisk);
		else expect(onDisk, where).toEqual(expect.arrayContaining([...slotsOf(copies, ["unreachable"])]));
	}
	const [, count] = /^(\d+) of \d+ copies in reach/.exec(drawn.file.note.texts[0] ?? "") ?? [];
	const counts = [...Map.groupBy(inReach, (slot) => slot).values()].map(({ length }) => Math.min(3, length));
	if (count !== undefined) expect(Number(count), context).toBe(counts.reduce((sum, each) => sum + each, 0));
	if (!drawn.file.isOneBlock)
		expect(slotsOf(drawn.file.tokens, usable), context).toEqual([...new Set(inReach)].sort((a, b) => a - b));
}

function programOf(description: string): string {
	const [, name = ""] = /(\S+) \(process/.exec(description) ?? [];
	return name.endsWith(".py") ? (/^(?:map|reduce)\b/.exec(description)?.[0] ?? "python") : name;
}

/** Each pill is a job in its worker's memory. A machine that is down shows only jobs that it was given. */
function checkCores({ kernel, drawn, truth, context }: Comparison): void {
	for (const node of machines) {
		const { tasks } = contentOf(drawn, node);
		const where = `${plan.nodes[node]?.name} ${context}`;
		const running = (kernel.inspect(node)?.jobs?.running ?? []) as readonly string[];
		const programs = tasks.flatMap(({ state, description }) => (state === "lost" ? [] : programOf(description)));
		const jobs = running.map((job) => job.split(/:? /));
		// A Python program or a reducer can lend its core to a task that it waits for, which is then drawn instead.
		const reducer = jobs.findIndex(([, program]) => program === "reduce");
		if (reducer >= 0 && programs.includes("map") && programs.length < jobs.length) jobs.splice(reducer, 1);
		const hasMain = truth.requests("jobs.sync").some(({ from, body }) => from === node && body.process === 0);
		const lender = jobs.findIndex(([, program]) => program === "python");
		if (hasMain && lender >= 0 && programs.includes("python") && programs.length < jobs.length) jobs.splice(lender, 1);
		// A job from another machine appears once its checkpoint is loaded. Until then, its core does no work.
		const hasMoved = ([id]: readonly string[]): boolean =>
			machines.some((other) => other !== node && truth.jobsOf(other).includes(id));
		const loading = programs.length < jobs.length ? jobs.filter(hasMoved) : [];
		const expected = jobs.filter((job) => !loading.includes(job)).map(([, program]) => program);
		expect(programs.toSorted(), where).toEqual(
			loading.length === 0 ? expected.toSorted() : expect.arrayContaining(expected),
		);
		if (!tasks.some(({ state }) => state === "lost")) continue;
		expect(kernel.nodes[node]?.status, where).toBe("down");
		expect(truth.jobsOf(node), where).not.toEqual([]);
	}
}

function checkHandovers({ drawn, truth, atUs, context }: Comparison): void {
	// The messages come a little before the arrow's 10 s begin, and a task may wait for a core.
	const sinceUs = atUs - 15 * usPerSecond;
	for (const { kind, from, to, description } of drawn.handovers) {
		const reads = truth.requests("files.read", sinceUs).filter((read) => read.from === to && read.to === from);
		const hasHappened = kind === "copy" ? reads.length > 0 : truth.hasPassedWork({ from, to }, sinceUs);
		expect(hasHappened, `${description} ${context}`).toBe(true);
	}
}

function checkCommand({ drawn, truth, context }: Comparison): void {
	const { second } = drawn.command ?? {};
	if (second === undefined) return;
	const [text = ""] = second.texts;
	const name = second.subject === "tasks" ? "jobs.new" : text.startsWith("Read") ? "files.read" : "files.write";
	const requests = truth
		.requests(name, truth.lineStartUs)
		.filter(({ from }) => name !== "files.read" || from === laptop);
	expect(
		requests.map(({ to }) => to),
		`${text} ${context}`,
	).toEqual(expect.arrayContaining([...second.machines]));
	const named = [...text.matchAll(/\b[abc]\d\b/g)].map(([machine]) => machine);
	if (named.length > 0) expect(named, context).toEqual(second.machines.map((node) => plan.nodes[node]?.name));
	const fetches = truth
		.requests("files.read", truth.lineStartUs)
		.filter(({ from, to }) => from !== laptop && from !== to);
	if (/^[1-9].* crossed/m.test(text)) expect(fetches, `${text} ${context}`).not.toEqual([]);
	if (drawn.command?.third !== undefined && drawn.file?.note.tone === "progress")
		expect(slotsOf(drawn.file.tokens, ["active"]), `the reduce ${context}`).toEqual([]);
	const counters = drawn.machines.filter(({ copies }) => slotsOf(copies, ["done"]).length > 0);
	// The arrows of `mapreduce` go only to the mappers that still run.
	if (/^Map: \d/.test(text)) return;
	expect(second.machines, context).toEqual(expect.arrayContaining(counters.map(({ node }) => node)));
}

/** Other work takes microseconds. */
const taskWorkUsMin = 20_000;

/** @returns what was drawn at each time */
function compareRun(faults: LabCase["faults"]): readonly ComputerState[] {
	const truth = new ComputerTruth();
	const labCase = { title: "", lab: "one-computer", variant: undefined, freePlay: true, labels: [] };
	const pictures: { readonly atUs: number; readonly drawn: ComputerState }[] = [];
	for (const moment of observeLab({ ...labCase, untilSeconds, faults }, (kernel) => truth.watch(kernel))) {
		const { atUs, window } = moment;
		const state = { plan: moment.plan, facts: window.facts.query(factNames).entries, cluster: window.view };
		const drawn = required(readCaptions(state, captionsByName).computer, "the racks");
		const comparison = { ...moment, drawn, truth, context: `at ${atUs} µs` };
		for (const check of [checkCopies, checkCores, checkHandovers, checkCommand, ...ownProgramChecks]) check(comparison);
		pictures.push({ atUs, drawn });
	}
	for (const { atUs, drawn } of pictures) {
		// The laptop works too, as in `sort`, but it has no cores to draw.
		const working = truth.computations.filter(
			({ node, fromUs, toUs }) => node !== laptop && fromUs < atUs && atUs < toUs && toUs - fromUs > taskWorkUsMin,
		);
		for (const [node, { length }] of Map.groupBy(working, (computation) => computation.node))
			expect(contentOf(drawn, node).tasks.length, `busy cores of node ${node} at ${atUs} µs`).toBeGreaterThanOrEqual(
				length,
			);
	}
	return pictures.map(({ drawn }) => drawn);
}

test.each(firstSeeds(8, 120))(
	"the racks agree with the kernel under the random lines and faults of seed %i",
	async (seed) => {
		const choices = new Choices(seed);
		const lines = [...firstLines, ...Array.from({ length: 18 }, () => randomLine(choices))];
		compareRun([
			...lines.map((line, index) => [3 + index * 2, askLine(line)] as const),
			[4 + choices.below(30), "restart a5 c6"],
			...(await randomLabFaults(plan, { seed, untilSeconds })),
		]);
	},
);

const poolCommands = poolLines.map((line) => [3, askLine(line)] as const);

test.each(firstSeeds(3, 40))(
	"a program's pool agrees with the kernel under the random faults of seed %i",
	async (seed) => {
		compareRun([...poolCommands, ...(await randomLabFaults(plan, { seed, untilSeconds }))]);
	},
);

test("a program is drawn by its name, with its tasks and each takeover", () => {
	const pictures = compareRun([...poolCommands, [10, "crash @rack-b"]]);
	const pills = new Set(
		pictures.flatMap(({ machines }) => machines.flatMap(({ tasks }) => tasks.flatMap(({ texts }) => texts))),
	);
	const tasks = Array.from({ length: 30 }, (_, index) => `task ${index + 1}`);
	expect([...pills]).toEqual(expect.arrayContaining(["nap.py", ...tasks, "from b1", "from b2", "from b3", "from b4"]));
	const steps = pictures.map(({ command }) => `${command?.first[0]}. ${command?.second?.texts[0]}`);
	expect(steps).toContain("Start nap.py and its 30 tasks. Run them: 23 are running, 7 are waiting");
	expect(steps.at(-1)).toBe("Start nap.py and its 30 tasks. Run them: 30 are done");
	const takeovers = pictures.flatMap(({ handovers }) => handovers.filter(({ kind }) => kind === "takeover"));
	expect(new Set(takeovers.flatMap(({ notes }) => notes))).toEqual(new Set(["task restarted"]));
});

const mapReduceCommands = mapReduceLines.map((line) => [3, askLine(line)] as const);

test.each(firstSeeds(3, 40))("mapreduce agrees with the kernel under the random faults of seed %i", async (seed) => {
	compareRun([...mapReduceCommands, ...(await randomLabFaults(plan, { seed, untilSeconds }))]);
});

test("mapreduce is drawn with its mappers, those that run again after a crash, and the shuffle", () => {
	const pictures = compareRun([...mapReduceCommands, [13, "crash @rack-b"]]);
	const descriptions = pictures.flatMap(({ machines }) =>
		machines.flatMap(({ tasks }) => tasks.map(({ texts }) => texts[0])),
	);
	expect(descriptions).toEqual(
		expect.arrayContaining(["map 1", "map 30", "reduce 3", expect.stringMatching(/^map \d+ from b\d$/)]),
	);
	const { command, file } = required(pictures.at(-1), "the last picture");
	expect(pictures.map((each) => each.command?.shuffle?.texts[0])).toContain(
		"Shuffle: waiting for the repeated mappers",
	);
	expect(command?.first[0]).toBe("Start m.py and r.py");
	expect(command?.second?.texts[0]).toBe("Map: 30 are done");
	expect(command?.shuffle?.texts[0]).toMatch(/^Shuffle \d+ KB, then reduce: 3 of 3 done$/);
	expect(file?.note.texts[0]).toBe("30 mapped");
});

test("a takeover's arrow stays for 10 s, and the crashed machine's task goes with it", () => {
	const pictures = compareRun([
		[3, askLine("primes 2000000 &")],
		[12, "crash a1"],
	]);
	const secondsOf = (isShown: (drawn: ComputerState) => boolean): number =>
		(pictures.filter(isShown).length * untilSeconds) / pictures.length;
	const hasArrow = ({ handovers }: ComputerState): boolean =>
		handovers.some(({ kind, notes }) => kind === "takeover" && /^resumed at [1-9]\d?%/.test(notes[0] ?? ""));
	const hasLostTask = ({ machines: all }: ComputerState): boolean =>
		all.some(({ tasks }) => tasks.some(({ state }) => state === "lost"));
	expect(Math.abs(secondsOf(hasArrow) - 10)).toBeLessThan(1);
	expect(pictures.findLastIndex(hasLostTask)).toBe(pictures.findLastIndex(hasArrow));
});

test("a count shows every block once, its backups, and then the new copies after a crash", () => {
	const pictures = compareRun([
		[3, askLine("lorem 384KB > book.txt")],
		[7, "slow b3 10x"],
		[8, askLine("words book.txt | head -3")],
		[20, "crash c1"],
		[30, askLine("cat book.txt | head -1")],
	]);
	const counted = required(
		pictures.find(({ file }) => file?.note.texts[0] === "24 counted"),
		"the finished count",
	);
	const secondSteps = pictures.map(({ command }) => command?.second?.texts[0]);
	expect(secondSteps, "before the first result").toContain("Map: each task runs where its block is");
	const done = counted.machines.flatMap(({ copies }) => slotsOf(copies, ["done"]));
	expect(done.toSorted((a, b) => a - b)).toEqual([...Array(24).keys()]);
	expect(counted.command?.second?.texts[0]).toContain("0 of 384 KB crossed the network");
	expect(counted.command?.third?.texts).toContain("Reduce 24 results");
	for (const { node, copies } of counted.machines)
		expect(counted.command?.third?.results.find((each) => each.node === node)?.count ?? 0).toBe(
			slotsOf(copies, ["done"]).length,
		);
	expect(pictures.findIndex(({ command }) => command?.third !== undefined)).toBe(pictures.indexOf(counted));
	expect(new Set(pictures.flatMap(({ handovers }) => handovers.map(({ kind }) => kind)))).toEqual(
		new Set(["backup", "copy"]),
	);
	expect(pictures.at(-1)?.command).toMatchObject({ first: ["Where is book.txt?", expect.any(String)] });
});

test.each([
	["a", "b"],
	["b", "a"],
])("after a repair for rack %s, the card has the path and names the lost copy in rack %s", (...racks) => {
	const write = [[3, askLine("mkdir docs")] as const, [5, askLine("echo milk > docs/notes.txt")] as const];
	const holders = required(compareRun(write).at(-1)?.file, "the file").tokens.map(({ text }) => text);
	const [replaced, lost] = racks.map((rack) => holders.find((name) => name.startsWith(rack)));
	const { file } = required(
		compareRun([...write, [8, `crash ${replaced}`], [44, `crash ${lost}`]]).at(-1),
		"the last picture",
	);
	expect(file?.name).toBe("docs/notes.txt");
	expect(file?.tokens.filter(({ state }) => state === "unreachable").map(({ text }) => text)).toEqual([lost]);
});

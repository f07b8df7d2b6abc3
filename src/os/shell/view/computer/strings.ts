/** UI strings for the picture of the one computer. A list of texts goes from the longest to the shortest. */

import { pluralise } from "../../../../shared/plural.ts";
import { formatThousands } from "../../../../shared/units.ts";

const bytesPerKilobyte = 1_024;
const namedMachinesMax = 3;

const listAll = (items: readonly (string | number)[]): string =>
	items.length === 1 ? items.join() : `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

function nameMachines(names: readonly string[]): readonly string[] {
	const count = pluralise(names.length, "machine");
	if (names.length > namedMachinesMax) return [count];
	return [listAll(names), count];
}

function shareOfBytes(partBytes: number, wholeBytes: number): string {
	if (wholeBytes < bytesPerKilobyte) return `${partBytes} of ${pluralise(wholeBytes, "byte")}`;
	const [part, whole] = [partBytes, wholeBytes].map((bytes) => formatThousands(Math.ceil(bytes / bytesPerKilobyte)));
	return `${part} of ${whole} KB`;
}

const besideBlocks = ["Map: each task runs where its block is", "Map: tasks run at their blocks", "Map, at the blocks"];
const fetchedBlocks = ["Map: some tasks had to fetch their block", "Map: some blocks were fetched"];

const blockVerbs = new Map([
	["grep", "searched"],
	["map", "mapped"],
	["mapreduce", "mapped"],
]);

interface Ends {
	readonly from: string;
	readonly to: string;
}

interface Count {
	readonly count: number;
	readonly wantedCount: number;
}

export interface TaskCounts {
	readonly doneCount: number;
	readonly runningCount: number;
	/** Unfinished, and on no core. */
	readonly waitingCount: number;
	readonly stoppedCount: number;
}

/** "Run them: 32 are done, 16 are running" */
function progressTexts(step: string, counts: TaskCounts): readonly string[] {
	const states = [
		{ count: counts.doneCount, word: "done", verbs: ["is", "are"] },
		{ count: counts.runningCount, word: "running", verbs: ["is", "are"] },
		{ count: counts.waitingCount, word: "waiting", verbs: ["is", "are"] },
		{ count: counts.stoppedCount, word: "stopped", verbs: ["was", "were"] },
	].filter(({ count }) => count > 0);
	const whole = states.map(
		({ count, word, verbs }) => `${formatThousands(count)} ${verbs[count === 1 ? 0 : 1]} ${word}`,
	);
	const brief = states.map(({ count, word }) => `${formatThousands(count)} ${word}`);
	// Three states with their verbs would wrap in the middle of one.
	const wordings = states.length > 2 ? [brief] : [whole, brief];
	return [...wordings.map((parts) => `${step}: ${parts.join(", ")}`), brief.join(", ")];
}

export const computerStrings = {
	nameServers: { title: "Name servers", name: "the group of name servers" },
	tasks: {
		describe: (task: string, { machine, percent }: { readonly machine: string; readonly percent: number | null }) =>
			`${task} on ${machine}${percent === null ? "" : `, ${percent}% done`}`,
		lost: (task: string, machine: string) => `${task}, which ${machine} ran when it crashed`,
		process: (program: string, pid: number) => `${program} (process ${pid})`,
		partOf: (task: string, program: string, pid: number) => `${task} of ${program} (process ${pid})`,
		task: (number: number) => `task ${number}`,
		/** "map 12", "m12" */
		stage: (stage: string, number: number) => [`${stage} ${number}`, `${stage[0]}${number}`] as const,
		main: (file: string) => [file, file.replace(/(?<=.)\.py$/, ""), "main"] as const,
		from: (task: string, machine: string) => [`${task} from ${machine}`, `from ${machine}`],
		resumed: (percent: number) => [`resumed at ${percent}%`, "resumed"],
		/** With its subject, because it stands beside a machine, which has not restarted. */
		restarted: ["task restarted"],
		backup: ["backup task", "backup"],
		/** The same notes with their subject. */
		named: (program: string, notes: readonly string[], hasResumed: boolean) => [
			...(hasResumed ? notes : ["started again"]).map((note) => `${program} ${note}`),
			...[program, "task"].map((subject) => `${subject} ${hasResumed ? "resumed" : "restarted"}`),
		],
		handovers: {
			takeover: (task: string, { from, to }: Ends) => `${to} took over ${task} from ${from}`,
			move: (task: string, { from, to }: Ends) => `${task} moved from ${from} to ${to}`,
			backup: (task: string, { from, to }: Ends) => `${to} runs a backup of ${task}, because ${from} is slow`,
		},
		title: "Tasks",
		takenOver: (machines: readonly string[]) => `taken over by ${listAll(machines)}`,
		core: (core: number) => `Core ${core + 1}`,
	},
	timeline: {
		busy: "busy",
		takenOver: (programs: string, from: readonly string[]) => `${programs} taken over from ${from.join(" and ")}`,
	},
	copies: {
		states: {
			held: "copy of a block",
			new: "new copy",
			pending: "being copied",
			bad: "corrupted",
			unreachable: "out of reach",
			missing: "lost copy",
		},
		/** Beside the name of a machine. */
		receives: "gets a copy",
		done: (verb: string) => `${verb} here`,
		active: (verb: string) => `being ${verb}`,
		verb: (program: string) => blockVerbs.get(program) ?? "counted",
		block: (index: number, path: string) => `block ${index + 1} of ${path}`,
		describe: (block: string, machine: string, state: string | undefined) =>
			`${block} on ${machine}${state === undefined ? "" : ` (${state})`}`,
		copied: (block: string, { from, to }: Ends) => `${to} copies ${block} from ${from}`,
		title: "Holds",
		/** @param blocks empty for a file of one block */
		held: (blocks: readonly number[], path: string) =>
			`${blocks.length === 0 ? "a copy" : `block${blocks.length === 1 ? "" : "s"} ${listAll(blocks)}`} of ${path}`,
	},
	file: {
		extent: (blocks: number) => (blocks === 0 ? "is empty" : `in ${pluralise(blocks, "block")}`),
		inReach: ({ count, wantedCount }: Count, isCoded: boolean) => [
			`${count} of ${isCoded ? pluralise(wantedCount, "shard") : pluralise(wantedCount, "copy", "copies")} in reach`,
			`${count} of ${wantedCount} in reach`,
			`${count} of ${wantedCount}`,
		],
		unreadable: (count: number) => [`${pluralise(count, "block")} out of reach`, `${count} out of reach`],
		processed: (count: number, verb: string) => [`${count} ${verb}`],
		thin: "too few copies",
		gone: "no copy in reach",
		describe: (block: string, state: string) => `${block}: ${state}`,
	},
	command: {
		names: ["Ask the name servers", "Ask them"],
		find: (names: readonly string[]) => [...names.map((name) => `Where is ${name}?`), "Where is the file?"],
		place: (names: readonly string[]) => [...names.map((name) => `Where should ${name} go?`), "Where should it go?"],
		start: (program: string, tasks: number) => [`Start ${tasks === 1 ? program : pluralise(tasks, "task")}`],
		read: (names: readonly string[]) => nameMachines(names).map((machines) => `Read it from ${machines}`),
		write: (names: readonly string[]) => nameMachines(names).map((machines) => `Write it to ${machines}`),
		run: (names: readonly string[]) => nameMachines(names).map((machines) => `Run it on ${machines}`),
		startOwn: (file: string, tasks: number) =>
			tasks === 0
				? [`Start ${file}`, "Start the program"]
				: [`Start ${file} and its ${pluralise(tasks, "task")}`, `Start ${file}`, `Start ${pluralise(tasks, "task")}`],
		pool: (counts: TaskCounts) => progressTexts("Run them", counts),
		startMapReduce: (mapper: string, reducer: string) => [
			`Start ${mapper} and ${reducer}`,
			`Start ${mapper}`,
			"Start mapreduce",
		],
		map: (counts: TaskCounts) => progressTexts("Map", counts),
		shuffle: {
			fetching: (reducers: number) => [
				`Shuffle: the lines go to ${pluralise(reducers, "reducer")}, by key`,
				`Shuffle to ${pluralise(reducers, "reducer")}`,
			],
			waiting: ["Shuffle: waiting for the repeated mappers", "Shuffle: waiting"],
			stopped: ["Shuffle and reduce: stopped", "Reduce: stopped"],
			done({ bytes, doneCount, count }: Record<"bytes" | "doneCount" | "count", number>): readonly string[] {
				const size =
					bytes < bytesPerKilobyte
						? pluralise(bytes, "byte")
						: `${formatThousands(Math.ceil(bytes / bytesPerKilobyte))} KB`;
				const progress = `${doneCount} of ${count} done`;
				return [`Shuffle ${size}, then reduce: ${progress}`, `Shuffle, reduce: ${progress}`, `Reduce: ${progress}`];
			},
		},
		spread: ["Each task gets a free core"],
		beside: besideBlocks,
		reduce: (results: number) => [`Reduce: combine the ${results} results`, `Reduce ${results} results`, "Reduce"],
		crossed({ fetchedBytes, bytes }: Record<"fetchedBytes" | "bytes", number>): readonly string[] {
			const crossed = `${shareOfBytes(fetchedBytes, bytes)} crossed the network`;
			return [...(fetchedBytes === 0 ? besideBlocks : fetchedBlocks).map((rule) => `${rule}:\n${crossed}`), crossed];
		},
	},
} as const;

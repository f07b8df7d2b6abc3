/** The latest command: the tasks that it has started, and its way through the cluster. Pure. */

import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { CommandWay } from "../../../../shared/view/computer.ts";
import { selectFacts, type TypedEntry } from "../../../../shared/view/members.ts";
import { namesOf } from "../../../../shared/view/node-shelves.ts";
import type { CaptionProps } from "../../../../shared/view/view.ts";
import { blockProcessed } from "../../../jobs/fact-names.ts";
import { mapOutputsLost, type routeTaken } from "../../fact-names.ts";
import { readProgramWay } from "./own-program.ts";
import { baseNameOf, computerStrings } from "./strings.ts";
import { machinesOf, type Tasks } from "./tasks.ts";

const labels = computerStrings.command;

/** With the index of its event. */
export type Route = TypedEntry<typeof routeTaken>["value"] & { readonly index: number };
export type ProcessedBlock = TypedEntry<typeof blockProcessed>;

function hasJob({ process }: Route, job: string): boolean {
	return process !== null && Number(job) >= process.firstJob && Number(job) < process.firstJob + process.tasks;
}

/** The blocks that the route's process has finished, each once. */
export function readProcessed(props: CaptionProps, route: Route | undefined): readonly ProcessedBlock[] {
	if (route?.kind !== "tasks") return [];
	const losses = selectFacts(props, mapOutputsLost).filter(({ value }) => value.pid === route.process?.pid);
	const isLost = ({ node, index }: ProcessedBlock): boolean =>
		losses.some((loss) => loss.index > index && loss.value.machine === props.plan.nodes[node]?.name);
	// A mapper whose output was lost runs again as a later job.
	const isRepeat = ({ index }: ProcessedBlock): boolean =>
		losses.some((loss) => route.index < loss.index && loss.index < index);
	const own = selectFacts(props, blockProcessed).filter(
		(entry) => (hasJob(route, entry.value.job) || isRepeat(entry)) && !isLost(entry),
	);
	return [...new Map(own.map((entry) => [entry.key, entry])).values()];
}

export interface Work {
	readonly tasks: Tasks;
	readonly processed: readonly ProcessedBlock[];
	/** Whether the node has a usable copy of a block of the file in use. */
	hasCopy(node: number, block: string): boolean;
}

function readTaskWay({ plan }: CaptionProps, route: Route, { tasks, processed, hasCopy }: Work): CommandWay {
	const taskCount = route.process?.tasks ?? 0;
	const first = taskCount === 0 ? labels.names : labels.start(route.word, taskCount);
	const own = [...tasks.running, ...tasks.ended].filter(({ value }) => hasJob(route, value.job));
	const latest = own.toSorted((a, b) => b.index - a.index).slice(0, 1);
	const workers = taskCount === 1 ? [...processed, ...latest].slice(0, 1) : [...processed, ...own];
	const machines = machinesOf(workers);
	if (machines.length === 0) return { first };
	const fetchedBytes = processed.reduce((sum, { value }) => sum + value.fetchedBytes, 0);
	const areBeside = own.every(({ node, value: { block } }) => block !== null && hasCopy(node, block));
	const spread = areBeside ? labels.beside : labels.spread;
	const placed = taskCount === 1 ? labels.run(namesOf(plan, machines)) : spread;
	const texts = processed.length === 0 ? placed : labels.crossed({ fetchedBytes, bytes: route.bytes });
	const way: CommandWay = { first, second: { texts, subject: "tasks", machines } };
	if (taskCount === 1 || processed.length < taskCount) return way;
	const results = [...Map.groupBy(processed, ({ node }) => node)].map(([node, { length }]) => ({
		node,
		count: length,
	}));
	return { ...way, third: { texts: labels.reduce(taskCount), results } };
}

function readFileWay({ plan }: CaptionProps, { kind, path, machines: names }: Route): CommandWay {
	const fileNames = [...new Set([path ?? "", baseNameOf(path ?? "")])];
	const first = kind === "read" ? labels.find(fileNames) : labels.place(fileNames);
	const { vertexOf } = planIndexOf(plan);
	const machines = [...new Set(names)].flatMap((each) => vertexOf(each) ?? []).sort((a, b) => a - b);
	if (machines.length === 0) return { first };
	const texts = (kind === "read" ? labels.read : labels.write)(namesOf(plan, machines));
	return { first, second: { texts, subject: "copies", machines, isRead: kind === "read" } };
}

/** Undefined for a command that has not left the laptop. */
export function readCommandWay(props: CaptionProps, route: Route, work: Work): CommandWay | undefined {
	switch (route.kind) {
		case "local":
			return undefined;
		case "names":
			return { first: labels.names };
		case "read":
		case "write":
			return readFileWay(props, route);
		case "tasks": {
			const { process } = route;
			if (process?.file === undefined) return readTaskWay(props, route, work);
			return readProgramWay(props, { ...process, file: process.file, index: route.index }, work.tasks);
		}
	}
}

/**
 * The captions of a lab that behaves as one computer. They stand in for those of the shell, the files and the jobs,
 * whose facts would be too many with hundreds of machines. Pure.
 */

import type { ComputerState, MachineContent } from "../../../../shared/view/computer.ts";
import { computerOf } from "../../../../shared/view/computer-parts.ts";
import { selectFacts, selectMemoryFacts } from "../../../../shared/view/members.ts";
import type { Detail } from "../../../../shared/view/shelves.ts";
import type { CaptionProps, CaptionSource } from "../../../../shared/view/view.ts";
import { copiesFound, copyHarmed, copyHeld, copyMoving } from "../../../files/fact-names.ts";
import { planRedundancy } from "../../../files/view/outline.ts";
import { blockProcessed, coreUsed, partShuffled } from "../../../jobs/fact-names.ts";
import { serverState } from "../../../raft/fact-names.ts";
import { readPublishedVotes } from "../../../raft/view/voters.ts";
import { fileUsed, lineTyped, mapOutputsLost, mapReduceAdvanced, poolAdvanced, routeTaken } from "../../fact-names.ts";
import { readCommandWay, readProcessed } from "./command.ts";
import { isUsable, readBlockUses, readCopies, readCopyHandovers, toCopyToken } from "./copies.ts";
import { readFileCard } from "./file-card.ts";
import { outline } from "./outline.ts";
import { computerStrings as labels } from "./strings.ts";
import { readTaskHandovers, readTasks, toCoreTask } from "./tasks.ts";
import { activityEdges, readTimeline } from "./timeline.ts";

function readComputer(props: CaptionProps): ComputerState {
	const { plan } = props;
	const laptop = computerOf(plan)?.laptop ?? -1;
	const routeEntry = selectMemoryFacts(props, routeTaken).find(({ node }) => node === laptop);
	const route = routeEntry && { ...routeEntry.value, index: routeEntry.index };
	const file = selectFacts(props, fileUsed).find(({ node }) => node === laptop)?.value.file ?? undefined;
	const copies = file === undefined ? [] : readCopies(props, file, laptop);
	const hasCopy = (node: number, block: string): boolean =>
		copies.some((copy) => copy.node === node && copy.replica.block === block && isUsable(copy));
	const work = { tasks: readTasks(props), processed: readProcessed(props, route), hasCopy };
	const uses = file === undefined ? [] : readBlockUses(file, work, route?.word ?? "");
	const tasksByNode = Map.groupBy([...work.tasks.running, ...work.tasks.lost], ({ node }) => node);
	const copiesByNode = Map.groupBy(copies, ({ node }) => node);
	const contentOf = (node: number): MachineContent => ({
		node,
		tasks: (tasksByNode.get(node) ?? []).map((entry) => toCoreTask(props, entry)).sort((a, b) => a.core - b.core),
		copies: (copiesByNode.get(node) ?? [])
			.flatMap((copy) => (file === undefined ? [] : toCopyToken(file, copy, uses)))
			.sort((a, b) => a.slot - b.slot),
	});
	const handovers = [
		...readTaskHandovers(props, work.tasks, route?.process?.pid),
		...(file === undefined ? [] : readCopyHandovers(props, file, { copies, ...planRedundancy(plan) })),
	];
	return {
		machines: [...new Set([...tasksByNode.keys(), ...copiesByNode.keys()])].sort((a, b) => a - b).map(contentOf),
		file: file && readFileCard(plan, file, { copies, uses }),
		// Without their times, so that equal pictures stay equal and are not painted again.
		handovers: handovers.sort((a, b) => b.atUs - a.atUs).map(({ atUs: _atUs, ...handover }) => handover),
		command: route && readCommandWay(props, route, work),
		voteless: [...readPublishedVotes(props)].flatMap(([node, reason]) => (reason === null ? [] : node)),
	};
}

function detailsOf(
	{ plan }: CaptionProps,
	{ machines, file, handovers }: ComputerState,
	node: number,
): readonly Detail[] {
	const { tasks = [], copies = [] } = machines.find((machine) => machine.node === node) ?? {};
	const takers = handovers.flatMap(({ kind, from, to }) => (kind === "takeover" && from === node ? [to] : []));
	const takerNames = plan.nodes.flatMap(({ name }, index) => (takers.includes(index) ? [name] : []));
	const blocks = copies.flatMap(({ slot, state }) => (state === "missing" || state === "pending" ? [] : [slot + 1]));
	return [
		...(takers.length === 0 ? [] : [{ label: labels.tasks.title, text: labels.tasks.takenOver(takerNames) }]),
		...tasks.map(({ core, description: text, event }) => ({ label: labels.tasks.core(core), text, event })),
		...(file === undefined || blocks.length === 0
			? []
			: [{ label: labels.copies.title, text: labels.copies.held(file.isOneBlock ? [] : blocks, file.name) }]),
	];
}

export const computerCaptions: CaptionSource = {
	services: ["shell", "files-blocks", "jobs"],
	isSubjectOf: (plan) => computerOf(plan) !== undefined,
	isReplacement: true,
	factNames: [
		fileUsed,
		routeTaken,
		poolAdvanced,
		mapReduceAdvanced,
		mapOutputsLost,
		partShuffled,
		coreUsed,
		blockProcessed,
		copyHeld,
		copiesFound,
		copyHarmed,
		copyMoving,
		serverState,
	],
	outline,
	timelineFactNames: [lineTyped],
	readForTimeline: readTimeline,
	activityEdges,
	read(props) {
		const computer = readComputer(props);
		return { byNode: new Map(), computer, detailsOf: (node) => detailsOf(props, computer, node) };
	},
};

/** The shelves of both architectures: the duration of each workload, and each worker's latest part. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { isInMemory, latestByNode, listMembers, selectMemoryFacts } from "../../../shared/view/members.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { partDone, partUnanswered } from "../fact-names.ts";
import { readWorkloadRuns, type WorkloadRun, workloads, worlds } from "./model.ts";
import { couplingShelfStrings as labels } from "./strings.ts";

const serviceByWorld = { box: "coupling-box", many: "coupling-lead" } as const;
const shelvedWorkersMax = 8;

const resultsPlace = (world: string): string => `coupling.results:${world}`;
const partPlace = (node: number): string => `coupling.part:${node}`;

export function placeShelves(plan: Plan): readonly ShelfPlace[] {
	const results = worlds.flatMap((world): readonly ShelfPlace[] => {
		const nodes = nodesWith(plan, serviceByWorld[world]);
		// The model does not tell the results of several such nodes apart.
		if (nodes.length !== 1) return [];
		const rows = { slots: workloads.length, rowNames: workloads, showsGaps: true };
		return [{ ...labels.results, ...rows, id: resultsPlace(world), owner: "node", nodes }];
	});
	const workers = nodesWith(plan, "coupling-worker");
	const parts = workers.map(
		(node): ShelfPlace => ({ ...labels.parts, id: partPlace(node), owner: "node", nodes: [node], slots: 1 }),
	);
	return workers.length > shelvedWorkersMax ? results : [...results, ...parts];
}

export function readShelves(props: CaptionProps): readonly Shelf[] {
	const results = worlds.map((world) => ({
		place: resultsPlace(world),
		tokens: readWorkloadRuns(props, world).flatMap((run, slot) => {
			const fact = props.facts.find(({ index }) => index === run.eventIndex);
			return fact === undefined ? [] : { ...describeRun(run, isInMemory(props, fact)), slot, event: fact.index };
		}),
	}));
	return [...results, ...shelveParts(props)];
}

function describeRun(run: WorkloadRun, hasSurvived: boolean): Omit<Token, "slot" | "event"> {
	if (!hasSurvived) return { state: "missing", ...labels.lost(run) };
	if (run.state === "working") return { state: "pending", ...labels.running(run) };
	return run.state === "wrong" ? { state: "bad", ...labels.wrong(run) } : { state: "held", ...labels.finished(run) };
}

function shelveParts(props: CaptionProps): readonly Shelf[] {
	const doneByNode = latestByNode(selectMemoryFacts(props, partDone));
	const timeout = selectMemoryFacts(props, partUnanswered).at(-1);
	return listMembers(props, "coupling-worker").map(({ node, name }): Shelf => {
		const place = partPlace(node);
		const done = doneByNode.get(node);
		if (timeout?.value.worker === name && timeout.index > (done?.index ?? -1))
			return {
				place,
				tokens: [{ slot: 0, state: "moved", ...labels.unanswered(timeout.value), event: timeout.index }],
			};
		if (done === undefined) return { place, tokens: [] };
		return { place, tokens: [{ slot: 0, state: "held", ...labels.computed(done.value), event: done.index }] };
	});
}

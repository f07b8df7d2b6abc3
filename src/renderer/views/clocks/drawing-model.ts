/** View model for the clocks lesson drawing: the writes, with the timestamps that decide which one wins. Pure. */
import { noteKept, noteWritten } from "../../../os/logical-clocks/fact-names.ts";
import { usesLamportClocks } from "../../../os/logical-clocks/view/lesson.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { formatTimeOfDay } from "../../../shared/time-text.ts";
import { selectFacts } from "../../../shared/view/members.ts";

export interface WriteModel {
	readonly eventIndex: number;
	readonly text: string;
	readonly writer: string;
	/** The writer's wall time or Lamport counter; the highest wins. */
	readonly timestamp: { readonly time: string } | { readonly number: number };
	/** Simulation time of the write. */
	readonly atUs: number;
	/** Texts that the writer had received since its previous write. */
	readonly readTexts: readonly string[];
	/**
	 * `keptByWriter`: another write is also kept, because the nodes have not compared them. `replaced`: a newer write
	 * won. `lost`: an older write won.
	 */
	readonly outcome: "kept" | "keptByWriter" | "replaced" | "lost";
}

const writesMax = 4;

interface ClocksInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly isHidden: (node: number) => boolean;
}

/** The latest writes, in event order. */
export function listWrites({ plan, facts, isHidden }: ClocksInput): readonly WriteModel[] {
	const props = {
		plan,
		facts: facts.filter(({ node }) => !isHidden(node)),
		nameOf: ({ name }: FactEntry) => plan.names[name] ?? "",
	};
	const writes = selectFacts(props, noteWritten);
	const writesById = new Map(writes.map((write) => [String(write.value.id), write]));
	const winnerIds = new Map(
		selectFacts(props, noteKept).map(({ value }) => [String(value.loser), String(value.winner)]),
	);
	const keptCount = [...writesById.keys()].filter((id) => !winnerIds.has(id)).length;
	const outcomeOf = (id: string, eventIndex: number): WriteModel["outcome"] => {
		const winnerId = winnerIds.get(id);
		if (winnerId === undefined) return keptCount > 1 ? "keptByWriter" : "kept";
		const winner = writesById.get(winnerId);
		return winner !== undefined && winner.index < eventIndex ? "lost" : "replaced";
	};
	const isLamport = usesLamportClocks(plan);
	return [...writes]
		.sort((a, b) => a.index - b.index)
		.slice(-writesMax)
		.map(
			({ node, index: eventIndex, atUs, value }): WriteModel => ({
				eventIndex,
				text: value.text,
				writer: plan.nodes[node]?.name ?? "",
				timestamp: isLamport ? { number: value.lamport } : { time: formatTimeOfDay(value.wallUs) },
				atUs,
				readTexts: value.heard.flatMap((id) => writesById.get(String(id))?.value.text ?? []),
				outcome: outcomeOf(String(value.id), eventIndex),
			}),
		);
}

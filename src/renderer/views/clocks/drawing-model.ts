/**
 * View model for the clocks lesson drawing: each clock's error, and the writes with the timestamps that decide which
 * one wins. Pure.
 */
import { noteKept, noteWritten } from "../../../os/logical-clocks/fact-names.ts";
import { lastKnownErrorUs } from "../../../os/logical-clocks/view/model.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { formatTimeOfDay } from "../../../shared/time-text.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { readString } from "../../../shared/view/values.ts";

export const clocksModelFacts = [noteWritten, noteKept];

export interface ClockModel {
	readonly node: number;
	readonly name: string;
	/** Positive means ahead. */
	readonly errorUs: number;
}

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
	/** The writer's Lamport counter after it read the last of these. Null with wall time, or if it read nothing. */
	readonly readNumber: number | null;
	/**
	 * `keptByWriter`: another write is also kept, because the nodes have not compared them. `replaced`: a newer write
	 * won. `lost`: an older write won.
	 */
	readonly outcome: "kept" | "keptByWriter" | "replaced" | "lost";
}

export interface ClocksModel {
	readonly clocks: readonly ClockModel[];
	/** In event order. */
	readonly writes: readonly WriteModel[];
}
const service = "logical-clocks";
const writesMax = 5;

interface ClocksInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly isHidden: (name: string) => boolean;
}

export function buildClocksModel({ plan, facts, isHidden }: ClocksInput): ClocksModel {
	const members = plan.nodes.flatMap(({ name, services }, node) =>
		services.some((used) => used.service === service) && !isHidden(name) ? [node] : [],
	);
	const props = {
		plan,
		facts: facts.filter(({ node }) => members.includes(node)),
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
	const config = plan.nodes.flatMap(({ services }) => services).find((used) => used.service === service)?.config;
	const isLamport = readString(config, "stamp") === "lamport";
	return {
		clocks: members.map((node) => ({
			node,
			name: plan.nodes[node]?.name ?? "",
			errorUs: lastKnownErrorUs(props, node),
		})),
		writes: [...writes]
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
					// Only reading and writing advance the counter, and a write adds 1.
					readNumber: isLamport && value.heard.length > 0 ? value.lamport - 1 : null,
					outcome: outcomeOf(String(value.id), eventIndex),
				}),
			),
	};
}

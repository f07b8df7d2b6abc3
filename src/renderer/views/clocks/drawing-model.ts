/**
 * View model for the clocks lesson drawing: each clock's error, and the writes with the timestamps that decide which
 * one wins. Pure.
 */
import { noteKept, noteWritten } from "../../../os/logical-clocks/fact-names.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../parts/members.ts";
import { readString } from "../parts/values.ts";
import { timeOfDay } from "./model.ts";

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
	readonly isKept: boolean;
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
		facts: facts.filter(({ node }) => members.includes(node)),
		nameOf: ({ name }: FactEntry) => plan.names[name] ?? "",
	};
	const writes = selectFacts(props, noteWritten);
	const discardedIds = new Set(selectFacts(props, noteKept).map(({ value }) => String(value.loser)));
	const config = plan.nodes.flatMap(({ services }) => services).find((used) => used.service === service)?.config;
	const isLamport = readString(config, "stamp") === "lamport";
	return {
		clocks: members.map((node) => {
			// Prefer the last write, which reflects clock changes since the start.
			const lastWrite = writes.findLast((write) => write.node === node);
			const errorUs =
				lastWrite === undefined ? (plan.nodes[node]?.clock.offsetUs ?? 0) : lastWrite.value.wallUs - lastWrite.atUs;
			return { node, name: plan.nodes[node]?.name ?? "", errorUs };
		}),
		writes: [...writes]
			.sort((a, b) => a.index - b.index)
			.slice(-writesMax)
			.map(
				({ node, index: eventIndex, value }): WriteModel => ({
					eventIndex,
					text: value.text,
					writer: plan.nodes[node]?.name ?? "",
					timestamp: isLamport ? { number: value.lamport } : { time: timeOfDay(value.wallUs) },
					isKept: !discardedIds.has(String(value.id)),
				}),
			),
	};
}

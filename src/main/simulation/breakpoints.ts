/** A log observer that stops a run when a new leader appears. */
import type { EventObserver } from "../../core/log-sink.ts";
import { roleResolver } from "../../os/registry.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";

const factNameWord = offsetOf("factStated", "name");
const resetKindIds: ReadonlySet<number> = new Set([kindId("nodeCrashed"), kindId("nodeBooted")]);

/**
 * Returns an observer that calls `stop` when a node that was not a leader publishes that it is.
 * @param known earlier facts, oldest first
 */
export function leaderWatch(
	plan: Plan,
	{
		known,
		afterUs,
	}: { readonly known: readonly Pick<FactEntry, "node" | "name" | "value">[]; readonly afterUs: number },
	stop: () => void,
): EventObserver {
	const leaders = new Set<number>();
	const applyFact = (node: number, name: number, value: FactEntry["value"]): boolean => {
		const leadership = roleResolver.classifyLeadership(plan.names[name] ?? "", value);
		const isNewLeader = leadership === "elected" || (leadership === "leads" && !leaders.has(node));
		if (leadership === "leads") leaders.add(node);
		if (leadership === "follows") leaders.delete(node);
		return isNewLeader;
	};
	for (const { node, name, value } of known) applyFact(node, name, value);
	return {
		kindIds: new Set([kindId("factStated"), ...resetKindIds]),
		onEvent(words, start) {
			const node = words[start + recordNodeWord] as number;
			if (resetKindIds.has(words[start] as number)) leaders.delete(node);
			else if (
				applyFact(node, words[start + factNameWord] as number, decodeOrNull(bodyOf(words, start)) as FactEntry["value"])
			) {
				if (readUs(words, start + recordAtWord) > afterUs) stop();
			}
		},
	};
}

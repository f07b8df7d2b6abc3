/** Matches facts by name, node and value fields. Decodes the body only if name and node match. */
import type { FactFilter } from "../../shared/check/check.ts";
import { matchesFields } from "../../shared/check/fact-fields.ts";
import { bodyOf, kindId, offsetOf, recordNodeWord } from "../../shared/events/event-record.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { Matcher } from "./matcher.ts";
import { NodeMask } from "./node-mask.ts";

const nameOffset = offsetOf("factStated", "name");

export function factMatcher({ name, nodes, fields }: FactFilter, plan: Plan): Matcher {
	const mask = new NodeMask(nodes, plan.nodes.length);
	return {
		kindId: kindId("factStated"),
		matches: (words, start) =>
			words[start + nameOffset] === name &&
			mask.has(words[start + recordNodeWord] as number) &&
			(fields.length === 0 || matchesFields(decodeOrNull(bodyOf(words, start)), fields)),
	};
}

/**
 * Detects program errors: crashes caused by a service instead of a command. Every run has a built-in check for zero,
 * shown only when it fails. A lab that expects some overrides it with its own `programErrors` check.
 */
import { type NodeFilter, programErrorsCheck } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { decode } from "../../shared/codec.ts";
import { bodyOf, kindId, offsetOf, recordNodeWord } from "../../shared/events/event-record.ts";
import { crashReasons } from "../../shared/events/event-schema.ts";
import { parseStopReason } from "../../shared/events/recorded-texts.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import type { ServiceRegistry } from "../node-api.ts";
import type { Matcher } from "./matcher.ts";
import { NodeMask } from "./node-mask.ts";

const reasonOffset = offsetOf("nodeCrashed", "reason");
const commandReason = crashReasons.indexOf("command");
const exceptionReason = crashReasons.indexOf("exception");

export function programErrorMatcher(nodes: NodeFilter, plan: Plan, services: ServiceRegistry): Matcher {
	const mask = new NodeMask(nodes, plan.nodes.length);
	const isIntentional = (node: number, errorText: string): boolean => {
		const code = parseStopReason(errorText)?.code;
		if (code === undefined) return false;
		if (code === "diskError" || code === "driveFailed") return true;
		return (plan.nodes[node]?.services ?? []).some(({ service }) => services.get(service)?.stopsNode === code);
	};
	return {
		kindId: kindId("nodeCrashed"),
		matches(words, start) {
			const node = words[start + recordNodeWord] as number;
			const reason = words[start + reasonOffset];
			if (reason === commandReason || !mask.has(node)) return false;
			return reason !== exceptionReason || !isIntentional(node, String(decode(bodyOf(words, start))));
		},
	};
}

/** Returns null if the lab has its own `programErrors` check. */
export function builtInCheck(plan: Plan): CheckPlan | null {
	return plan.checks.some(({ expression }) => parseCheck(expression, plan).subject.kind === "programErrors")
		? null
		: programErrorsCheck;
}

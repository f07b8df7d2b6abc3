/** The wording of the events of faults and repairs, collected from the descriptors. Pure. */
import type { DecodedEvent } from "../events/event-record.ts";
import { type NodeFaults, noNodeFaults } from "../events/node-faults.ts";
import { descriptors } from "./command.ts";
import type { CountedEvent, FaultEvent } from "./descriptor.ts";

/** By event kind. */
export const faultEvents: ReadonlyMap<string, FaultEvent> = new Map(
	Object.values(descriptors).flatMap(({ events }) => Object.entries<FaultEvent>(events)),
);

/** The events that are faults, not repairs or consequences, in their `order`. */
export const countedEvents: readonly (readonly [kind: string, event: CountedEvent])[] = [...faultEvents]
	.flatMap(([kind, event]) => (event.role === "fault" ? [[kind, event] as const] : []))
	.sort(([, a], [, b]) => a.order - b.order);

/**
 * Whether the event was done to the cluster from outside. A program's own crash was not, and a boot follows a restart.
 */
export function isInjected({ kind, fields }: Pick<DecodedEvent, "kind" | "fields">): boolean {
	if (kind === "nodeCrashed") return fields.reason === "command";
	const role = faultEvents.get(kind)?.role;
	return kind !== "nodeBooted" && role !== undefined && role !== "consequence";
}

/** A label for each active fault: `disk slow 100×`, `disk full`, `errors 50%`. */
export function describeFaults(faults: Partial<NodeFaults>): readonly string[] {
	return countedEvents.flatMap(([, event]) => event.activeLabel?.({ ...noNodeFaults, ...faults }) ?? []);
}

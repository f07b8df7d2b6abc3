/** Converts a node's contents to the reply of `nodes.inspect`. Pure. */

import type { CallReply } from "../../../contract/calls.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { NodeContents } from "../../simulation/cluster-protocol.ts";

export function toInspectReply(
	{ atUs, services, disks, wallUs, wallReads, timers, timersOmitted, inbox, inboxOmitted, thread }: NodeContents,
	{ names }: Plan,
): CallReply<"nodes.inspect"> {
	return {
		atUs,
		services,
		disks,
		wallUs,
		skewUs: wallUs - atUs,
		wallReads,
		timers: timers.map(({ name, dueUs }) => ({ name: names[name] ?? "", dueUs })),
		timersOmitted,
		inbox,
		inboxOmitted,
		thread,
	};
}

/** Helpers for captions that read the messages of a run. Pure. */
import type { CaptionProps, LoggedMessage } from "./view.ts";

export const hasArrived = ({ fate, endUs }: LoggedMessage, atUs: number): boolean =>
	fate === "delivered" && endUs <= atUs;

/** The messages that a node has received since it last started, in the order of their arrival. */
export function listReceived(
	{ messages = [], atUs, cluster }: Pick<CaptionProps, "messages" | "atUs" | "cluster">,
	node: number,
): readonly LoggedMessage[] {
	const startedUs = cluster?.nodes[node]?.restartedUs ?? 0;
	return messages
		.filter((message) => message.to === node && hasArrived(message, atUs) && message.endUs >= startedUs)
		.sort((a, b) => a.endIndex - b.endIndex);
}

/** Explains why a heartbeat that carries its sender's time of day looks too old or too new to its receiver. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { fieldsOf, hasArrived, secondsBefore } from "./story.ts";

const lookBackSeconds = 30;

/** The error of the sender's clock when it sent the heartbeat; null if the heartbeat has no date. */
function skewUsOf(heartbeat: LoggedMessage): number | null {
	const { sentUs } = fieldsOf(heartbeat);
	return typeof sentUs === "number" ? sentUs - heartbeat.atUs : null;
}

export interface DatedHeartbeat {
	readonly message: LoggedMessage;
	/** How old it looks to the receiver: "2 s old", "as if it came from 2 s in the future". */
	readonly appearance: string;
	/** Whether the clocks account for more of that than the time in transit. */
	readonly isFromSkew: boolean;
	/** A clause: "node-2's clock is 2 s ahead of node-1's", "they take 1.2 s to arrive". */
	readonly cause: string;
}

interface Clock {
	readonly node: string;
	readonly skewUs: number;
}

/** Names the clock with the larger error first. */
function compareClocks(clocks: readonly [Clock, Clock]): string {
	const [worse, better] = clocks.toSorted((a, b) => Math.abs(b.skewUs) - Math.abs(a.skewUs)) as [Clock, Clock];
	const leadUs = worse.skewUs - better.skewUs;
	const direction = leadUs > 0 ? "ahead of" : "behind";
	return `${worse.node}'s clock is ${formatAccountDuration(Math.abs(leadUs))} ${direction} ${better.node}'s`;
}

/**
 * The receiver's clock is known from the heartbeats that it sends itself.
 * @param name of the heartbeat message
 * @returns the latest one that has arrived by `atUs`; null if there is none, or if heartbeats have no date
 */
export function findDatedHeartbeat(
	{ log }: Pick<Scene, "log">,
	{ name, from, to }: { readonly name: string; readonly from: string; readonly to: string },
	atUs: number,
): DatedHeartbeat | null {
	const heartbeats = log.messages(secondsBefore(atUs, lookBackSeconds), name);
	const message = heartbeats.findLast((one) => one.from === from && one.to === to && hasArrived(one, atUs));
	if (message?.endUs == null) return null;
	const { endUs } = message;
	const own = heartbeats.findLast((one) => one.from === to && one.atUs <= endUs);
	const senderSkewUs = skewUsOf(message);
	const receiverSkewUs = own === undefined ? null : skewUsOf(own);
	if (senderSkewUs === null || receiverSkewUs === null) return null;
	const transitUs = endUs - message.atUs;
	const leadUs = receiverSkewUs - senderSkewUs;
	const age = formatAccountDuration(Math.abs(transitUs + leadUs));
	const isFromSkew = Math.abs(leadUs) >= transitUs;
	const clocks = [
		{ node: from, skewUs: senderSkewUs },
		{ node: to, skewUs: receiverSkewUs },
	] as const;
	return {
		message,
		appearance: transitUs + leadUs >= 0 ? `${age} old` : `as if it came from ${age} in the future`,
		isFromSkew,
		cause: isFromSkew ? compareClocks(clocks) : `they take ${formatAccountDuration(transitUs)} to arrive`,
	};
}

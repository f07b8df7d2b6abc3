/** How dated heartbeats and leases let the standby take over from a server that is still active. Pure. */
import type { NodeReason, Passage, Scene } from "../../shared/story/storyteller.ts";
import { findDatedHeartbeat } from "../common/dated-heartbeats.ts";
import { hasArrived, reasonAt, secondsBefore, upTo } from "../common/story.ts";
import { heartbeatMessage, leaseMessage } from "./contract.ts";
import { heartbeatsJudged, roleChanged } from "./fact-names.ts";

/** How long before a takeover its request for the lease is sought. */
const leaseSeconds = 5;

export function ignoresHeartbeats({ log }: Scene, node: string, atUs: number): boolean {
	const bootUs = log.events(upTo(atUs), "nodeBooted").findLast((boot) => boot.node === node)?.atUs ?? 0;
	const verdict = log.facts({ fromUs: bootUs, toUs: atUs }, heartbeatsJudged).findLast((fact) => fact.node === node);
	return verdict?.value.areIgnored === true;
}

/**
 * @param writtenUs when the successor wrote
 * @returns null unless the successor took over while it ignored the heartbeats of `node`
 */
export function explainIgnoredHeartbeats(
	scene: Scene,
	{ node, successor }: { readonly node: string; readonly successor: string },
	writtenUs: number,
): { readonly reason: NodeReason; readonly prelude: readonly Passage[] } | null {
	const { log } = scene;
	const takeover = log
		.facts(upTo(writtenUs), roleChanged)
		.findLast((fact) => fact.node === successor && fact.value.role === "active");
	if (takeover === undefined || !ignoresHeartbeats(scene, successor, takeover.atUs)) return null;
	const isSilent =
		log.stopOf(node, takeover.atUs) !== null || log.obstacleOf({ from: node, to: successor }, takeover.atUs) !== null;
	if (isSilent) return null;
	const heartbeat = findDatedHeartbeat(scene, { name: heartbeatMessage, from: node, to: successor }, takeover.atUs);
	if (heartbeat === null) return null;
	const { message, appearance, isFromSkew, cause } = heartbeat;
	const lease = log
		.messages(secondsBefore(takeover.atUs, leaseSeconds), leaseMessage)
		.findLast(({ from, reply }) => from === successor && hasArrived(reply, takeover.atUs));
	const ignored = `${node}'s heartbeat arrives, but it looks ${appearance}, so ${successor} ignores it`;
	const prelude =
		lease === undefined
			? { text: `${ignored} and takes over.`, messages: [message] }
			: { text: `${ignored} and gets the lease, which has run out by its clock.`, messages: [message, lease] };
	const detail = isFromSkew
		? `${cause}, so ${node}'s heartbeats were ignored.`
		: `it ignored ${node}'s heartbeats, because ${cause}.`;
	return {
		reason: reasonAt(successor, "pair.heartbeatsIgnored", `${successor} took over by mistake:`, detail),
		prelude: [prelude],
	};
}

/** Why a web server refuses a request or answers it too late. Pure. */
import { pluralise } from "../../shared/plural.ts";
import type { Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { httpWords, isHttpCall, loadMeasurement, statusOf } from "../common/http/story.ts";
import { hasArrived, inspected } from "../common/story.ts";

function* explainOverload(scene: Scene): Telling<Tale | null> {
	const { path, stuckUs, log, check, nodesOf } = scene;
	const call = path.findLast((message) => isHttpCall(message) && hasArrived(message, stuckUs));
	if (call === undefined || check?.invariant || !nodesOf("web-server").includes(call.to)) return null;
	const { to: node, reply } = call;
	const isAnswered = reply !== null && reply.atUs <= stuckUs;
	if ((isAnswered && statusOf(reply) !== 503) || log.stopOf(node, stuckUs) !== null) return null;
	const atUs = isAnswered ? reply.atUs : stuckUs;
	const { waiting, workers, queueLimit } = inspected(yield atUs, node, "web-server");
	if (typeof waiting !== "number" || typeof workers !== "number" || (!isAnswered && waiting <= workers)) return null;
	const reason = isAnswered
		? {
				code: "web.queueFull",
				headline: `${node} refuses the request:`,
				detail: `it is busy, and its queue has room for only ${pluralise(Number(queueLimit), "request")}.`,
			}
		: {
				code: "web.overloaded",
				headline: `${node} is overloaded:`,
				detail: `${pluralise(waiting, "request")} wait for its ${pluralise(workers, "worker")}.`,
			};
	return {
		reasons: [{ ...reason, node }],
		evidence: [loadMeasurement(scene, node, atUs)],
		...(!isAnswered && { atUs }),
	};
}

export const webServerStoryteller: Storyteller = { messages: httpWords, explain: explainOverload };

/** Why a web server refuses a request or answers it too late. Pure. */

import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { balancerService } from "../balancer/config.ts";
import { httpWords, isComputing, isHttpCall, loadMeasurement, statusOf } from "../common/http/story.ts";
import { fieldsOf, hasArrived, inspected, settingsOf } from "../common/story.ts";
import { retryReasons } from "../crowd/story.ts";
import { explainCalls } from "./call-story.ts";
import { readWebServerConfig, type WebServerConfig } from "./config.ts";
import { serverInspection } from "./inspection.ts";

const configAt = (scene: Scene, node: string): WebServerConfig =>
	settingsOf(scene, { node, service: "web-server" }, readWebServerConfig);

/** A balancer abandons the requests at a server that it takes out, and explains why. */
function isAbandoned({ path, nodesOf }: Scene, request: LoggedMessage): boolean {
	const answer = path.find((one) => one.isReply && one.from === request.from && [502, 503].includes(statusOf(one)));
	return (
		nodesOf(balancerService).includes(request.from) && answer !== undefined && !hasArrived(request.reply, answer.atUs)
	);
}

function* explainOverload(scene: Scene): Telling<Tale | null> {
	const { path, stuckUs, log, check, nodesOf } = scene;
	const call = path.findLast((message) => isHttpCall(message) && hasArrived(message, stuckUs));
	if (call === undefined || check?.invariant || !nodesOf("web-server").includes(call.to)) return null;
	if (isAbandoned(scene, call)) return null;
	const { to: node, reply } = call;
	const isAnswered = reply !== null && reply.atUs <= stuckUs;
	if ((isAnswered && statusOf(reply) !== 503) || log.stopOf(node, stuckUs) !== null) return null;
	const atUs = isAnswered ? reply.atUs : stuckUs;
	// Such a server also passes on a refusal, and its workers also wait for others.
	if (
		configAt(scene, node).hasDependencies &&
		(isAnswered ? "cpuUs" in fieldsOf(reply) : !isComputing(scene, node, atUs))
	)
		return null;
	const { waiting, workers, queueLimit = 0 } = inspected(yield atUs, { node, service: "web-server" }, serverInspection);
	if (waiting === undefined || workers === undefined || (!isAnswered && waiting <= workers)) return null;
	const room = queueLimit === 0 ? "has no queue" : `its queue has room for only ${pluralise(queueLimit, "request")}`;
	const reason = isAnswered
		? {
				code: "web.queueFull",
				headline: `${node} refuses the request:`,
				detail: `it is busy, and ${room}.`,
			}
		: {
				code: "web.overloaded",
				headline: `${node} is overloaded:`,
				detail: `${pluralise(waiting, "request")} wait for its ${pluralise(workers, "worker")}.`,
			};
	return {
		reasons: [{ ...reason, node }, ...retryReasons(scene, atUs)],
		evidence: [loadMeasurement(scene, node, atUs)],
		...(!isAnswered && { atUs }),
	};
}

/** The innermost server with a troubled call has the deepest reason. */
function* explain(scene: Scene): Telling<Tale | null> {
	const { path, stuckUs, log, check, nodesOf } = scene;
	if (check?.invariant) return null;
	const requests = path.filter(
		(one) => isHttpCall(one) && hasArrived(one, stuckUs) && nodesOf("web-server").includes(one.to),
	);
	const troubled = requests.filter(({ reply }) => !hasArrived(reply, stuckUs) || statusOf(reply) !== 200);
	const byServer = new Map((troubled.length > 0 ? troubled : requests).map((request) => [request.to, request]));
	for (const request of [...byServer.values()].reverse()) {
		const config = configAt(scene, request.to);
		if (!config.hasDependencies || log.stopOf(request.to, stuckUs) !== null) continue;
		if (config.healthCheck === "deep" && isAbandoned(scene, request)) return null;
		const tale = yield* explainCalls(scene, request, config);
		if (tale !== null) return tale;
	}
	return yield* explainOverload(scene);
}

export const webServerStoryteller: Storyteller = { messages: httpWords, explain };

/** Why a balancer answers with an error, keeps a request waiting, or sends it to the wrong server. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import type { SchemaType } from "../../shared/encoding/value-schema.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type {
	ClusterState,
	NodeReason,
	Passage,
	Scene,
	Storyteller,
	Tale,
	Telling,
} from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { healthMessage, isHttpRequest, isIdempotent } from "../common/http/contract.ts";
import { blameCallee, httpWords, isHttpCall, isHttpError, loadMeasurement, statusOf } from "../common/http/story.ts";
import { hasArrived, inspected, secondsBefore, serversText, settingsOf, silenceClause } from "../common/story.ts";
import { retryReasons } from "../crowd/story.ts";
import { type BalancerConfig, balancerService, readBalancerConfig } from "./config.ts";
import { balancerInspection } from "./fact-names.ts";

/** One request at one balancer. */
interface Visit {
	readonly scene: Scene;
	readonly node: string;
	/** The balancer as the subject of a sentence. */
	readonly subject: string;
	readonly config: BalancerConfig;
	readonly call: LoggedMessage;
	/** Null if it had not answered when the request was stuck. */
	readonly reply: LoggedMessage | null;
	readonly tries: readonly LoggedMessage[];
}

/** With more servers, notes would fill the picture. */
const notedServersMax = 8;

type Servers = SchemaType<typeof balancerInspection>["servers"];

const balancerIn = (state: ClusterState, node: string) =>
	inspected(state, { node, service: balancerService }, balancerInspection);
const serversIn = (state: ClusterState, node: string): Servers => balancerIn(state, node).servers ?? {};
const believedUp = (servers: Servers): readonly string[] =>
	Object.keys(servers).filter((name) => servers[name]?.state === "up");

const reasonOf = (
	{ node, subject }: Visit,
	code: string,
	[headline, detail]: readonly [string, string],
): NodeReason => ({
	code: `balancer.${code}`,
	node,
	headline: `${subject} ${headline}`,
	detail,
});

function arrival({ scene, call }: Visit): Passage {
	const text = scene.nodesOf("crowd").includes(call.from)
		? "A visitor asks for a page."
		: `A request arrives from ${call.from}.`;
	return { text, messages: [call] };
}

function* gaveUp(visit: Visit, reply: LoggedMessage): Telling<Tale> {
	const { scene, node, subject, config, call, tries } = visit;
	let wasBelieved = true;
	for (const { to, atUs } of tries) wasBelieved &&= believedUp(serversIn(yield atUs, node)).includes(to);
	const servers = Object.keys(serversIn(yield reply.atUs, node));
	const tried = [...new Set(tries.map(({ to }) => to))];
	const untried = servers.filter((name) => !tried.includes(name));
	const working = untried.filter((to) => silenceClause(scene, { from: node, to }, reply.atUs) === null);
	const request = call.body();
	const isRepeatable = !isHttpRequest(request) || isIdempotent(request);
	const outcome = tries.some((one) => statusOf(one.reply) === 503) ? "failed" : "got no answer";
	const failure = tries.length === 1 ? `its only try ${outcome}` : `all ${tries.length} tries ${outcome}`;
	const limit = isRepeatable ? "its retry budget is used up" : "the request is not safe to repeat";
	const detail = `because ${failure}${tries.length > config.retries ? "" : `, and ${limit}`}.`;
	const belief = wasBelieved ? ", which it still believes to be up" : "";
	const although = `, although ${serversText(working)} ${working.length === 1 ? "is" : "are"} up`;
	const asker = scene.nodesOf("crowd").includes(call.from) ? "The visitor" : "The client";
	return {
		reasons: [reasonOf(visit, "gaveUp", ["gives up,", detail])],
		path: [
			arrival(visit),
			{ text: `${subject} tries ${serversText(tried)}${belief}.`, messages: tries },
			{ text: `${asker} gets an error${working.length === 0 ? "" : although}.`, messages: [reply] },
		],
		notes: servers.length > notedServersMax ? [] : untried.map((name) => ({ node: name, text: "not tried" })),
	};
}

/** The request waits in the queue, or was refused from there. */
function* foundNoServer(visit: Visit): Telling<Tale | null> {
	const { scene, node, subject, reply, tries } = visit;
	const atUs = Math.min(reply?.endUs ?? scene.stuckUs, scene.untilUs);
	const state = yield atUs;
	const servers = serversIn(state, node);
	const names = Object.keys(servers);
	const up = believedUp(servers);
	if (names.length === 0) return null;
	const outcome = reply === null ? [] : [{ text: `${subject} refuses the request.`, messages: [reply] }];
	const path = [{ ...arrival(visit), messages: [visit.call, ...tries] }, ...outcome];
	const notes =
		names.length > notedServersMax
			? []
			: names.flatMap((name) => (up.includes(name) ? [] : { node: name, text: "taken out" }));
	if (up.length > 0) {
		const { waiting = 0 } = balancerIn(state, node);
		const queue = `its queue holds ${pluralise(waiting, "request")}`;
		const detail = `it has ${pluralise(up.length, "server")} in use, and ${queue}.`;
		const reason = reasonOf(visit, "overloaded", ["finds no server with spare capacity:", detail]);
		const reasons = [reason, ...retryReasons(scene, atUs)];
		return { reasons, path: [...path, loadMeasurement(scene, node, atUs)], notes, atUs };
	}
	const checks = scene.log
		.messages(secondsBefore(atUs, 2), healthMessage)
		.filter((one) => one.from === node && !one.isReply && one.atUs + visit.config.healthTimeoutUs <= atUs);
	const messages = names.flatMap((name) => checks.findLast(({ to }) => to === name) ?? []);
	const isDown = names.every((name) => servers[name]?.state === "down");
	const detail = isDown
		? "all its servers have failed their health checks."
		: "none of its servers is ready for requests.";
	const reason = reasonOf(visit, "noServer", ["has nowhere to send the request:", detail]);
	return {
		reasons: [reason],
		path: [...path, { text: `${subject} keeps checking its servers.`, messages }],
		notes,
		atUs,
	};
}

/** For a try that is still open, or a check on the load of its server. */
function* choseBadly(visit: Visit, attempt: LoggedMessage): Telling<Tale | null> {
	const { scene, node, config } = visit;
	const { to } = attempt;
	const atUs = Math.min(attempt.endUs ?? attempt.atUs, scene.untilUs);
	const server = serversIn(yield atUs, node)[to];
	if (server?.state !== "up") return null;
	const path = [arrival(visit), { messages: [attempt] }];
	if (silenceClause(scene, { from: node, to }, atUs) !== null) {
		const detail = "because its health checks have not taken that server out.";
		return { reasons: [reasonOf(visit, "believesUp", [`still sends requests to ${to},`, detail])], path, atUs };
	}
	const { evidence } = scene.check ?? {};
	const computed = evidence ? scene.log.events(secondsBefore(evidence.atUs, 1), "computeFinished") : [];
	if (evidence?.node !== to || !computed.some(({ index }) => index === evidence.index)) return null;
	const hasRestarted = scene.log.events(secondsBefore(atUs, 2), "nodeBooted").some((boot) => boot.node === to);
	const isSudden = config.slowStartUs === 0 && hasRestarted && server.wentDown > 0;
	if (!isSudden && config.budget.maxUtilisation !== undefined) return null;
	const reason = isSudden
		? reasonOf(visit, "noSlowStart", [
				`gives ${to} its full share right after its restart,`,
				"because slow start is off.",
			])
		: reasonOf(visit, "noLimit", [`keeps sending requests to ${to},`, "because it has no limit on a server's load."]);
	return { reasons: [reason], path: [...path, loadMeasurement(scene, to, evidence.atUs)] };
}

/** @returns null unless every server that it has taken out is running, and failed its check because of a call */
function* tellDeepChecks(visit: Visit, reply: LoggedMessage): Telling<Tale | null> {
	const { scene, node, subject, config } = visit;
	const { log } = scene;
	const atUs = Math.min(reply.endUs ?? reply.atUs, scene.untilUs);
	const isDeep = (name: string): boolean =>
		settingsOf(scene, { node: name, service: "web-server" }, asMap).healthCheck === "deep";
	if (!scene.nodesOf("web-server").some(isDeep)) return null;
	const servers = serversIn(yield atUs, node);
	const down = Object.keys(servers).filter((name) => servers[name]?.state === "down");
	const hasFailed = (call: LoggedMessage, byUs: number): boolean =>
		!hasArrived(call.reply, byUs) || isHttpError(call.reply);
	const fromUs = atUs - config.healthTimeoutUs - (config.healthRule.successes + 1) * config.healthPeriodUs;
	const checks = log.messages({ fromUs, toUs: atUs }, healthMessage);
	const found = down.filter(isDeep).flatMap((to) => {
		const dueUsOf = (check: LoggedMessage): number =>
			Math.min(check.reply?.endUs ?? Number.POSITIVE_INFINITY, check.atUs + config.healthTimeoutUs);
		const check = checks.findLast(
			(one) => one.from === node && one.to === to && dueUsOf(one) <= atUs && hasFailed(one, dueUsOf(one)),
		);
		if (check === undefined || !hasArrived(check, atUs) || silenceClause(scene, check, atUs) !== null) return [];
		const range = { fromUs: check.endUs ?? atUs, toUs: dueUsOf(check) };
		// The calls of a request belong to its trace, and those of a check have none or begin their own.
		const roots = log.spans(range).flatMap(({ id, parentId }) => (parentId === null ? id : []));
		const calls = log
			.messages(range)
			.filter(({ from, spanId }) => from === to && (spanId === null || roots.includes(spanId)));
		const probe = calls.find((one) => one.expectsReply && hasFailed(one, range.toUs));
		return probe === undefined ? [] : { check, probe };
	});
	const { check, probe } = found[0] ?? {};
	if (check === undefined || probe === undefined || found.length < down.length) return null;
	const [its, they] = down.length === 1 ? ["its", "it is"] : ["their", "they are"];
	const callees = serversText([...new Set(found.map((one) => one.probe.to))]);
	const reason = reasonOf(visit, "deepCheck", [
		`has taken out ${serversText(down)}, although ${they} running:`,
		`${its} deep health checks depend on ${callees}.`,
	]);
	const callee = blameCallee(scene, probe, atUs);
	const text = `${check.to} fails its health check, because it gets no good answer from ${probe.to} in time.`;
	return {
		reasons: callee === null ? [reason] : [reason, callee],
		path: [
			{ text, messages: [check, probe] },
			arrival(visit),
			{ text: `${subject} answers with an error.`, messages: [reply] },
		],
		atUs,
	};
}

/** @returns null unless the request was left without a server, because running ones answered their checks too late */
function* tellLateChecks(visit: Visit): Telling<Tale | null> {
	const { scene, node, subject, config, tries, reply } = visit;
	const { healthTimeoutUs, healthPeriodUs, healthRule } = config;
	const atUs = Math.min(reply?.endUs ?? reply?.atUs ?? scene.stuckUs, scene.untilUs);
	const servers = serversIn(yield atUs, node);
	const fromUs = atUs - healthTimeoutUs - (healthRule.successes + 1) * healthPeriodUs;
	const isLate = (check: LoggedMessage): boolean => {
		const dueUs = check.atUs + healthTimeoutUs;
		const isHeard = hasArrived(check, dueUs) && silenceClause(scene, check, dueUs) === null;
		return dueUs <= atUs && isHeard && !hasArrived(check.reply, dueUs);
	};
	const checks = scene.log.messages({ fromUs, toUs: atUs }, healthMessage).filter((one) => one.from === node);
	const late = Object.keys(servers)
		.filter((to) => servers[to]?.state === "down" && silenceClause(scene, { from: node, to }, atUs) === null)
		.flatMap((to) => checks.findLast((check) => check.to === to && isLate(check)) ?? []);
	const check = late.find(({ to }) => to === (tries.at(-1)?.to ?? to));
	if (check === undefined || (tries.length === 0 && believedUp(servers).length > 0)) return null;
	const [they, theyAre] = late.length === 1 ? ["it", "it is"] : ["they", "they are"];
	const reason = reasonOf(visit, "lateCheck", [
		`has taken out ${serversText(late.map(({ to }) => to))}, although ${theyAre} running:`,
		`${they} did not answer a health check within ${formatAccountDuration(healthTimeoutUs)}.`,
	]);
	const callee = blameCallee(scene, check, atUs);
	return {
		reasons: callee === null ? [reason] : [reason, callee],
		path: [
			{ ...arrival(visit), messages: [visit.call, ...tries.slice(-1)] },
			{ text: `${check.to} fails its health check, because it does not answer in time.`, messages: [check] },
			...(reply === null ? [] : [{ text: `${subject} answers with an error.`, messages: [reply] }]),
		],
		atUs,
	};
}

function* explainVisit(scene: Scene): Telling<Tale | null> {
	const { path, stuckUs, check, nodesOf } = scene;
	const calls = path.filter((message) => isHttpCall(message) && nodesOf(balancerService).includes(message.to));
	const replyTo = ({ reply }: LoggedMessage): LoggedMessage | null =>
		reply !== null && reply.atUs <= stuckUs ? reply : null;
	const call = calls.findLast((one) => isHttpError(replyTo(one))) ?? calls.at(-1);
	if (call === undefined || check?.invariant) return null;
	const node = call.to;
	const reply = replyTo(call);
	const within = path.filter(
		({ index, isReply }) => !isReply && index > call.index && index < (reply?.index ?? Number.POSITIVE_INFINITY),
	);
	const tries = within.filter((message) => message.from === node && isHttpCall(message));
	const last = tries.at(-1);
	const config = settingsOf(scene, { node, service: balancerService }, readBalancerConfig);
	const subject = node === balancerService ? "The balancer" : node;
	const visit = { scene, node, subject, config, call, reply, tries };
	const silence = reply === null ? silenceClause(scene, call, stuckUs) : null;
	if (silence !== null && nodesOf(balancerService).length === 1) {
		const reason = { code: "balancer.single", node: call.from, headline: `${call.from} gets no answer:` };
		return { reasons: [{ ...reason, detail: `${silence}, and there is no second balancer.` }] };
	}
	const isUnserved =
		reply !== null && [502, 503].includes(statusOf(reply)) && !hasArrived(last?.reply ?? null, reply.atUs);
	const takenOut = isUnserved ? ((yield* tellDeepChecks(visit, reply)) ?? (yield* tellLateChecks(visit))) : null;
	if (takenOut !== null) return takenOut;
	// A server that has called another node has the deeper reason.
	if (silence !== null || !hasArrived(call, stuckUs) || within.some(({ from }) => from === last?.to)) return null;
	const status = statusOf(reply);
	const isRelayed =
		last !== undefined && hasArrived(last.reply, reply?.atUs ?? stuckUs) && statusOf(last.reply) === status;
	if (last !== undefined && isRelayed && status === 500) {
		const detail = "because it does not retry a request that a server has failed.";
		return { reasons: [reasonOf(visit, "passesError", [`passes on the error of ${last.to},`, detail])] };
	}
	if (reply !== null && last !== undefined && !isRelayed && (status === 502 || status === 504))
		return yield* gaveUp(visit, reply);
	if (status === 503 ? !isRelayed : reply === null && last === undefined)
		return (isUnserved ? null : yield* tellLateChecks(visit)) ?? (yield* foundNoServer(visit));
	return last === undefined ? null : yield* choseBadly(visit, tries.find(({ fate }) => fate === "lost") ?? last);
}

export const balancerStoryteller: Storyteller = { messages: httpWords, explain: explainVisit };

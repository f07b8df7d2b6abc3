/** Why a request fails or is late at a web server that calls other services. Pure. */

import type { SchemaType } from "../../shared/encoding/value-schema.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage, LoggedSpan } from "../../shared/story/story-log.ts";
import type { ClusterState, NodeReason, Passage, Scene, Tale, Telling } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { getMessage } from "../cache/client.ts";
import { whyMissing } from "../cache/story.ts";
import { databaseDependency } from "../common/fact-names.ts";
import { blameCallee, isComputing, isHttpCall, isHttpError, lastSecondText, waitedUs } from "../common/http/story.ts";
import { hasArrived, inspected, reasonAt, secondsBefore, upTo } from "../common/story.ts";
import { serverService } from "../database/fact-names.ts";
import type { WebServerConfig } from "./config.ts";
import { callSpan, type DependencyState } from "./dependency.ts";
import { serverInspection } from "./inspection.ts";

/** From this many attempts for each call, retries are worth naming. */
const multipleMin = 1.5;

type ServerState = Partial<SchemaType<typeof serverInspection>>;

const serverIn = (state: ClusterState, node: string): ServerState =>
	inspected(state, { node, service: "web-server" }, serverInspection);
const dependenciesOf = ({ dependencies = [] }: ServerState): readonly DependencyState[] => dependencies;
const waitersOf = ({ busy, waiting }: DependencyState): number => busy + waiting;

function nodesOfDependency({ plan, nodesOf }: Scene, key: string): readonly string[] {
	if (key === databaseDependency) return nodesOf(serverService);
	return plan.nodes.flatMap((node) => (selectsNode(key, node) ? node.name : []));
}

/** The call with which a request has failed, or else one that took half of its time. */
function findTroubledCall({ log, stuckUs, check }: Scene, request: LoggedMessage): LoggedSpan | undefined {
	const range = { fromUs: request.endUs ?? stuckUs, toUs: Math.min(request.reply?.atUs ?? stuckUs, stuckUs) };
	const parents = new Set([request.spanId]);
	const spans: LoggedSpan[] = [];
	for (const span of log.spans(range, callSpan)) {
		if (span.node !== request.to || !parents.has(span.parentId)) continue;
		parents.add(span.id);
		spans.push(span);
	}
	const endUsOf = ({ endUs }: LoggedSpan): number => Math.min(endUs ?? stuckUs, stuckUs);
	const hasFailed = check?.subject === callSpan || (isHttpError(request.reply) && range.toUs === request.reply?.atUs);
	const failed = spans.findLast(({ status, endUs }) => hasFailed && status === "error" && Number(endUs) <= stuckUs);
	return failed ?? spans.find((span) => 2 * (endUsOf(span) - span.atUs) >= range.toUs - range.fromUs);
}

function whyRefused(node: string, { key, pool }: DependencyState, result: unknown): NodeReason | null {
	if (result === "breakerOpen") {
		const detail = "its circuit breaker is open, because too many attempts have failed.";
		return reasonAt(node, "web.breakerOpen", `${node} does not call ${key}:`, detail);
	}
	const detail = `its pool of ${pluralise(pool, "connection")} is full.`;
	return result === "poolFull" ? reasonAt(node, "web.poolFull", `${node} cannot call ${key}:`, detail) : null;
}

function whyNoWorker(node: string, server: ServerState, dependency: DependencyState): NodeReason | null {
	const { workers, working } = server;
	const count = waitersOf(dependency);
	if (workers === undefined || working !== workers || 2 * count < workers) return null;
	const share =
		count === workers ? `all ${formatThousands(count)}` : `${formatThousands(count)} of ${formatThousands(workers)}`;
	const detail = `${workers === 1 ? "its only one" : share} ${count === 1 ? "waits" : "wait"} for ${dependency.key}.`;
	return reasonAt(node, "web.workersWait", `${node} has no free worker:`, detail);
}

/** @returns null unless retries have multiplied the calls since the earlier state */
function whyMultiplied(node: string, now: DependencyState, earlier: ServerState, atUs: number): NodeReason | null {
	const before = dependenciesOf(earlier).find(({ key }) => key === now.key) ?? { calls: 0, attempts: 0 };
	const [calls, attempts] = [now.calls - before.calls, now.attempts - before.attempts];
	if (calls <= 0 || attempts < multipleMin * calls) return null;
	const counts = `it made ${pluralise(attempts, "attempt")} for ${pluralise(calls, "call")}.`;
	const headline = `The retries of ${node} multiply the load on ${now.key}:`;
	return reasonAt(node, "web.retries", headline, `${lastSecondText(atUs).toLowerCase()}, ${counts}`);
}

/** The attempt that has fared worst: the longest of those that failed, or else of all. */
function worstOf(
	attempts: readonly LoggedMessage[],
	{ callTimeoutUs }: WebServerConfig,
	atUs: number,
): LoggedMessage | undefined {
	const tookUs = (one: LoggedMessage): number => Math.min(waitedUs(one, atUs), callTimeoutUs);
	const byTime = attempts.toSorted((a, b) => tookUs(a) - tookUs(b));
	const hasFailed = ({ reply, atUs: sentUs }: LoggedMessage): boolean =>
		!hasArrived(reply, sentUs + callTimeoutUs) || isHttpError(reply);
	return byTime.findLast(hasFailed) ?? byTime.at(-1);
}

/** The dependency that holds a request up. */
interface Holdup {
	readonly dependency: DependencyState;
	/** How the request's own call has ended; undefined if it has not, or has none. */
	readonly result: unknown;
	/** The request's own attempts. It has none if it was refused, or waits for a worker. */
	readonly own: readonly LoggedMessage[];
	/** Of its own attempts, or else of the server's recent ones. */
	readonly worst: LoggedMessage | undefined;
}

function findHoldup(scene: Scene, request: LoggedMessage, server: ServerState, config: WebServerConfig): Holdup | null {
	const { log, path, stuckUs: atUs } = scene;
	const node = request.to;
	const span = findTroubledCall(scene, request);
	const sent = span === undefined ? [] : path.filter((one) => one.from === node && one.index > span.index);
	const isCalled = ({ key }: DependencyState): boolean =>
		span?.status === "open"
			? nodesOfDependency(scene, key).includes(sent.at(-1)?.to ?? "")
			: key === span?.attributes.to;
	const all = dependenciesOf(server).toSorted((a, b) => waitersOf(b) - waitersOf(a));
	const dependency = all.find(isCalled) ?? all.find((one) => whyNoWorker(node, server, one));
	if (dependency === undefined) return null;
	const callees = nodesOfDependency(scene, dependency.key);
	const isAttempt = (one: LoggedMessage): boolean => one.from === node && one.expectsReply && callees.includes(one.to);
	const own = sent.filter(isAttempt);
	const attempts =
		own.length > 0 ? own : log.messages(upTo(atUs, config.callTimeoutUs + usPerSecond)).filter(isAttempt);
	const result = (span?.endUs ?? Number.POSITIVE_INFINITY) <= atUs ? span?.attributes.result : undefined;
	return { dependency, result, own, worst: worstOf(attempts, config, atUs) };
}

/** Leaves out the request's calls to other dependencies. */
function passagesOf(
	{ path, stuckUs }: Scene,
	request: LoggedMessage,
	{ own, worst }: Holdup,
	reasons: readonly NodeReason[],
): readonly Passage[] {
	const node = request.to;
	const has = (prefix: string): boolean => reasons.some(({ code }) => code.startsWith(prefix));
	const arrival = path.filter((one) => isHttpCall(one) && one.index <= request.index);
	const lookups = has("cache.") ? path.filter((one) => one.from === node && one.name === getMessage) : [];
	const waits =
		worst && has("web.workersWait") ? [{ from: node, to: worst.to, label: "workers wait", sinceUs: stuckUs }] : [];
	const text = `A request reaches ${node}${own.length > 0 && lookups.length > 0 ? ", which tries the cache first" : ""}.`;
	return [
		{ text, messages: arrival },
		own.length > 0
			? { messages: [...lookups, ...own] }
			: { waits, ...(waits.length > 0 && { text: "Calls occupy its workers." }) },
		{ messages: arrival.flatMap(({ reply }) => (reply !== null && isHttpError(reply) ? reply : [])) },
	];
}

/** @param request has arrived at a server with dependencies */
export function* explainCalls(scene: Scene, request: LoggedMessage, config: WebServerConfig): Telling<Tale | null> {
	const { log, stuckUs: atUs } = scene;
	const node = request.to;
	const hasRestarted = log.events(secondsBefore(atUs, 1), "nodeBooted").some((boot) => boot.node === node);
	const earlier = hasRestarted ? {} : serverIn(yield atUs - usPerSecond, node);
	const state = yield atUs;
	const server = serverIn(state, node);
	const holdup = findHoldup(scene, request, server, config);
	if (holdup === null) return null;
	const { dependency, result, worst } = holdup;
	const { key } = dependency;
	const timeout = formatAccountDuration(config.callTimeoutUs);

	const callee = worst === undefined ? null : blameCallee(scene, worst, atUs);
	const isLoaded = key === databaseDependency && worst !== undefined && isComputing(scene, worst.to, atUs);
	const misses = isLoaded ? whyMissing(scene, state, { node, ...config }) : null;
	const retries =
		config.retries === 0 || callee?.code === "call.silent" ? null : whyMultiplied(node, dependency, earlier, atUs);
	const mechanism = misses ?? retries ?? whyNoWorker(node, server, dependency);
	const refusal = whyRefused(node, dependency, result);
	const gaveUp = reasonAt(node, "web.timeout", `${node} gives up on ${key}`, `after its timeout of ${timeout}.`);
	const ranked =
		refusal === null ? [mechanism, callee, result === "timeout" ? gaveUp : null] : [refusal, misses ?? callee];
	const waitsFor = worst?.to ?? nodesOfDependency(scene, key)[0];
	const reasons = ranked
		.filter((reason) => reason !== null)
		.map((reason) => (reason.node === node && waitsFor !== undefined ? { ...reason, waitsFor } : reason));
	// An error alone is for the called server to explain.
	if (reasons.every(({ code }) => code === "call.error")) return null;

	const isLate = worst !== undefined && hasArrived(worst, atUs) && waitedUs(worst, atUs) >= config.callTimeoutUs;
	const text = `The database answers after the timeout of ${timeout}, too late to fill the cache.`;
	const evidence = misses?.code === "cache.cold" && isLate ? [{ text }] : [];
	return { reasons, path: passagesOf(scene, request, holdup, reasons), evidence, atUs };
}

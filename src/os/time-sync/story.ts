/** The stories of clock synchronisation: why a clock is not set, or is set wrongly. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { formatAccountDuration as duration, formatClockReading, skewText } from "../../shared/time-text.ts";
import { hasArrived, listIn, reasonAt, settingsOf, silenceClause, upTo, whichClause } from "../common/story.ts";
import { readTimeConfig, timeSyncService } from "./config.ts";
import { clockSet, timeServed } from "./fact-names.ts";
import { adjustMessage, askMessage } from "./time-sync.ts";
import { synchronisationWorkId } from "./work.ts";

const lookBackPeriods = 4;
const transitUs = ({ atUs, endUs }: LoggedMessage): number => (endUs ?? atUs) - atUs;

/** @param errorUs of the node's clock against the server's, if known */
function explainClock(node: string, atUs: number, scene: Scene, errorUs?: number): Tale | null {
	const { log, check } = scene;
	const [server = ""] = scene.nodesOf(timeSyncService);
	const { periodUs, minDelayUs, mistake, algorithm } = settingsOf(
		scene,
		{ node, service: timeSyncService },
		readTimeConfig,
	);
	const recent = log.messages(upTo(atUs, lookBackPeriods * periodUs), askMessage);
	const asks = recent.filter(({ from, to, isReply }) => !isReply && (from === node || to === node));
	if (silenceClause(scene, { from: node, to: server }, atUs) !== null) {
		const detail = `it needs the time from ${server}, ${whichClause(scene, [server], atUs)}.`;
		const reason = reasonAt(node, "time.noServer", `${node} cannot set its clock:`, detail);
		return {
			reasons: [reason],
			path: [{ messages: asks.filter((ask) => (ask.endUs ?? ask.atUs) < atUs).slice(-1) }],
			atUs,
		};
	}
	const ask = asks.findLast(({ reply }) => hasArrived(reply, atUs));
	if (check === null || !ask?.reply || algorithm === "berkeley") return null;
	const [thereUs, backUs] = [transitUs(ask), transitUs(ask.reply)];
	const text = `${node} asks ${server} for the time. The question takes ${duration(thereUs)}, and the answer ${duration(backUs)}.`;
	const tale = (code: string, detail: string): Tale => ({
		reasons: [reasonAt(node, code, `${node} sets its clock wrongly:`, detail)],
		path: [{ text, messages: [ask] }],
		atUs,
	});
	if (algorithm === "cristian" && mistake === "ignore-travel")
		return tale("time.ignoresTravel", "it does not add the time that the answer was in transit.");
	if (errorUs === undefined) {
		if (algorithm !== "cristian" || Math.min(thereUs, backUs) >= minDelayUs) return null;
		return tale("time.wrongMinimum", `it assumes that every message takes at least ${duration(minDelayUs)}.`);
	}
	// Unequal ways cause an error of half their difference. Anything larger has another cause.
	if (Math.abs(errorUs - (thereUs - backUs) / 2) > Math.abs(errorUs) / 10) return null;
	return tale(
		"time.unequalWays",
		`it assumes that both ways take equally long, which puts it ${duration(Math.abs(errorUs))} off.`,
	);
}

/** Follows a client that gets no time, or else the one whose clock was set furthest from the server's. */
function explainSkew(atUs: number, scene: Scene): Tale | null {
	const { log } = scene;
	const [server = "", ...clients] = scene.nodesOf(timeSyncService);
	const { periodUs, limitUs } = settingsOf(scene, { node: server, service: timeSyncService }, readTimeConfig);
	const range = upTo(atUs, lookBackPeriods * periodUs);
	const running = clients.filter((node) => log.stopOf(node, atUs) === null);
	const latest = new Map(log.facts(range, clockSet).map(({ node, atUs, value }) => [node, value.timeUs - atUs]));
	const stepped = log.events(range, "clockStepped").map(({ node }) => node);
	const unset = running.find((node) => stepped.includes(node)) ?? running.find((node) => !latest.has(node));
	if (unset !== undefined && silenceClause(scene, { from: unset, to: server }, atUs) !== null)
		return explainClock(unset, atUs, scene);
	if (unset !== undefined || stepped.length > 0) return null;
	const served = log.facts(range, timeServed).at(-1);
	const errorUsOf = (node: string): number => (latest.get(node) ?? 0) - (served ? served.value - served.atUs : 0);
	const [node] = running.sort((a, b) => Math.abs(errorUsOf(b)) - Math.abs(errorUsOf(a)));
	// Of two clocks that are too far apart, one has at least half of the error.
	return node && 2 * Math.abs(errorUsOf(node)) >= limitUs ? explainClock(node, atUs, scene, errorUsOf(node)) : null;
}

export const timeSyncStoryteller: Storyteller = {
	messages: {
		[askMessage]: ({ isReply, body }) => {
			if (!isReply) return { label: "what time is it?" };
			const [, sentUs] = listIn(body());
			return {
				label: "the time",
				...(typeof sentUs === "number" && { stampedLabel: `it is ${formatClockReading(sentUs)}` }),
			};
		},
		[adjustMessage]: ({ body }) => {
			const deltaUs = body();
			const amount = typeof deltaUs === "number" ? skewText(deltaUs) : "";
			return { label: "correction", phrase: "a correction", stampedLabel: `correction ${amount}`.trim() };
		},
	},
	explain(scene) {
		const { check, request, stuckUs } = scene;
		const { node = request?.asker, atUs = stuckUs } = check?.evidence ?? {};
		if (check?.invariant === "time.skewLimited") return explainSkew(atUs, scene);
		const isOwn = check?.invariant === "time.boundKept" || request?.workId === synchronisationWorkId;
		return isOwn && node ? explainClock(node, atUs, scene) : null;
	},
};

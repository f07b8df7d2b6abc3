/** Words for the messages of contract.ts, the measurement of an overload, and why a called node is late. Pure. */

import { asMap } from "../../../shared/encoding/plain-value.ts";
import { pluralise } from "../../../shared/plural.ts";
import type { LoggedMessage } from "../../../shared/story/story-log.ts";
import type { MessageWording, NodeReason, Passage, Scene } from "../../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../../shared/time-text.ts";
import { formatThousands, usPerSecond } from "../../../shared/units.ts";
import { hasArrived, reasonAt, secondsBefore, silenceClause } from "../story.ts";
import { healthMessage, requestMessage } from "./contract.ts";
import { errorStatusMin } from "./request-rules.ts";

/** A shorter wait explains no failure. */
const slowUsMin = 20_000;
/** The longest chain of calls that is followed. */
const depthMax = 8;

/** 0 without a valid answer. */
export const statusOf = (reply: LoggedMessage | null): number => Number(asMap(reply?.body()).status) || 0;

export const isHttpError = (reply: LoggedMessage | null): boolean => statusOf(reply) >= errorStatusMin;

export const isHttpCall = ({ name, isReply }: LoggedMessage): boolean => name === requestMessage && !isReply;

const answerWords: MessageWording = (reply) =>
	isHttpError(reply) ? { label: `error ${statusOf(reply)}`, isRefusal: true } : { label: "OK" };

export const httpWords: { readonly [name: string]: MessageWording } = {
	[requestMessage]: (message) => (message.isReply ? answerWords(message) : { label: "request", phrase: "a request" }),
	[healthMessage]: (message) =>
		message.isReply ? answerWords(message) : { label: "health check", phrase: "a health check" },
};

export const lastSecondText = (atUs: number): string => (atUs < usPerSecond ? "So far" : "In the last second");

export function loadMeasurement({ log }: Scene, node: string, atUs: number): Passage {
	const messages = log.messages(secondsBefore(atUs, 1), requestMessage).filter((message) => message.atUs <= atUs);
	const askedCount = messages.filter((message) => message.to === node && !message.isReply).length;
	const servedCount = messages.filter((one) => one.from === node && one.isReply && !isHttpError(one)).length;
	return {
		text: `${lastSecondText(atUs)}, ${node} was sent ${pluralise(askedCount, "request")} and served ${formatThousands(servedCount)}.`,
	};
}

/** Whether the node's processor has worked for at least half of the last second. */
export function isComputing({ plan, log }: Scene, node: string, atUs: number): boolean {
	const finished = log.events(secondsBefore(atUs, 1), "computeFinished").filter((event) => event.node === node);
	const busyUs = finished.reduce((sum, event) => sum + event.atUs - Number(event.fields.startedUs), 0);
	return 2 * busyUs >= usPerSecond * (plan.nodes.find(({ name }) => name === node)?.cores ?? 1);
}

/** From the sending of a call to the arrival of its reply, or to a time. */
export const waitedUs = ({ atUs: sentUs, reply }: LoggedMessage, atUs: number): number =>
	(hasArrived(reply, atUs) ? (reply?.endUs ?? atUs) : atUs) - sentUs;

/**
 * Why a call has failed or is late. A node that waits for a call of its own is not to blame, so that call is followed.
 * @returns null if the log does not show it
 */
export function blameCallee(scene: Scene, call: LoggedMessage, atUs: number, depth = 0): NodeReason | null {
	const { log } = scene;
	const { to: node, reply } = call;
	const silence = silenceClause(scene, call, atUs);
	if (silence !== null) return reasonAt(node, "call.silent", `${silence}.`, "");
	const arrivedUs = call.endUs ?? atUs;
	const hasRestarted = log.events({ fromUs: arrivedUs, toUs: atUs }, "nodeBooted").some((boot) => boot.node === node);
	if (!hasArrived(call, atUs) || hasRestarted || depth === depthMax) return null;
	const recent = log
		.messages(secondsBefore(atUs, 1))
		.filter((one) => one.atUs > atUs - usPerSecond && one.atUs <= atUs);
	const asked = recent.filter(({ to, expectsReply }) => to === node && expectsReply).length;
	const answered = recent.filter(({ from, isReply }) => from === node && isReply).length;
	const heldUs = Math.min(reply?.atUs ?? atUs, atUs) - arrivedUs;
	const isBusy = isComputing(scene, node, atUs);
	if (isBusy && asked > answered && heldUs >= slowUsMin) {
		const load = `it was sent ${pluralise(asked, "request")} and answered ${formatThousands(answered)}.`;
		return reasonAt(node, "call.overloaded", `${node} is overloaded:`, `in the last second, ${load}`);
	}
	const inner = recent.find(
		(one) => one.from === node && one.expectsReply && (waitedUs(one, atUs) >= slowUsMin || isHttpError(one.reply)),
	);
	if (inner !== undefined && !isBusy) return blameCallee(scene, inner, atUs, depth + 1);
	if (hasArrived(reply, atUs) && isHttpError(reply))
		return reasonAt(node, "call.error", `${node} answers ${call.from} with error ${statusOf(reply)}.`, "");
	const detail = `it keeps a request of ${call.from} waiting for ${formatAccountDuration(heldUs)}.`;
	return heldUs < slowUsMin ? null : reasonAt(node, "call.slow", `${node} is slow:`, detail);
}

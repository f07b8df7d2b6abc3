/** Words for the messages of contract.ts, and the measurement of an overload. Pure. */
import { asMap } from "../../../shared/encoding/plain-value.ts";
import { pluralise } from "../../../shared/plural.ts";
import type { LoggedMessage } from "../../../shared/story/story-log.ts";
import type { MessageWording, Passage, Scene } from "../../../shared/story/storyteller.ts";
import { formatThousands, usPerSecond } from "../../../shared/units.ts";
import { secondsBefore } from "../story.ts";
import { healthMessage, requestMessage } from "./contract.ts";

const errorStatusMin = 400;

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

export function loadMeasurement({ log }: Scene, node: string, atUs: number): Passage {
	const messages = log.messages(secondsBefore(atUs, 1), requestMessage).filter((message) => message.atUs <= atUs);
	const askedCount = messages.filter((message) => message.to === node && !message.isReply).length;
	const servedCount = messages.filter((one) => one.from === node && one.isReply && !isHttpError(one)).length;
	const period = atUs < usPerSecond ? "So far" : "In the last second";
	return {
		text: `${period}, ${node} was sent ${pluralise(askedCount, "request")} and served ${formatThousands(servedCount)}.`,
	};
}

/**
 * The text that a learning platform stores: `quorate:VERSION:COUNTER:BODY`. The counter makes every attempt differ,
 * because a platform may not resend an unchanged value. See docs/reference/progress-format.md. Pure.
 */

/** The length of `cmi.suspend_data` that every SCORM 2004 platform must store. */
export const copyCharsMax = 64_000;
const headerCharsMax = 32;
export const bodyCharsMax = copyCharsMax - headerCharsMax;

const version = 1;

export interface CopyText {
	readonly counter: number;
	/** Empty if there is no work. */
	readonly body: string;
}

export const unreadableCopies = ["damaged", "newer"] as const;
export type UnreadableCopy = (typeof unreadableCopies)[number];

export const formatCopy = ({ counter, body }: CopyText): string => `quorate:${version}:${counter}:${body}`;

/** @param text null if the platform failed to return it */
export function parseCopy(text: string | null): CopyText | UnreadableCopy {
	if (text === null) return "damaged";
	if (text === "") return { counter: 0, body: "" };
	if (Number(/^quorate:(\d+):/.exec(text)?.[1]) > version) return "newer";
	const [, counter, body] = new RegExp(`^quorate:${version}:(\\d{1,15}):(.+)$`).exec(text) ?? [];
	return body === undefined || body.length > bodyCharsMax ? "damaged" : { counter: Number(counter), body };
}

/** UI strings for the chat in lessons. */
import { oneLine } from "../../../shared/events/preview.ts";
import { pluralise } from "../../../shared/plural.ts";

const captionCharsMax = 20;
const sample = "At the cinema! [1, 1, 0]";

const counts = (vector: readonly number[]): string => `[${vector.join(", ")}]`;

export const lessonChatStrings = {
	messages: { sample, noun: ["message", "messages"] },
	/** Without the vector clock if that does not fit. */
	withVector(text: string, vector: readonly number[] | undefined): string {
		const whole = vector === undefined ? text : `${text} ${counts(vector)}`;
		return whole.length <= sample.length ? whole : text;
	},
	describe: (text: string, sender: string, state: string) => `“${text}” from ${sender}: ${state}`,
	describeHeld: (text: string) => `“${text}”, held back`,
	legend: { own: "its own message", received: "received", early: "shown too early", held: "held back" },
	seen: (vector: readonly number[]) => `has seen ${counts(vector)}`,
	early: (count: number) => `showed ${count} too early`,
	post: (text: string) => `“${oneLine(text, captionCharsMax)}”`,
	counts,
	waitsFor(heldCount: number, names: readonly string[]): readonly string[] {
		const held = `${pluralise(heldCount, "message")} held back`;
		const waiting = `waits for ${names.join(", ")}`;
		return heldCount === 1 ? [`held back: ${waiting}`, waiting, held] : [`${heldCount} held back: ${waiting}`, held];
	},
} as const;

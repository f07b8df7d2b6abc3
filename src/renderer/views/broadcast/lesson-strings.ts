/** UI strings for the chat drawing in lessons. */
import { plural } from "../../strings/words.ts";

export const lessonChatStrings = {
	label: "What each node has read, in its order",
	noMessages: "Nothing shown yet",
	ownMessage: "wrote",
	vector: (counts: readonly number[]) => `clock [${counts.join(", ")}]`,
	heldBack: (count: number) => `${plural(count, "message")} held back`,
	waitsFor: (names: readonly string[]) => `waits for ${names.join(", ")}`,
	early: "too early",
} as const;

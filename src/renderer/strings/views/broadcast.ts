/** UI strings for the broadcast view. */
import { plural } from "../words.ts";

export const broadcastStrings = {
	title: "Broadcast",
	description: "Each column shows the messages of one node, in their order of delivery.",
	inOrder: "Every message came after its cause",
	tooEarly: (count: number) => `${plural(count, "message")} delivered before ${count === 1 ? "its cause" : "their causes"}`,
	counts: (delivered: number, expected: number) => `${delivered} of ${plural(expected, "delivery", "deliveries")}`,
	order: "Messages of each node, latest last",
	earlier: (count: number) => `${count} earlier`,
	nothing: "none yet",
	question: "?",
	answer: "↳",
	own: ", its own message",
	early: (cause: string) => `before ${cause}`,
	by: (sender: string) => `by ${sender}`,
	cost: "Deliveries per message, on average",
	formula: "N − 1",
	legend: { question: "question", answer: "answer", own: "own message", early: "delivered before its cause" },
} as const;

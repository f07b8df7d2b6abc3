/** The words of a ping's story. Its path shows why it failed. Pure. */
import type { Storyteller } from "../../shared/story/storyteller.ts";
import { echoMessage } from "./ping.ts";

export const pingStoryteller: Storyteller = {
	messages: { [echoMessage]: ({ isReply }) => (isReply ? { label: "echo" } : { label: "ping", phrase: "a ping" }) },
};

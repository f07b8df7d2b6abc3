/** UI strings for the chat drawing in lessons. */
export const lessonChatStrings = {
	label: "What each node has read, in its order",
	noMessages: "No messages yet",
	ownMessage: "wrote",
	early: "too early",
} as const;

/** UI strings that ask for a click on the drawing. */
import { capitalise } from "../../../../shared/check/check-sentence.ts";

export const invitationStrings = {
	otherEffect: (target: string) => `disturb ${target}`,
	reset: (target: string) => `repair ${target}`,
	/** Without a number, because some of the targets may be folded or hidden. */
	pronoun: (count: number) => (count === 1 ? "it" : count === 2 ? "both" : "all of them"),
	anyOf: (names: readonly string[]) =>
		names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`,
	link: (ends: readonly string[]) => `the link between ${ends.join(" and ")}`,
	markedNodes: "one of the marked nodes",
	markedLinks: "one of the marked links",
	click: (target: string, effect: string) => `click ${target} to ${effect}`,
	inAnotherRun: (request: string) => `${request} in a new run`,
	request: (request: string) => `${capitalise(request)}.`,
	afterAnswer: (request: string) => `Answer the question, then ${request}.`,
	tooEarly: (request: string) => `Not yet: answer the question first. Then ${request}.`,
	otherNode: (name: string) => `That is ${name}.`,
	otherPart: "Not that one.",
} as const;

/** UI strings that ask for a click on the drawing. */
import { capitalise } from "../../../../shared/check/check-sentence.ts";
import type { CommandKind } from "../../../../shared/command/command.ts";

/** @param target "it", "both" or "all 5" */
type Effect = (target: string) => string;

const effects: { readonly [kind in CommandKind]?: Effect } = {
	crash: (target) => `crash ${target}`,
	restart: (target) => `restart ${target}`,
	pause: (target) => `pause ${target}`,
	resume: (target) => `resume ${target}`,
	slow: (target) => `slow ${target} down`,
	failRequests: (target) => `make ${target} answer with errors`,
	clockStep: (target) => `give ${target} the wrong time`,
	clockDrift: (target) => `give ${target} a clock that drifts`,
	wipe: (target) => `wipe ${target}`,
	failDrive: (target) => `make ${target} lose a drive`,
	fillDisk: (target) => `give ${target} a full disk`,
	freeDisk: (target) => `give ${target} free disk space`,
	slowDisk: (target) => `give ${target} a slow disk`,
	cut: (target) => `cut ${target}`,
	hold: (target) => `make ${target} hold messages back`,
	heal: (target) => `heal ${target}`,
	setLink: (target) => `disturb ${target}`,
	partition: (target) => `cut ${target} off from the others`,
};

export const invitationStrings = {
	effects,
	otherEffect: (target: string) => `disturb ${target}`,
	reset: (target: string) => `repair ${target}`,
	pronoun: (count: number) => (count === 1 ? "it" : count === 2 ? "both" : `all ${count}`),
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

/** Describes the commands of a task for students and teachers: an attempt, or the solution. Pure. */
import { askedNode, askedText } from "../../shared/command/command-grammar.ts";
import { formatDurationText } from "../../shared/time-text.ts";
import type { BlockOf } from "../lesson/lesson.ts";

export interface DelayedCommand {
	/** Since the start of the task. */
	readonly delayUs: number;
	readonly command: string;
}

/** A shorter gap only keeps commands in order. */
const gapUsMin = 1_000;

/** Control characters stay escaped. */
function unescapeRequest(request: string): string {
	return request.replaceAll(/\\(?:u[\da-f]{4}|["\\])/gi, (escaped) => {
		const character: string = JSON.parse(`"${escaped}"`);
		return /\p{C}/u.test(character) ? escaped : character;
	});
}

/** Such as: crash b4; type “cat plan.txt”. */
export function describeCommands({ lineTurnUs }: BlockOf<"task">, commands: readonly DelayedCommand[]): string {
	// The time between typed lines is the computer's, not the student's choice.
	const isAtTerminal = lineTurnUs !== undefined;
	let previousUs = 0;
	const describe = ({ delayUs, command }: DelayedCommand, index: number): string => {
		const gapUs = delayUs - previousUs;
		previousUs = Math.max(previousUs, delayUs);
		const request = isAtTerminal || askedNode(command) === "laptop" ? askedText(command) : null;
		const action = request === null ? command : `type “${unescapeRequest(request)}”`;
		if (isAtTerminal || gapUs < gapUsMin) return action;
		const gap = formatDurationText(gapUs);
		return index === 0 ? `after ${gap}, ${action}` : `${gap} later, ${action}`;
	};
	return commands.map(describe).join("; ");
}

/** How much simulation time passes after a student's commands in a task. Pure. */
import { askedText } from "../../../shared/command/command-grammar.ts";
import type { Move } from "./lesson-work.ts";
import type { TaskClock } from "./progress.ts";

export const isTypedLine = (commandLine: string): boolean => askedText(commandLine) !== null;

const isBackgroundLine = (commandLine: string): boolean => askedText(commandLine)?.trimEnd().endsWith("&") === true;

function turnDurationsUs(lastLine: string | undefined, clock: TaskClock): readonly number[] {
	if (lastLine === undefined) return [clock.waitUs];
	const { turnUs, lineTurnUs, backgroundTurnUs } = clock;
	if (lineTurnUs === undefined || !isTypedLine(lastLine)) return [turnUs];
	return backgroundTurnUs !== undefined && isBackgroundLine(lastLine) ? [lineTurnUs, backgroundTurnUs] : [lineTurnUs];
}

/**
 * The advances that follow commands which are given together. Without commands, the student lets time pass. The replay
 * ends a `lineTurnUs` early, once the line has its answer.
 */
export function turnAfter(blockKey: string, commandLines: readonly string[], clock: TaskClock): readonly Move[] {
	const durationsUs = turnDurationsUs(commandLines.at(-1), clock);
	return durationsUs.map((durationUs) => ({ kind: "advance", block: blockKey, durationUs }));
}

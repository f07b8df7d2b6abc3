/** Tells the `download` and `edit` lines that the user has just typed from those of a replay or a script. Pure. */
import type { TerminalLine } from "./transcript.ts";

export interface AwaitedLine {
	readonly laptop: number;
	readonly line: string;
	/** An answer up to this time belongs to an earlier line. */
	readonly afterUs: number;
	/** For `edit`: the line of the file to show. */
	readonly cursorLine?: number;
	/** For `edit`: the file gets a tab, which is not selected. */
	readonly staysBehind?: boolean;
}

type Line = Pick<TerminalLine, "line" | "phase" | "atUs" | "isScripted">;

/** Gives each awaited line at most one answer, and each answer to at most one of them. */
export function matchAnswers<Awaited extends AwaitedLine, Answered extends Line>(
	awaited: readonly Awaited[],
	{ laptop, lines }: { readonly laptop: number; readonly lines: readonly Answered[] },
): { readonly answered: ReadonlyMap<Answered, Awaited>; readonly remaining: readonly Awaited[] } {
	const answered = new Map<Answered, Awaited>();
	const remaining: Awaited[] = [];
	for (const typed of awaited) {
		const isSame = ({ line }: Line): boolean => typed.laptop === laptop && line === typed.line;
		const afterUs = Math.max(typed.afterUs, [...answered.keys()].findLast(isSame)?.atUs ?? 0);
		const answer = lines.find(
			(line) => isSame(line) && line.phase === "answered" && !line.isScripted && line.atUs > afterUs,
		);
		if (answer === undefined) remaining.push({ ...typed, afterUs });
		else answered.set(answer, typed);
	}
	return { answered, remaining };
}

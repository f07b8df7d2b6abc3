/** Tells the `download` lines that the user has just typed from those of a replay or a script. Pure. */
import type { TerminalLine } from "./transcript.ts";

export interface AwaitedDownload {
	readonly laptop: number;
	readonly line: string;
	/** An answer up to this time belongs to an earlier line. */
	readonly afterUs: number;
}

type Line = Pick<TerminalLine, "line" | "phase" | "atUs" | "isScripted">;

/** Gives each awaited line at most one answer, and each answer to at most one of them. */
export function matchAnswers<Awaited extends AwaitedDownload, Answered extends Line>(
	awaited: readonly Awaited[],
	{ laptop, lines }: { readonly laptop: number; readonly lines: readonly Answered[] },
): { readonly answered: readonly Answered[]; readonly remaining: readonly Awaited[] } {
	const answered: Answered[] = [];
	const remaining: Awaited[] = [];
	for (const download of awaited) {
		const isSame = ({ line }: Line): boolean => download.laptop === laptop && line === download.line;
		const afterUs = Math.max(download.afterUs, answered.findLast(isSame)?.atUs ?? 0);
		const answer = lines.find(
			(line) => isSame(line) && line.phase === "answered" && !line.isScripted && line.atUs > afterUs,
		);
		if (answer === undefined) remaining.push({ ...download, afterUs });
		else answered.push(answer);
	}
	return { answered, remaining };
}

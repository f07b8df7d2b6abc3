/** Services deliberately stop their node when a disk operation fails, with an error that ends in the reason. Pure. */

const diskFailurePattern = /: (full|readError|notFound|corrupt|dead)$|: the drive has failed,/;

/** Why a node stopped with this error text, or null if its disk was not the cause. */
export function diskStopCause(errorText: string): "full" | "failed" | null {
	// The errors of programs and processes have several lines, and quote text that a program has chosen.
	const match = errorText.includes("\n") ? null : diskFailurePattern.exec(errorText);
	return match === null ? null : match[1] === "full" ? "full" : "failed";
}

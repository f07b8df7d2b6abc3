/** The explanation of a judge program. Its first line says what is wrong, and any further lines are its evidence. Pure. */

export const judgeInvariantName = "program.judge";

export function splitExplanation(text: string): { readonly reason: string; readonly evidence: readonly string[] } {
	const [reason = "", ...evidence] = text.trimEnd().split(/\r?\n/);
	return { reason, evidence };
}

/** Asks the simulator for the moments of a walkthrough, and completes its sentences. Pure. */
import { createCodeTest, escapeMarkdown } from "../lesson-text.ts";
import type { BlockProgress } from "../progress.ts";
import { fillPlaceholdersAt, type Simulated } from "../simulation.ts";
import { type FoundWalkthrough, namePattern } from "./walkthrough.ts";

export interface ResolvedWalkthrough extends FoundWalkthrough {
	/** Markdown, one for each moment. */
	readonly sentences: readonly string[];
}

function fillNames(markdown: string, names: FoundWalkthrough["names"]): string {
	const isInCode = createCodeTest(markdown);
	return markdown.replace(namePattern, (name, offset: number) => {
		const value = names[name] ?? "–";
		return isInCode(offset) ? value.replace(/[`{}]/g, "") : escapeMarkdown(value);
	});
}

/** @returns the walkthrough, or the reason why the run does not have its events */
export function* resolveWalkthrough({ block, walked: point }: BlockProgress): Simulated<ResolvedWalkthrough | string> {
	if (block.kind !== "walkthrough" || point === null) return "there is no run to walk through";
	const { walkthrough, text } = yield { kind: "walkthrough", point, block };
	if (walkthrough === undefined) return text;
	const sentences: string[] = [];
	for (const [index, { atUs }] of walkthrough.moments.entries()) {
		// A run point excludes the events at its time.
		const filled = yield* fillPlaceholdersAt(block.sentences[index]?.text ?? "", { ...point, atUs: atUs + 1 });
		sentences.push(fillNames(filled, walkthrough.names));
	}
	return { ...walkthrough, sentences };
}

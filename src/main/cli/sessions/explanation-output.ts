/** Runs and prints an explanation in the terminal, for `why`, `replay --summary` and `export`. */

import {
	earlyFindings,
	explanationBlocks,
	explanationHeading,
	explanationNotes,
	type Paragraph,
} from "../../../engine/why/explanation-text.ts";
import type { Explanation } from "../../../shared/batch/explanation.ts";
import { reasonText, type Story } from "../../../shared/story/story.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { ExplainOptions } from "../../batch/why/explain-session.ts";
import { printable } from "../format.ts";
import { withInterruptSignal } from "../interrupts.ts";
import { Progress } from "../progress.ts";
import type { Terminal } from "../terminal.ts";

/** Shows the progress of the experiments and each cause as soon as it is known, and lets Ctrl-C cancel them. */
export function withExperimentProgress<Result>(
	terminal: Terminal,
	explain: (options: Pick<ExplainOptions, "signal" | "onProgress" | "onPartial">) => Promise<Result>,
): Promise<{ readonly explanation: Result; readonly isCancelled: boolean }> {
	const progress = new Progress(terminal, "runs");
	const onProgress = (runCount: number, runsMax: number): void =>
		progress.showText(`Looking for the cause: ${runCount} of at most ${runsMax} runs done`);
	const announced = new Set<string>();
	const onPartial = (partial: Explanation): void => {
		for (const { key, text } of earlyFindings(partial)) {
			if (!announced.has(key)) progress.showFinding(printable(text));
			announced.add(key);
		}
	};
	return withInterruptSignal(terminal, async (signal) => {
		const explanation = await explain({ signal, onProgress, onPartial }).finally(() => progress.end());
		return { explanation, isCancelled: signal.aborted };
	});
}

function storyParagraph({ title, atUs, sentences, reasons }: Story): Paragraph {
	return {
		text: `${title} (at ${formatAccountTime(atUs)}):`,
		items: [...sentences.map(({ text }) => text), ...reasons.map(reasonText)],
	};
}

function printParagraphs(paragraphs: readonly Paragraph[], indent: string, terminal: Pick<Terminal, "line">): void {
	for (const { text, items = [] } of paragraphs) {
		terminal.line(`${indent}${printable(text)}`);
		for (const item of items) terminal.line(`${indent}  ${printable(item)}`);
	}
}

export function printExplanation(explanation: Explanation, terminal: Pick<Terminal, "line" | "style">): void {
	const blocks = explanationBlocks(explanation);
	if (blocks.length > 0) terminal.line(terminal.style(explanationHeading(explanation), "bold"));
	for (const { failures, stories, paragraphs, decisions, measurements } of blocks) {
		for (const { heading, detail } of failures) {
			terminal.line(`  ${terminal.style(printable(heading), "red")}`);
			if (detail !== "") terminal.line(terminal.style(`    Found: ${printable(detail)}`, "dim"));
		}
		printParagraphs([...stories.map(storyParagraph), ...decisions, ...paragraphs], "    ", terminal);
		if (measurements.length > 0) terminal.line("    Measurements:");
		printParagraphs(measurements, "      ", terminal);
		terminal.line();
	}
	for (const note of explanationNotes(explanation)) terminal.line(blocks.length > 0 ? `  ${note}` : note);
}

/** The last step of `quorate mark`: compares the class's answers, and writes the teacher's page of similar ones. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import type { ClassResults } from "../../../teaching/marking/class-results.ts";
import { collectAnswers } from "../../../teaching/marking/similarity/class-answers.ts";
import { compareAnswers } from "../../../teaching/marking/similarity/compare-answers.ts";
import { similarityText } from "../../../teaching/marking/similarity/report.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import type { ClassMarking } from "../../teaching/marking/class-marking.ts";
import { renderSimilarityPage } from "../../teaching/marking/similarity-page.ts";
import { printable } from "../format.ts";
import type { Terminal } from "../terminal.ts";

const printedPairsMax = 20;

/** Prints nothing if no answers are similar. */
export function reportSimilarAnswers(
	{ key, folder }: Pick<ClassMarking, "key" | "folder">,
	results: ClassResults,
	terminal: Terminal,
): void {
	const report = compareAnswers(collectAnswers(results, key));
	const { pairs, notes } = report;
	const isEmpty = pairs.length + notes.length === 0;
	const path = join(folder, "similar-answers.html");
	// An earlier page must not keep naming students.
	if (!isEmpty || existsSync(path))
		replaceFileSync(path, renderSimilarityPage(report, key.assignment.title), { isDurable: false });
	if (isEmpty) return;
	const findings = pairs
		.slice(0, printedPairsMax)
		.map((pair) => `${similarityText.students(pair)}: ${similarityText.finding(pair)}`);
	for (const line of [...findings, ...notes])
		terminal.line(`${terminal.style("SIMILAR", "yellow")} ${printable(line)}`);
	terminal.line(`${path}: ${pluraliseUngrouped(pairs.length, "pair")}, side by side. ${similarityText.caution}`);
}

/** Tells the outcome of each line that a user types. Pure. */
import type { Narrator } from "../../shared/overview/narration.ts";
import { RecentMap } from "../../shared/overview/recent-map.ts";
import { quoted, spanText } from "../../shared/overview/turning-point-text.ts";
import { lineTyped } from "./fact-names.ts";

const answerCharsMax = 200;

/** Only the first line is quoted, so one that ends with a colon is joined with the line that it introduces. */
const joinHeadings = (answer: string): string => answer.replaceAll(/:\n */g, ": ");

export const shellNarrator: Narrator = {
	services: ["shell"],
	isTellingAnswers: true,
	start(run) {
		const typedTimesUs = new RecentMap<string, number>();
		run.onFact(lineTyped, ({ key, line, answer, ok }, { node, name, atUs }) => {
			const command = quoted(line, 60);
			const id = `${node} ${key}`;
			if (answer === null) {
				typedTimesUs.set(id, atUs);
				return;
			}
			const typedUs = typedTimesUs.get(id);
			typedTimesUs.delete(id);
			const duration = typedUs === undefined ? "" : ` after ${spanText(atUs - typedUs)}`;
			run.tell({
				topic: ok ? "shell commands" : "failed shell commands",
				tone: ok ? "progress" : "problem",
				importance: ok ? "normal" : "major",
				text: `${command} on ${name} ${ok ? "finished" : "failed"}`,
				detail: answer === "" ? duration : `${duration}: ${quoted(joinHeadings(answer), answerCharsMax)}`,
				label: `${quoted(line, 26)} ${ok ? "done" : "failed"}`,
			});
		});
	},
};

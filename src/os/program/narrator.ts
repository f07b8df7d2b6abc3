/**
 * Reports the errors that users' programs log, the leaders that they report, and the verdict of a judge. Their crashes
 * need no narrator. Pure.
 */
import type { Narrator, Source } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { splitExplanation } from "../../shared/program/judge-report.ts";
import { programService } from "../../shared/program/program.ts";
import { judgeFailedFact, judgePassedFact, leaderReported } from "./fact-names.ts";

export const programNarrator: Narrator = {
	start(run) {
		run.onLog(programService, ({ text, isError }) => {
			if (!isError) return;
			const [firstLine = ""] = /^.*/.exec(text) ?? [];
			run.tell({
				topic: "logged errors",
				tone: "problem",
				importance: "minor",
				text: `${who} logged an error`,
				commonText: "a program logged an error",
				detail: `: ${quoted(firstLine)}`,
			});
		});
		run.onFact(leaderReported, ({ term }) =>
			run.tell({
				topic: "elections",
				tone: "progress",
				text: `${who} became the leader`,
				pluralText: `each of ${who} became the leader`,
				detail: ` of term ${term}`,
				label: `${who} leads term ${term}`,
			}),
		);
		const topic = "verdicts";
		const judgeOn = ({ name }: Source): string => (name === "judge" ? "the judge" : `the judge on ${who}`);
		run.onFact(judgeFailedFact, (explanation, source) =>
			run.tell({
				topic,
				tone: "problem",
				importance: "major",
				text: `${judgeOn(source)} reported a failure`,
				detail: `: ${quoted(splitExplanation(explanation).reason, 200)}`,
			}),
		);
		run.onFact(judgePassedFact, (_value, source) =>
			run.tell({ topic, tone: "progress", text: `${judgeOn(source)} reported success` }),
		);
	},
};

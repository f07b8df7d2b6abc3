/** Tells the outcome of each line that a user types. Pure. */

import type { CommandOwner } from "../../shared/command/command-owners.ts";
import type { Narrator } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { PendingWork } from "../common/period-narration.ts";
import { lineTyped } from "./fact-names.ts";

const answerCharsMax = 200;

/** Only the first line is quoted, so one that ends with a colon is joined with the line that it introduces. */
const joinHeadings = (answer: string): string => answer.replaceAll(/:\n */g, ": ");

export const shellNarrator: Narrator = {
	isTellingAnswers: true,
	start(run) {
		const pending = new PendingWork(run, {
			predicate: "had got no answer",
			subjectNoun: "commands",
			label: "no answer",
		});
		// The numbers of lines begin again after a crash.
		const crashIndices = new Map<number, number>();
		run.onEvent("nodeCrashed", (_event, { node, index }) => crashIndices.set(node, index));
		const owners = new RecentMap<string, CommandOwner | null>();
		const askTimesUs = new Map<number, number>();
		run.onEvent("asked", (_event, { node, atUs }) => askTimesUs.set(node, atUs));
		/** In free play a shell repeats its routine for ever, so such a line is reported only when its outcome changes. */
		const routineIds = new RecentMap<string, true>();
		const routineOutcomes = new RecentMap<string, boolean>();
		run.onFact(lineTyped, ({ key, line, answer, ok }, source) => {
			const { node, name, atUs } = source;
			const command = quoted(line, 60);
			const id = `${node} ${crashIndices.get(node)} ${key}`;
			if (answer === null) {
				const isRoutine = run.plan.freePlay !== undefined && askTimesUs.get(node) !== atUs;
				if (isRoutine) routineIds.set(id, true);
				owners.set(id, isRoutine ? null : run.ownerOfAsk(node, line));
				pending.begin(id, `${command} on ${name}`, source);
				return;
			}
			const typedUs = pending.end(id);
			if (routineIds.delete(id)) {
				if (routineOutcomes.get(`${node} ${line}`) === ok) return;
				routineOutcomes.set(`${node} ${line}`, ok);
			}
			const duration = typedUs === undefined ? "" : ` after ${formatAccountDuration(atUs - typedUs)}`;
			run.tell({
				topic: ok ? "shell commands" : "failed shell commands",
				tone: ok ? "progress" : "problem",
				importance: ok ? "normal" : "major",
				text: `${command} on ${name} ${ok ? "finished" : "failed"}`,
				detail: answer === "" ? duration : `${duration}: ${quoted(joinHeadings(answer), answerCharsMax)}`,
				label: `${quoted(line, 26)} ${ok ? "done" : "failed"}`,
				owner: owners.get(id) ?? null,
			});
		});
	},
};

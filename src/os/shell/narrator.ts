/** Tells the outcome of each line that a user types, unless the shell refused it as a mistake. Pure. */

import type { CommandOwner } from "../../shared/command/command-owners.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { Narrator, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { quoted, quotedAnswer } from "../../shared/narration/turning-point-text.ts";
import { formatLineDuration } from "../../shared/time-text.ts";
import { PendingWork } from "../common/period-narration.ts";
import { ExperienceNarration } from "./account/experience.ts";
import { unixLaptopsIn } from "./account/processes.ts";
import { narrateTasks } from "./account/task-narration.ts";
import { lineTyped } from "./fact-names.ts";

const answerCharsMax = 200;

interface Ending extends Required<Pick<Telling, "topic" | "tone" | "importance" | "label">> {
	readonly verb: string;
}

const success: Ending = {
	topic: "shell commands",
	tone: "progress",
	importance: "normal",
	verb: "finished",
	label: "done",
};
const failure: Ending = {
	topic: "failed shell commands",
	tone: "problem",
	importance: "major",
	verb: "failed",
	label: "failed",
};

/** In a Unix shell, neither a lack of space nor Ctrl+C is a failure. */
function endingOf({ ok, state, status }: FactValue<typeof lineTyped>): Ending {
	if (state === "done" && status !== undefined)
		return { ...success, verb: `ended with exit status ${status}`, label: `exit ${status}` };
	if (state === "refused") return { ...success, verb: "was refused", label: "refused" };
	if (state === "interrupted") return { ...success, verb: "was stopped by the user", label: "stopped" };
	return ok ? success : failure;
}

export const shellNarrator: Narrator = {
	isTellingAnswers: true,
	start(run) {
		const unixLaptops = unixLaptopsIn(run);
		if (unixLaptops.length > 0) {
			new ExperienceNarration(run, unixLaptops);
			narrateTasks(run);
		}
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
		run.onFact(lineTyped, (fact, source) => {
			const { key, line, answer, ok, state, isResult = false } = fact;
			const { node, name, atUs } = source;
			const command = quoted(line, 60);
			const id = `${node} ${crashIndices.get(node)} ${key}`;
			if (fact.printed !== undefined || state === "output") return;
			if (state === "input") return void pending.end(id);
			if (answer === null) {
				// A line that has waited for its turn was typed earlier.
				if (state === "running" && owners.has(id)) return;
				const isRoutine = run.plan.freePlay !== undefined && askTimesUs.get(node) !== atUs;
				if (isRoutine) routineIds.set(id, true);
				owners.set(id, isRoutine ? null : run.ownerOfAsk(node, line));
				pending.begin(id, `${command} on ${name}`, source);
				return;
			}
			const typedUs = pending.end(id) ?? atUs;
			if (routineIds.delete(id)) {
				if (routineOutcomes.get(`${node} ${line}`) === ok) return;
				routineOutcomes.set(`${node} ${line}`, ok);
			}
			// A mistyped line says nothing about the cluster, but a full disk does.
			if (state === "refused" && fact.isFull !== true) return;
			// As in the terminal, the wait of a line that was typed ahead does not count.
			const { tookUs = atUs - typedUs } = fact;
			const duration = tookUs === 0 ? "" : ` after ${formatLineDuration(tookUs)}`;
			const { verb, label, ...ending } = endingOf(fact);
			// The first line of a result only repeats the command.
			const output = isResult ? answer.replace(/^.*\n?/, "") : answer;
			run.tell({
				...ending,
				text: `${isResult ? `process ${fact.pid}, ${command},` : `${command} on ${name}`} ${verb}`,
				detail: output === "" ? duration : `${duration}: ${quotedAnswer(output, answerCharsMax)}`,
				label: `${quoted(line, 26)} ${label}`,
				owner: isResult ? run.ownerOfAsk(node, line) : (owners.get(id) ?? null),
			});
		});
	},
};

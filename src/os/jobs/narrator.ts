/** Tells where jobs run, who takes them over from which step, and how they end. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narrator, Source, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { formatThousands } from "../../shared/units.ts";
import { PendingWork } from "../common/period-narration.ts";
import { jobRecorded, jobTakenOver } from "./fact-names.ts";

type Job = FactValue<typeof jobRecorded>;

function changeTelling(job: Job, before: Job | undefined, { name }: Source): Omit<Telling, "topic"> | null {
	const title = `job ${job.id}`;
	if (job.state === "done" && before?.state !== "done")
		return {
			tone: "progress",
			importance: "major",
			text: `${name} finished ${title}`,
			commonText: "a job was finished",
			countedText: "jobs were finished",
		};
	if (job.state === "failed" && before?.state !== "failed")
		return {
			tone: "problem",
			importance: "major",
			text: `${title} failed`,
			detail: job.answer === null ? "" : `: ${quoted(job.answer)}`,
		};
	if (job.state === "killed" && before?.state !== "killed") return { tone: "progress", text: `${title} was killed` };
	if (job.state !== "running" || job.owner === null) return null;
	if ((before?.owner ?? null) === null)
		return {
			tone: "progress",
			text: `${job.owner} started ${title}`,
			commonText: "a job was started",
			countedText: "jobs were started",
			detail: `, ${job.program} ${job.argument}`,
		};
	if (before?.wanted === job.owner && before.owner === name)
		return { tone: "progress", text: `${name} handed ${title} over to ${job.owner}` };
	if (job.helper !== null && job.helper !== before?.helper)
		return {
			tone: "recovery",
			text: `${job.helper} began to run ${title} too`,
			detail: `, because ${job.owner} seemed slow`,
		};
	return null;
}

export const jobsNarrator: Narrator = {
	start(run) {
		const jobs = new RecentMap<string, Job>();
		const taskIds = new RecentMap<string, true>();
		const pending = new PendingWork(run, {
			predicate: "had not finished",
			subjectNoun: "jobs",
			label: "job unfinished",
		});
		run.onFact(jobRecorded, (job, source) => {
			// The shell tells of tasks, by their process.
			if (job.task !== undefined) return void taskIds.set(job.id, true);
			const before = jobs.get(job.id);
			// Nodes publish a record after the database has answered, so an older one can come later.
			if (before !== undefined && (job.moves < before.moves || (before.answer !== null && job.answer === null))) return;
			jobs.set(job.id, job);
			if (job.state === "queued" || job.state === "running") pending.begin(job.id, `job ${job.id}`, source);
			else pending.end(job.id);
			const telling = changeTelling(job, before, source);
			if (telling !== null) run.tell({ topic: "changes of jobs", ...telling });
		});
		run.onFact(jobTakenOver, ({ key, from, to, step }, { node }) => {
			const [id = ""] = key.split(".", 1);
			if (taskIds.has(id)) return;
			const title = `job ${id}`;
			run.tell({
				topic: "takeovers of jobs",
				tone: "recovery",
				importance: "major",
				text: from === to ? `${to} took up ${title} again` : `${to} took over ${title} from ${from}`,
				detail:
					step === 0
						? ", with no checkpoint to start from"
						: `, with the checkpoint after step ${formatThousands(step)}`,
				label: `${to} took over`,
				nodes: [node, run.nodeOf(from)],
			});
		});
	},
};

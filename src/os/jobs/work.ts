/** The work of a job service: the next step of each job that was submitted. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { theService } from "../../shared/health/work.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { usPerSecond } from "../../shared/units.ts";
import { jobRecorded } from "./fact-names.ts";

export const stepWorkId = "jobs.step";

/** A step takes as long as its program needs. */
const stepPatienceUs = 2 * usPerSecond;

export const jobsWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: stepWorkId,
		noun: { one: "job step", many: "job steps" },
		success: { one: "was done", many: "were done" },
		isBulk: true,
		patienceUs: stepPatienceUs,
	});
	/** By job, the number of its steps that are done; infinite once it is over. */
	const progress = new RecentMap<string, number>();
	run.onFact(jobRecorded, ({ id, state, done, task }) => {
		// The user notices only the process of a task, which is the work of the shell.
		if (task !== undefined) return;
		const before = progress.get(id) ?? -1;
		const isOver = state !== "queued" && state !== "running";
		// Nodes publish a record after the database has answered, so an older one can come later.
		if (!isOver && done <= before) return;
		progress.set(id, isOver ? Number.POSITIVE_INFINITY : done);
		book.end(id, state === "killed" ? "void" : "served");
		if (!isOver) book.begin(id, { asker: theService });
	});
};

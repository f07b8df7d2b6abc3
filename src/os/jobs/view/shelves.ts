/** The saved, unsaved and lost steps of each worker's job, and the arrows of takeovers. Pure. */

import { placeId } from "../../../shared/view/gauges.ts";
import { isInMemory, listMembers, type Member, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import type { Arrow, Detail, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { jobRecorded } from "../fact-names.ts";
import { currentStateOf, type JobRow } from "./model.ts";
import { jobsShelfStrings as labels } from "./strings.ts";

const detailedJobsMax = 5;

export const stepsPlace = (node: number): ShelfPlace => ({
	id: placeId("steps", node),
	owner: "node",
	nodes: [node],
	slots: 2,
	sample: "116–120",
	hasNote: true,
	noun: labels.noun,
});

/** A worker's share in a job. */
interface Attempt {
	readonly worker: Member;
	readonly job: JobRow;
	/** The job as the worker last published it. */
	readonly record: TypedEntry<typeof jobRecorded>;
}

const isAssigned = ({ owner, backupNode }: JobRow, name: string): boolean => owner === name || backupNode === name;

/** An earlier job stays only on a stopped worker that did not finish it. */
function listAttempts(props: CaptionProps, jobs: readonly JobRow[]): readonly Attempt[] {
	const records = Map.groupBy(selectFacts(props, jobRecorded), ({ node }) => node);
	return listMembers(props, "jobs").flatMap((worker) => {
		const running = jobs.find(({ state, owner }) => state === "running" && owner === worker.name);
		const record = records
			.get(worker.node)
			?.findLast(({ key, value }) => key === (running?.id ?? key) && [value.owner, value.helper].includes(worker.name));
		const job = jobs.find(({ id }) => id === record?.key);
		if (record === undefined || job === undefined) return [];
		const wasInterrupted = worker.status !== "up" && record.value.state === "running";
		return job === jobs[0] || job.state === "running" || wasInterrupted ? [{ worker, job, record }] : [];
	});
}

function readSteps(props: CaptionProps, { worker, job, record }: Attempt): Shelf {
	const { state, done, saved } = record.value;
	const savedStep = state === "done" ? done : (saved?.done ?? 0);
	const isLost = state !== "done" && !(isInMemory(props, record) && isAssigned(job, worker.name));
	const ranges = [
		{ first: 1, last: savedStep, state: "held" },
		{ first: savedStep + 1, last: done, state: isLost ? "missing" : "pending" },
	] as const;
	const tokens = ranges.flatMap((range, slot): readonly Token[] => {
		if (range.last < range.first) return [];
		const text = labels.range(range);
		const legend = labels.legend[range.state];
		const description = labels.describe(job, { legend, text });
		return [{ slot, text, state: range.state, legend, description, event: record.index }];
	});
	const place = placeId("steps", worker.node);
	if (isLost) return { place, tokens, note: { texts: labels.interrupted(job.id), tone: "bad" } };
	const takeover = job.takeovers.findLast(({ to }) => to === worker.name);
	const texts = state === "done" ? labels.finished(job.id) : takeover && labels.resumed(takeover.step + 1);
	return { place, tokens, note: texts && { texts, tone: "plain" } };
}

function readTakeover({ plan }: CaptionProps, { worker, job, record }: Attempt): readonly Arrow[] {
	const takeover = job.takeovers.find(({ from, eventIndex }) => from === worker.name && eventIndex > record.index);
	const node = plan.nodes.findIndex(({ name }) => name === takeover?.to);
	if (takeover === undefined || node < 0 || node === worker.node) return [];
	const description = labels.takeover(takeover);
	return [{ from: { node: worker.node }, to: { node }, kind: "transfer", legend: labels.takenOver, description }];
}

export function readShelves(props: CaptionProps, jobs: readonly JobRow[]): Pick<Captions, "shelves" | "arrows"> {
	const attempts = listAttempts(props, jobs);
	return {
		shelves: attempts.map((attempt) => readSteps(props, attempt)),
		arrows: attempts.flatMap((attempt) => readTakeover(props, attempt)),
	};
}

/** The newest jobs that the node runs or has run. */
export function readDetails(props: CaptionProps, jobs: readonly JobRow[], node: number): readonly Detail[] {
	const name = props.plan.nodes[node]?.name ?? "";
	const own = jobs.filter((job) => isAssigned(job, name) || job.takeovers.some(({ from }) => from === name));
	return own.slice(0, detailedJobsMax).flatMap((job) => {
		const takeover = job.takeovers.findLast(({ from, to }) => from === name || to === name);
		const row = {
			label: labels.job(job.id),
			text: labels.summary(job, currentStateOf(job, props)),
			event: job.eventIndex,
		};
		if (takeover === undefined) return [row];
		return [
			row,
			{
				label: labels.takeoverOf(job.id),
				text: `${labels.takeover(takeover)} (${takeover.reason})`,
				event: takeover.eventIndex,
			},
		];
	});
}

/** Tells when the tasks of a user's process change their machine: takeovers, backups and moves. Pure. */
import type { Narration, Telling } from "../../../shared/narration/narration.ts";
import { listText } from "../../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";
import { mapOutputsLost } from "../fact-names.ts";
import { type FollowedProcess, isWholeProcess, Processes, type TaskRecord } from "./processes.ts";

type Reason = "takeover" | "move" | "backup";

/** The tasks of one process that one transaction has handed over for one reason. */
interface Batch {
	readonly process: FollowedProcess;
	readonly reason: Reason;
	readonly atUs: number;
	readonly tasks: TaskRecord[];
}

function checkpointDetail([first, ...others]: readonly TaskRecord[]): string {
	if (first === undefined || others.length > 0 || first.steps === 1) return "";
	if (first.saved === null) return ", with no checkpoint to start from";
	return `, with the checkpoint after step ${formatThousands(first.saved.done)} of ${formatThousands(first.steps)}`;
}

function tellBatch({ process, reason, tasks }: Batch, run: Narration): Telling {
	const namesOf = (end: "from" | "to"): readonly string[] => [
		...new Set(tasks.flatMap(({ task }) => task?.handover?.[end] ?? [])),
	];
	const [senders, receivers] = [namesOf("from"), namesOf("to")];
	const textOf = (names: readonly string[]): string =>
		names.length > 3 ? pluralise(names.length, "machine") : listText(names, "machines");
	const [from, to] = [textOf(senders), textOf(receivers)];
	const programs = [...new Set(tasks.map(({ task }) => task?.file ?? process.program))];
	const title = `process ${process.pid} (${listText(programs, "programs")})`;
	const work = tasks.every(isWholeProcess) ? title : `${pluralise(tasks.length, "task")} of ${title}`;
	const common = { topic: `${reason}s of tasks`, nodes: [...receivers, ...senders].map(run.nodeOf) };
	switch (reason) {
		case "takeover": {
			const text = `${to} took over ${work} from ${from}`;
			const detail = checkpointDetail(tasks);
			return { ...common, tone: "recovery", importance: "major", text, detail, label: `${to} took over` };
		}
		case "backup": {
			const detail = `, because ${from} had made no progress for too long`;
			return { ...common, tone: "recovery", text: `${to} began to run ${work} too`, detail, label: `backup on ${to}` };
		}
		case "move":
			return { ...common, tone: "progress", text: `${from} handed ${work} over to ${to}`, label: `moved to ${to}` };
	}
}

export function narrateTasks(run: Narration): void {
	run.onFact(mapOutputsLost, ({ pid, machine, blocks: { length } }) =>
		run.tell({
			topic: "lost outputs of mappers",
			tone: "problem",
			text: `process ${pid} lost the output of ${pluralise(length, "finished mapper")} on ${machine}`,
			detail: `, so ${length === 1 ? "it has" : "they have"} to run again`,
			label: "mappers run again",
			nodes: [run.nodeOf(machine)],
		}),
	);
	let batches: Batch[] = [];
	new Processes(run, ({ process, task, before }, { atUs }) => {
		const handover = task.task?.handover ?? null;
		const isNew = task.state === "running" && (task.owner !== before?.owner || task.helper !== before.helper);
		if (handover === null || handover.to === null || !isNew) return;
		const { reason } = handover;
		batches = batches.filter((batch) => batch.atUs === atUs);
		const known = batches.find((batch) => batch.process === process && batch.reason === reason);
		if (known !== undefined) return void known.tasks.push(task);
		const batch = { process, reason, atUs, tasks: [task] };
		batches.push(batch);
		run.tellAfterInstant(() => [tellBatch(batch, run)]);
	});
}

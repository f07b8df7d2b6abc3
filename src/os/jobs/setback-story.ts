/** The faults that have passed a job from one worker to the next, for the story of its standstill. Pure. */

import { joinWithAnd } from "../../shared/command/wording.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { Passage, Scene, Tale, Wait } from "../../shared/story/storyteller.ts";
import { secondsBefore } from "../common/story.ts";
import { writeMessage } from "../files/protocol.ts";
import { workerServiceName } from "./contract.ts";
import type { JobRecord } from "./records.ts";

/** The records of one job, in log order. */
type Records = readonly LoggedFact<JobRecord>[];

/** How far back the start of a save is sought. */
const saveSecondsMax = 10;

const runsOn = ({ value }: Records[number], node: string): boolean => value.owner === node || value.helper === node;

/** The first lost block of the checkpoint that a worker is still saving. */
export function lostCheckpointWrite({ log }: Scene, node: string, atUs: number): LoggedMessage | undefined {
	const save = log.spans(secondsBefore(atUs, saveSecondsMax), "files.save").findLast((span) => span.node === node);
	if (save === undefined || (save.endUs !== null && save.endUs <= atUs)) return undefined;
	// A crash leaves the span open.
	if (log.events({ fromUs: save.atUs, toUs: atUs }, "nodeCrashed").some((crash) => crash.node === node))
		return undefined;
	const isLost = ({ fate, endUs }: LoggedMessage): boolean => fate === "lost" && (endUs ?? atUs) <= atUs;
	return log.pathOf(save, atUs).find((message) => message.name === writeMessage && isLost(message));
}

function checkpointPassages(messages: readonly LoggedMessage[]): readonly Passage[] {
	const [first, second] = messages;
	if (first === undefined) return [];
	const text =
		second === undefined
			? `${first.from} sends a checkpoint to ${first.to}, which does not answer.`
			: `Checkpoints are sent to ${first.to} and ${second.to}, which do not answer.`;
	return [{ text, messages }];
}

/** One wait for each crash of a node that was running the job. */
function missedWorkers(records: Records, { log, nodesOf }: Scene, atUs: number): readonly Wait[] {
	const crashes = log.events({ fromUs: records[0]?.atUs ?? atUs, toUs: atUs }, "nodeCrashed");
	const survivor = nodesOf(workerServiceName).find((node) => log.stopOf(node, atUs) === null);
	return crashes.flatMap((crash) => {
		const before = records.findLast(({ index }) => index < crash.index);
		const from = records.find((record) => record.index > crash.index && !runsOn(record, crash.node))?.node ?? survivor;
		if (before === undefined || !runsOn(before, crash.node) || from === undefined) return [];
		return { from, to: crash.node, label: "heartbeats", sinceUs: crash.atUs, destroyedBy: crash };
	});
}

/** The lost write that held the owner up until a second worker was started. */
function backupCause(records: Records, scene: Scene): LoggedMessage | undefined {
	const backup = records.find(({ value }) => value.helper !== null);
	return backup?.value.owner ? lostCheckpointWrite(scene, backup.value.owner, backup.atUs) : undefined;
}

/**
 * A worker's crash hits the job only because earlier faults have brought the job there, so a story needs them all.
 * @param stall the write that the owner waits for now
 */
export function tellSetbacks(
	records: Records,
	scene: Scene,
	{ atUs, stall }: { readonly atUs: number; readonly stall?: LoggedMessage | undefined },
): Required<Pick<Tale, "evidence" | "notes">> {
	const waits = missedWorkers(records, scene, atUs);
	const nodes = waits.map(({ to }) => to);
	const writes = [
		...new Map([backupCause(records, scene), stall].flatMap((one) => (one ? [[one.to, one]] : []))).values(),
	];
	// A job that has returned to a worker would be there without the crashes in between.
	const hasReturned = new Set(nodes).size < nodes.length;
	const involved = new Set([...nodes, ...writes.map(({ to }) => to)]);
	if (hasReturned || nodes.length === 0 || involved.size < 2)
		return { evidence: checkpointPassages(stall === undefined ? [] : [stall]), notes: [] };
	const happens = nodes.length === 1 ? "crashes while it runs" : "crash while they run";
	const restarted = nodes.filter((node) => scene.log.stopOf(node, atUs) === null);
	return {
		evidence: [...checkpointPassages(writes), { text: `${joinWithAnd(nodes)} ${happens} the job.`, waits }],
		notes: restarted.map((node) => ({ node, text: "was down" })),
	};
}

/** The faults that have held a job up or passed it from one worker to the next, for the story of its standstill. Pure. */

import { joinWithAnd } from "../../shared/command/wording.ts";
import type { LoggedEvent, LoggedFact, LoggedMessage, LoggedSpan } from "../../shared/story/story-log.ts";
import type { Passage, Scene, Tale, Wait } from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import { secondsBefore } from "../common/story.ts";
import { readMessage, writeMessage } from "../files/protocol.ts";
import { workerServiceName } from "./contract.ts";
import type { JobRecord } from "./records.ts";

/** The records of one job, in log order. */
type Records = readonly LoggedFact<JobRecord>[];

/** A worker that waits for a checkpoint. */
export interface Stall {
	readonly worker: string;
	readonly isLoad: boolean;
	/** The first lost block, or request for one. A block server that passes a block on can be its sender. */
	readonly lost: LoggedMessage;
}

/** How far the start of a save or load is sought, before a time or after a crash. */
const searchSecondsMax = 10;
const saveSpan = "files.save";
const loadSpan = "files.open";

const runsOn = ({ value }: Records[number], node: string): boolean => value.owner === node || value.helper === node;

function lostBlocks({ log }: Scene, span: LoggedSpan, atUs: number): readonly LoggedMessage[] {
	const blockMessage = span.name === loadSpan ? readMessage : writeMessage;
	return log
		.pathOf(span, atUs)
		.filter(({ name, fate, endUs }) => name === blockMessage && fate === "lost" && (endUs ?? atUs) <= atUs);
}

/** @returns undefined unless the worker is still saving or loading a checkpoint, of which a block was lost */
export function checkpointStall(scene: Scene, worker: string, atUs: number): Stall | undefined {
	const { log } = scene;
	const stalls = [saveSpan, loadSpan].flatMap((name) => {
		const span = log.spans(secondsBefore(atUs, searchSecondsMax), name).findLast(({ node }) => node === worker);
		if (span === undefined || (span.endUs !== null && span.endUs <= atUs)) return [];
		// A crash leaves the span open.
		if (log.events({ fromUs: span.atUs, toUs: atUs }, "nodeCrashed").some(({ node }) => node === worker)) return [];
		const [lost] = lostBlocks(scene, span, atUs);
		return lost === undefined ? [] : { worker, isLoad: name === loadSpan, lost };
	});
	return stalls[0];
}

function checkpointPassages(messages: readonly LoggedMessage[]): readonly Passage[] {
	const [first, second] = messages;
	if (first === undefined) return [];
	const servers = joinWithAnd(messages.map(({ to }) => to));
	if (second !== undefined) {
		const verb = messages.every(({ name }) => name === writeMessage) ? "are sent to" : "are held up by";
		return [{ text: `Checkpoints ${verb} ${servers}, which do not answer.`, messages }];
	}
	const action = first.name === readMessage ? `asks ${servers} for a checkpoint` : `sends a checkpoint to ${servers}`;
	const ending = first.name === readMessage ? "but gets no answer" : "which does not answer";
	return [{ text: `${first.from} ${action}, ${ending}.`, messages }];
}

/** One wait for each crash of a node that was running the job. */
function missedWorkers(
	records: Records,
	{ log, nodesOf }: Scene,
	{ crashes, atUs }: { readonly crashes: readonly LoggedEvent[]; readonly atUs: number },
): readonly Wait[] {
	const survivor = nodesOf(workerServiceName).find((node) => log.stopOf(node, atUs) === null);
	return crashes.flatMap((crash) => {
		const before = records.findLast(({ index }) => index < crash.index);
		const from = records.find((record) => record.index > crash.index && !runsOn(record, crash.node))?.node ?? survivor;
		if (before === undefined || !runsOn(before, crash.node) || from === undefined) return [];
		return { from, to: crash.node, label: "heartbeats", sinceUs: crash.atUs, destroyedBy: crash };
	});
}

/** The lost block that held the owner up until a second worker was started. */
function backupCause(records: Records, scene: Scene): LoggedMessage | undefined {
	const backup = records.find(({ value }) => value.helper !== null);
	return backup?.value.owner ? checkpointStall(scene, backup.value.owner, backup.atUs)?.lost : undefined;
}

/** The first block of one of the job's checkpoints that was lost because of a crash. */
function blockLostAt(crash: LoggedEvent, records: Records, scene: Scene, atUs: number): LoggedMessage | undefined {
	const range = { fromUs: crash.atUs, toUs: Math.min(atUs, crash.atUs + searchSecondsMax * usPerSecond) };
	// A worker begins a save as soon as it has recorded a step.
	const isOwn = (save: LoggedSpan): boolean =>
		records.some(({ node, atUs }) => node === save.node && atUs === save.atUs);
	return scene.log
		.spans(range, saveSpan)
		.filter(isOwn)
		.flatMap((save) => lostBlocks(scene, save, atUs))
		.find(({ to, loss }) => to === crash.node && loss === "nodeDown");
}

/**
 * A worker's crash hits the job only because earlier faults have brought the job there, so a story needs them all. If
 * several are to blame, it shows what each of those did to the job.
 */
export function tellSetbacks(
	records: Records,
	scene: Scene,
	{ atUs, stall }: { readonly atUs: number; readonly stall?: Stall | undefined },
): Required<Pick<Tale, "evidence" | "notes">> {
	const { log, causesUs } = scene;
	const all = log.events({ fromUs: records[0]?.atUs ?? atUs, toUs: atUs }, "nodeCrashed");
	const blamed = causesUs.length > 1 ? all.filter((crash) => causesUs.includes(crash.atUs)) : null;
	const waits = missedWorkers(records, scene, { crashes: blamed ?? all, atUs });
	const nodes = waits.map(({ to }) => to);
	const earlier =
		blamed === null
			? [backupCause(records, scene)]
			: blamed.filter(({ node }) => !nodes.includes(node)).map((crash) => blockLostAt(crash, records, scene, atUs));
	const blocks = [...new Map([...earlier, stall?.lost].flatMap((one) => (one ? [[one.to, one]] : []))).values()];
	// A job that has returned to a worker would be there without the crashes in between.
	const hasReturned = new Set(nodes).size < nodes.length;
	const involved = new Set([...nodes, ...blocks.map(({ to }) => to)]);
	if (hasReturned || nodes.length === 0 || involved.size < 2)
		return { evidence: checkpointPassages(stall === undefined ? [] : [stall.lost]), notes: [] };
	const happens = nodes.length === 1 ? "crashes while it runs" : "crash while they run";
	const restarted = nodes.filter((node) => log.stopOf(node, atUs) === null);
	return {
		evidence: [...checkpointPassages(blocks), { text: `${joinWithAnd(nodes)} ${happens} the job.`, waits }],
		notes: restarted.map((node) => ({ node, text: "was down" })),
	};
}

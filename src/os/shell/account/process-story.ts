/** Why a user's process makes no progress, or has given a wrong result. Pure. */
import { listText } from "../../../shared/narration/turning-point-text.ts";
import type { LoggedFact, LoggedMessage } from "../../../shared/story/story-log.ts";
import type { NodeReason, Passage, Scene, Tale } from "../../../shared/story/storyteller.ts";
import { fieldsOf, reasonAt, secondsBefore, settingsOf, silenceClause, upTo, whichClause } from "../../common/story.ts";
import { copyHarmed, copyHeld } from "../../files/fact-names.ts";
import { beatMessage, readMessage as readBlockMessage } from "../../files/protocol.ts";
import { blockName, parsePart } from "../../files/records.ts";
import { readWorkerConfig } from "../../jobs/config.ts";
import { newMessage, workerServiceName } from "../../jobs/contract.ts";
import { blockProcessed, jobRecorded } from "../../jobs/fact-names.ts";
import { syncMessage } from "../../jobs/python/protocol.ts";
import { readMessage, runMessage } from "../../store/contract.ts";
import { fileUsed } from "../fact-names.ts";
import { isFinished, isWholeProcess, type TaskRecord } from "./processes.ts";

/** How far back the latest reminder, heartbeat or try is sought. */
const recentSeconds = 5;
/** More than a file has. A forged session can claim any number. */
const blocksMax = 1_000;

/** A process as its laptop submitted it. */
export interface StoryProcess {
	readonly laptop: string;
	readonly pid: number;
	readonly firstJob: number;
	readonly tasks: number;
	/** Of a user's program. */
	readonly file?: string | undefined;
	readonly path: string | null;
	readonly sinceUs: number;
}

interface StuckTask {
	readonly process: StoryProcess;
	readonly task: TaskRecord;
	readonly owner: string;
	/** The record that gave it to its owner. */
	readonly assignment: LoggedFact<TaskRecord>;
}

const isOwn = ({ firstJob, tasks }: StoryProcess, id: string): boolean =>
	Number(id) >= firstJob && Number(id) < firstJob + tasks;

/** A user's program starts further tasks, which have later numbers. */
function isOwnRecord(process: StoryProcess, { id, task }: TaskRecord): boolean {
	const isLater = task?.home?.node === process.laptop && task.pid === process.pid && Number(id) >= process.firstJob;
	return isLater || isOwn(process, id);
}

/** "process 1", or "process 1 (rain.py)" */
const titleOf = ({ pid }: StoryProcess, file: string | undefined): string =>
	file === undefined ? `process ${pid}` : `process ${pid} (${file})`;

function nameOf(process: StoryProcess, task: TaskRecord | undefined): string {
	const isWhole = task === undefined ? process.tasks === 1 : isWholeProcess(task);
	return `${isWhole ? "" : "a task of "}${titleOf(process, task?.task?.file ?? process.file)}`;
}

const standsStill = ({ pid }: StoryProcess): string => `Process ${pid} stands still:`;

function blockText({ path }: Pick<StoryProcess, "path">): string {
	return `a block of ${path ?? "the file"}`;
}

function recentMessages({ log, stuckUs }: Scene, name: string): readonly LoggedMessage[] {
	const isSettled = ({ fate, endUs }: LoggedMessage): boolean =>
		fate === "held" || (endUs !== null && endUs <= stuckUs);
	return log.messages(secondsBefore(stuckUs, recentSeconds), name).filter((one) => !one.isReply && isSettled(one));
}

function assigning({ process, task, owner, assignment }: StuckTask, { log }: Scene): Passage {
	const messages = log
		.messages(upTo(assignment.atUs, 0), newMessage)
		.filter((one) => one.to === owner && fieldsOf(one).id === task.id);
	const { reason, from } = assignment.value.task?.handover ?? {};
	const origin = reason === "takeover" ? `, which takes it over from ${from}` : "";
	return { text: `${assignment.node} gives ${nameOf(process, task)} to ${owner}${origin}.`, messages };
}

/** The machines that have a copy by their own account. */
function holdersOf(block: string, { log, stuckUs }: Scene): readonly string[] {
	const facts = log.facts(upTo(stuckUs), copyHeld).filter(({ value }) => parsePart(value.key)?.block === block);
	const latest = new Map(facts.map((fact) => [`${fact.node} ${fact.value.key}`, fact]));
	return [...new Set([...latest.values()].flatMap(({ node, value }) => ("gone" in value ? [] : node)))];
}

/** A Python program has no block of its own, but can wait for those of any file that it has opened. */
function neededBlocks({ process, task, owner }: StuckTask, scene: Scene): readonly { block: string; text: string }[] {
	const { block = null, home } = task.task ?? {};
	if (block !== null) return [{ block, text: blockText(process) }];
	const syncs = recentMessages(scene, syncMessage).filter(
		(one) => one.from === owner && fieldsOf(one).program === home?.program && fieldsOf(one).process === home?.process,
	);
	if (fieldsOf(syncs.at(-1) ?? null).activity !== "stalled") return [];
	const uses = scene.log.facts({ fromUs: process.sinceUs, toUs: scene.stuckUs }, fileUsed);
	const files = new Map(uses.flatMap(({ value: { file } }) => (file === null ? [] : [[file.id, file] as const])));
	return [...files.values()].flatMap(({ id, path, blocks }) =>
		Array.from({ length: Math.min(blocks, blocksMax) }, (_, index) => ({
			block: blockName(id, index),
			text: blockText({ path }),
		})),
	);
}

function explainMissingBlock(stuck: StuckTask, scene: Scene): Tale | null {
	const { owner } = stuck;
	if (scene.log.stopOf(owner, scene.stuckUs) !== null) return null;
	const isSilent = (to: string): boolean => silenceClause(scene, { from: owner, to }, scene.stuckUs) !== null;
	const missing = neededBlocks(stuck, scene).find(({ block }) => holdersOf(block, scene).every(isSilent));
	if (missing === undefined) return null;
	const { block, text } = missing;
	const holders = holdersOf(block, scene);
	const detail =
		holders.length === 0
			? "no copy of it is left."
			: `it is stored only on ${listText(holders, "machines")}, ${whichClause(scene, holders, scene.stuckUs)}.`;
	const tries = recentMessages(scene, readBlockMessage).filter(
		(one) => one.from === owner && parsePart(String(fieldsOf(one).part))?.block === block,
	);
	return {
		reasons: [reasonAt(owner, "shell.blockOutOfReach", `${owner} cannot read ${text}:`, detail)],
		path: [assigning(stuck, scene), { messages: tries.slice(-holders.length) }],
	};
}

/** Why the name servers leave a task with a machine that does not work on it. */
function whyNoTakeover({ owner, assignment }: StuckTask, scene: Scene): readonly NodeReason[] {
	const { log, stuckUs } = scene;
	const node = recentMessages(scene, newMessage).at(-1)?.from ?? assignment.node;
	if (log.stopOf(node, stuckUs) !== null) return [];
	if (!settingsOf(scene, { node, service: workerServiceName }, readWorkerConfig).takeOver)
		return [reasonAt(node, "shell.noTakeover", `${node} gives it to no other machine:`, "takeovers are turned off.")];
	if (!recentMessages(scene, beatMessage).some(({ from, fate }) => from === owner && fate === "delivered")) return [];
	return [
		reasonAt(node, "shell.seemsAlive", `${node} does not replace ${owner} yet:`, "its last heartbeat is recent."),
	];
}

function reminding(message: LoggedMessage): Passage {
	return { text: `${message.from} reminds ${message.to} of it, but the message does not arrive.`, messages: [message] };
}

function explainSilentOwner(stuck: StuckTask, scene: Scene): Tale | null {
	const { process, task, owner } = stuck;
	const { log, stuckUs } = scene;
	const stop = log.stopOf(owner, stuckUs);
	const servers = scene.nodesOf("store").filter((node) => log.stopOf(node, stuckUs) === null);
	const isCutOff = servers.every((to) => silenceClause(scene, { from: owner, to }, stuckUs) !== null);
	if (stop === null && !isCutOff) return null;
	const subject = isWholeProcess(task) ? "it" : "one of its tasks";
	const detail = `${subject} belongs to ${owner}, which ${stop === null ? "reaches no name server" : `is ${stop}`}.`;
	const reminders = recentMessages(scene, newMessage).filter(
		(one) => one.to === owner && fieldsOf(one).id === task.id && one.fate !== "delivered",
	);
	return {
		reasons: [reasonAt(owner, "shell.ownerSilent", standsStill(process), detail), ...whyNoTakeover(stuck, scene)],
		path: [assigning(stuck, scene), ...reminders.slice(-1).map(reminding)],
	};
}

function explainNoMachine(process: StoryProcess, scene: Scene): Tale | null {
	const { log, stuckUs, nodesOf } = scene;
	const servers = nodesOf("store").filter((node) => log.stopOf(node, stuckUs) === null);
	const isUsable = (to: string): boolean =>
		servers.some((from) => silenceClause(scene, { from, to }, stuckUs) === null);
	if (nodesOf(workerServiceName).some((node) => !nodesOf("store").includes(node) && isUsable(node))) return null;
	const { laptop, file, sinceUs } = process;
	const submission = log
		.messages(upTo(sinceUs, Math.min(sinceUs, 1_000_000)), runMessage)
		.findLast(({ from, reply }) => from === laptop && reply?.endUs === sinceUs);
	const poll = recentMessages(scene, readMessage).findLast(({ from }) => from === laptop);
	const detail = "the name servers reach no machine that could run it.";
	return {
		reasons: [reasonAt(submission?.to ?? laptop, "shell.noMachine", standsStill(process), detail)],
		path: [
			{
				text: `${laptop} gives ${titleOf(process, file)} to the name servers.`,
				messages: submission ? [submission] : [],
			},
			{ text: "It keeps asking whether the process has finished.", messages: poll ? [poll] : [] },
		],
	};
}

export function explainStuckProcess(process: StoryProcess, scene: Scene): Tale | null {
	const records = scene.log
		.facts({ fromUs: process.sinceUs, toUs: scene.stuckUs }, jobRecorded)
		.filter(({ value }) => isOwnRecord(process, value));
	const stuck = [...Map.groupBy(records, ({ value }) => value.id).values()].flatMap((own): readonly StuckTask[] => {
		const task = own.at(-1)?.value;
		if (task === undefined || task.owner === null || own.some(({ value }) => isFinished(value))) return [];
		const assignment = own.find(({ value }) => value.moves === task.moves && value.owner === task.owner);
		return assignment === undefined ? [] : [{ process, task, owner: task.owner, assignment }];
	});
	for (const explain of [explainMissingBlock, explainSilentOwner])
		for (const one of stuck) {
			const tale = explain(one, scene);
			if (tale !== null) return tale;
		}
	return explainNoMachine(process, scene);
}

/** A task has counted a corrupted copy. */
export function explainWrongResult(process: StoryProcess, scene: Scene): Tale | null {
	const { log, stuckUs } = scene;
	const range = { fromUs: process.sinceUs, toUs: stuckUs };
	const harms = log.facts(upTo(stuckUs), copyHarmed);
	const results = log.facts(range, blockProcessed).filter(({ value }) => isOwn(process, value.job));
	const read = log.messages(range, readBlockMessage).find((one) => {
		const { part } = fieldsOf(one);
		const isUsed = results.some(
			({ node, value }) => node === one.from && value.block === parsePart(String(part))?.block,
		);
		const isHarmed = ({ node, atUs, value }: (typeof harms)[number]): boolean =>
			node === one.to && atUs <= one.atUs && value.key === part && value.copy === fieldsOf(one.reply).copy;
		return isUsed && harms.some(isHarmed);
	});
	if (read === undefined) return null;
	const { from, to } = read;
	const order = log.messages({ ...range, toUs: read.atUs }, newMessage).findLast((one) => one.to === from);
	const detail = `${to}'s copy is corrupted, and no checksum of the block is compared.`;
	const source = from === to ? "its own drive" : to;
	return {
		reasons: [reasonAt(from, "shell.corruptedInput", `${from} works on wrong bytes:`, detail)],
		path: [
			...(order ? [{ text: `${order.from} gives ${nameOf(process, undefined)} to ${from}.`, messages: [order] }] : []),
			{ text: `${from} reads ${blockText(process)} from ${source}.`, messages: from === to ? [] : [read] },
		],
	};
}

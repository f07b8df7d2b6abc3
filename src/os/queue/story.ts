/** Why a message took effect twice, was lost, was given up or is stuck. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type {
	MessageWording,
	NodeReason,
	Passage,
	Scene,
	StoryRequest,
	Storyteller,
	Tale,
} from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { blameCallee, isHttpError } from "../common/http/story.ts";
import {
	evidenceFact,
	fieldsOf,
	hasArrived,
	listIn,
	reasonAt,
	secondsBefore,
	serversText,
	settingsOf,
	silenceClause,
	upTo,
	whichClause,
} from "../common/story.ts";
import { layoutOf } from "../database/obstacles.ts";
import { writeMessage } from "../database/protocol.ts";
import { tellLoss } from "../database/safety-story.ts";
import { readQueueConfig } from "./config.ts";
import { acknowledgeMessage, appendMessage, receiveMessage } from "./contract.ts";
import { effectKey, queueChanged, queueService, workerService, workerStepped } from "./fact-names.ts";
import { MessageFates } from "./message-fates.ts";
import type { TrackedMessage } from "./tracked-messages.ts";
import { feedNodeEvent, messageWorkId, nodeEventKinds, readWorkerLeniently } from "./work.ts";

type Step = LoggedFact<FactValue<typeof workerStepped>>;

/** How long before a reply its call is sought. */
const historySeconds = 10;
/** The latest job may not have made its call yet. */
const jobsSearchedMax = 4;

const messages: { readonly [name: string]: MessageWording } = {
	[appendMessage]: (message) => {
		const { kind } = fieldsOf(message);
		return message.isReply
			? { label: String(kind), isRefusal: kind !== "stored" }
			: { label: "append", phrase: "a message" };
	},
	[receiveMessage]: (message) => {
		const { number } = fieldsOf(message);
		if (!message.isReply) return { label: "next message?", phrase: "a request for a message" };
		return { label: number === undefined ? "no message" : `message ${number}` };
	},
	[acknowledgeMessage]: ({ isReply }) => (isReply ? null : { label: "acknowledge", phrase: "an acknowledgement" }),
};

const failureClauses = {
	poison: "it is a poison message",
	call: "one of its calls fails",
	database: "the database does not answer",
	acknowledgement: "the queue does not confirm its acknowledgement",
} as const;

/** What a worker did with one delivery. */
interface Job {
	readonly worker: string;
	readonly number: number;
	readonly steps: readonly Step[];
	/** Null unless the worker crashed before it was done. */
	readonly crashUs: number | null;
	/** The delivery, and the worker's calls for it. */
	readonly messages: readonly LoggedMessage[];
}

/** @param received the first step of the job */
function jobOf({ log }: Scene, received: Step, atUs: number): Job {
	const {
		node: worker,
		atUs: beganUs,
		value: { id, number, deliveries },
	} = received;
	const range = { fromUs: beganUs, toUs: atUs };
	const steps = log
		.facts(range, workerStepped)
		.filter(
			({ node, value }) =>
				node === worker && value.id === id && value.number === number && value.deliveries === deliveries,
		);
	const end = steps.find(({ value }) => value.step === "finished" || value.step === "failed");
	const crashUs = end ? null : (log.events(range, "nodeCrashed").find(({ node }) => node === worker)?.atUs ?? null);
	const delivery = log
		.messages(secondsBefore(beganUs, historySeconds), receiveMessage)
		.filter((one) => one.isReply && one.to === worker && one.endUs === beganUs);
	const calls = log
		.messages({ ...range, toUs: end?.atUs ?? crashUs ?? atUs })
		.filter((one) => one.from === worker && one.expectsReply && one.name !== receiveMessage);
	// One effect can take two writes, which would look like two effects.
	const latest = new Map(calls.map((call) => [`${call.name} ${call.to}`, call]));
	return { worker, number, steps, crashUs, messages: [...delivery, ...latest.values()] };
}

const stepsOf = ({ log }: Scene, id: string, atUs: number): readonly Step[] =>
	log.facts(upTo(atUs), workerStepped).filter(({ value }) => value.id === id);

function lastJobOf(scene: Scene, id: string, atUs: number): Job | null {
	const received = stepsOf(scene, id, atUs).findLast(({ value }) => value.step === "received");
	return received === undefined ? null : jobOf(scene, received, atUs);
}

/** Follows the worker's name. @returns null if the job has neither crashed nor failed */
function mishapOf({ crashUs, steps }: Job): string | null {
	const failure = steps.at(-1)?.value.failure ?? null;
	return crashUs !== null ? "crashes" : failure && `fails, because ${failureClauses[failure]}`;
}

const passageOf = (job: Job, queue: string, deed: string): Passage => ({
	text: `${queue} delivers message ${job.number} to ${job.worker}, which ${deed}.`,
	messages: job.messages,
});

const visibilityAt = (scene: Scene, node: string): string =>
	formatAccountDuration(settingsOf(scene, { node, service: queueService }, readQueueConfig).visibilityUs);

/** @param job as of the end of its visibility timeout */
function whyUnacknowledged(job: Job, visibility: string): NodeReason {
	const { worker, number } = job;
	const reason = (code: string, detail: string): NodeReason =>
		reasonAt(worker, code, `${worker} does not acknowledge message ${number} in time:`, detail);
	if (job.messages.some(({ name }) => name === acknowledgeMessage))
		return reason("queue.lateAcknowledgement", "it sends an acknowledgement, but the queue still has the message.");
	if (job.crashUs !== null) return reason("queue.crashed", "it crashes first.");
	const mishap = mishapOf(job);
	if (mishap !== null) return reason("queue.failed", `it ${mishap}.`);
	return reason("queue.outlasted", `its work outlasts the visibility timeout of ${visibility}.`);
}

function tellDuplicate(scene: Scene): Tale | null {
	const repeat = evidenceFact(scene, workerStepped);
	if (repeat === undefined) return null;
	const { node, atUs, value } = repeat;
	const steps = stepsOf(scene, value.id, atUs).filter((step) => step.value.number === value.number);
	const others = steps.filter((step) => step.value.deliveries !== value.deliveries);
	// A worker that never learned of its effect has got no further than `saving`.
	const other =
		others.find((one) => one.value.step === "saved") ?? others.findLast((one) => one.value.step === "saving");
	const deliveries = [value.deliveries, other?.value.deliveries];
	const [first, second] = steps.filter(
		(one) => one.value.step === "received" && deliveries.includes(one.value.deliveries),
	);
	if (first === undefined || second === undefined) return null;
	const changes = scene.log.facts({ fromUs: first.atUs, toUs: second.atUs }, queueChanged);
	const expiry = changes.find((change) => change.value.did === "expire" && change.value.message?.id === value.id);
	if (expiry === undefined) return null;
	const visibility = visibilityAt(scene, value.queue);
	const text = `After the visibility timeout of ${visibility}, ${value.queue} delivers it to ${second.node}, which does the same.`;
	return {
		title: "Why this message took effect twice",
		reasons: [
			whyUnacknowledged(jobOf(scene, first, expiry.atUs), visibility),
			reasonAt(node, "queue.notIdempotent", `${node} repeats the effect:`, "it is not idempotent."),
		],
		path: [
			passageOf(jobOf(scene, first, atUs), value.queue, "sends its effect to the database"),
			{ text, messages: jobOf(scene, second, atUs).messages, strand: 1 },
		],
		atUs,
	};
}

/** The messages that are lost by a time, in order. */
function lostBy({ log, plan }: Scene, atUs: number): readonly TrackedMessage[] {
	const lost: TrackedMessage[] = [];
	const fates = new MessageFates(layoutOf(plan), (fate, message) => fate === "lost" && lost.push(message));
	const facts = MessageFates.facts.flatMap((name) =>
		log.facts<PlainValue>(upTo(atUs), name).map((fact) => ({ ...fact, name })),
	);
	const nodeEvents = nodeEventKinds.flatMap(([eventKind, kind]) =>
		log.events(upTo(atUs), eventKind).map(({ node, index, atUs, fields }) => ({ node, index, atUs, fields, kind })),
	);
	for (const event of [...facts, ...nodeEvents].sort((a, b) => a.index - b.index)) {
		if ("name" in event) fates.onFact(event);
		else feedNodeEvent(fates, event);
	}
	fates.advanceTo(atUs);
	return [...lost, ...fates.listUnnoticedLosses()];
}

const lossTitle = "Why this message was lost";

/** The queue has removed the message, and the database has not kept or not committed the entry with its effect. */
function tellLostEffect(scene: Scene, message: TrackedMessage, atUs: number): Tale | null {
	const { id, queue, number } = message;
	const isUncommitted = message.state === "uncommitted";
	const write = scene.log
		.messages(secondsBefore(atUs, historySeconds), writeMessage)
		.filter((call) => asMap(listIn(asMap(fieldsOf(call).transaction).run)[0]).key === effectKey(id))
		.find((call) => hasArrived(call, atUs));
	if (write === undefined) return null;
	const reason = reasonAt(
		write.to,
		"queue.effectDropped",
		`The effect of message ${number} is ${isUncommitted ? "not committed" : "lost"}:`,
		isUncommitted
			? `${write.to} has put it in its log, but too few replicas have confirmed it.`
			: `${write.to} had it in its log, but a failover or a wipe has replaced that log.`,
	);
	const path = [
		{ text: `${write.from} sends the effect of message ${number} to ${write.to}.`, messages: [write] },
		{ text: `${queue} no longer has the message, so no other worker gets it.` },
	];
	return { title: lossTitle, reasons: [reason], path, atUs };
}

function tellLost(scene: Scene, message: TrackedMessage, atUs: number): Tale | null {
	if (message.hadEffect) return tellLostEffect(scene, message, atUs);
	const { id, queue, number } = message;
	const own = scene.log.facts(upTo(atUs), queueChanged).filter(({ value }) => value.message?.id === id);
	const job = lastJobOf(scene, id, atUs);
	if (job !== null && own.at(-1)?.value.did === "remove") {
		const detail = `it acknowledges the message before the work, and then ${mishapOf(job)}.`;
		const reasons = [reasonAt(job.worker, "queue.acknowledgedFirst", `${job.worker} loses message ${number}:`, detail)];
		const path = [
			passageOf(job, queue, "acknowledges it at once"),
			{ text: `${queue} removes the message, so no other worker gets it.` },
		];
		return mishapOf(job) === null ? null : { title: lossTitle, reasons, path, atUs };
	}
	const appendedUs = own[0]?.atUs ?? atUs;
	const write = scene.log
		.messages(secondsBefore(appendedUs, historySeconds), writeMessage)
		.findLast(({ from, reply }) => from === queue && reply?.endUs === appendedUs);
	const loss = write === undefined ? null : tellLoss({ ...scene, check: null, stuckUs: atUs }, write);
	const dropped = reasonAt(
		queue,
		"queue.dropped",
		`${queue} loses message ${number}:`,
		"it keeps its messages in the database, which has lost this one.",
	);
	return { ...(loss ?? { path: [], atUs }), title: lossTitle, reasons: [dropped, ...(loss?.reasons ?? [])] };
}

function workersOf(scene: Scene, queue: string): readonly string[] {
	const queueOf = (node: string): string =>
		settingsOf(scene, { node, service: workerService }, readWorkerLeniently).queue;
	return scene.nodesOf(workerService).filter((node) => queueOf(node) === queue);
}

/** Continues "it" for a queue. @returns null if one of its workers can take a message */
function whyNoWorker(scene: Scene, queue: string, atUs: number): string | null {
	const workers = workersOf(scene, queue);
	if (workers.length === 0 || !workers.every((to) => silenceClause(scene, { from: queue, to }, atUs))) return null;
	return `depends on ${serversText(workers)}, ${whichClause(scene, workers, atUs)}`;
}

/** The call to another service that holds a job up, and what is wrong with that service. */
function findHoldup(scene: Scene, job: Job, atUs: number): { call: LoggedMessage; reason: NodeReason } | null {
	const call = job.messages.findLast((one) => one.expectsReply && one.name !== acknowledgeMessage);
	const isServed = call === undefined || (hasArrived(call.reply, atUs) && !isHttpError(call.reply));
	const reason = isServed ? null : blameCallee(scene, call, atUs);
	return call === undefined || reason === null ? null : { call, reason: { ...reason, waitsFor: reason.node } };
}

/** A queue refuses messages because its workers take none out. */
function explainNode(scene: Scene, queue: string): Pick<Tale, "reasons" | "evidence"> | null {
	const { log, stuckUs: atUs } = scene;
	const answers = log.messages(secondsBefore(atUs, 1), appendMessage).filter((one) => one.isReply && one.atUs <= atUs);
	if (!answers.some((answer) => answer.from === queue && fieldsOf(answer).kind === "full")) return null;
	const isFull = (detail: string): NodeReason => reasonAt(queue, "queue.full", `${queue} is full:`, detail);
	const lack = whyNoWorker(scene, queue, atUs);
	if (lack !== null) return { reasons: [isFull(`it ${lack}.`)] };
	const steps = log
		.facts(secondsBefore(atUs, historySeconds), workerStepped)
		.filter(({ value }) => value.queue === queue);
	const hasFinished = steps.some((step) => step.value.step === "finished" && step.atUs > atUs - usPerSecond);
	if (hasFinished) return { reasons: [isFull("its workers do not keep up.")] };
	const received = steps.filter(({ value }) => value.step === "received").slice(-jobsSearchedMax);
	const holdup = received.flatMap((step) => findHoldup(scene, jobOf(scene, step, atUs), atUs) ?? []).at(-1);
	if (holdup === undefined) return null;
	const { call, reason } = holdup;
	return {
		reasons: [isFull(`its workers finish no message, because they need ${call.to}.`), reason],
		evidence: [{ messages: [call] }],
	};
}

/** For a message that is overdue or has failed. */
function tellMessage(scene: Scene, { key: queue, beganUs, endUs, hasFailed }: StoryRequest): Tale | null {
	const atUs = hasFailed ? Number(endUs) : scene.stuckUs;
	const changes = scene.log.facts({ fromUs: beganUs, toUs: atUs }, queueChanged).filter(({ node }) => node === queue);
	const { id = "", number } = changes.find(({ value }) => ["append", "find"].includes(value.did))?.value.message ?? {};
	const lost = lostBy(scene, atUs).find((message) => message.id === id);
	if (lost !== undefined) return tellLost(scene, lost, atUs);
	const lack = hasFailed ? null : whyNoWorker(scene, queue, atUs);
	if (lack !== null) {
		const detail = `it ${lack}.`;
		const waits = workersOf(scene, queue).map((to) => ({ from: queue, to, label: "waits", sinceUs: atUs }));
		const reason = reasonAt(queue, "queue.noWorker", `${queue} has no worker for message ${number}:`, detail);
		return { title: "Why this message is stuck", reasons: [reason], path: [{ waits }], atUs };
	}
	const job = lastJobOf(scene, id, atUs);
	if (job === null || mishapOf(job) === null) return null;
	const dead = reasonAt(queue, "queue.deadLetter", `${queue} moves message ${number} to the dead-letter queue.`, "");
	const sequel = hasFailed ? dead : job.crashUs === null ? findHoldup(scene, job, atUs)?.reason : undefined;
	const reasons = [whyUnacknowledged(job, visibilityAt(scene, queue)), ...(sequel === undefined ? [] : [sequel])];
	return {
		title: "Why this message has had no effect",
		reasons,
		path: [passageOf(job, queue, "does not finish it")],
		atUs,
	};
}

function explain(scene: Scene): Tale | null {
	const { check, request, untilUs } = scene;
	if (check?.invariant === "queue.noDuplicate") return tellDuplicate(scene);
	if (!check?.invariant) return request?.workId === messageWorkId ? tellMessage(scene, request) : null;
	const failedUs = check.evidence?.atUs ?? untilUs;
	const [lost] = check.invariant === "queue.noLostMessage" ? lostBy(scene, failedUs) : [];
	return lost === undefined ? null : tellLost(scene, lost, failedUs);
}

export const queueStoryteller: Storyteller = { messages, explain, explainNode };

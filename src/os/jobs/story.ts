/** The stories of jobs: why one makes no progress, and why a step took effect twice. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import { required } from "../../shared/errors.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { NodeReason, Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { evidenceFact, fieldsOf, inspected, reasonAt, settingsOf, silenceClause, upTo } from "../common/story.ts";
import { whyNoService } from "../raft/story.ts";
import { runMessage } from "../store/contract.ts";
import { readWorkerConfig } from "./config.ts";
import { newMessage, statusMessage, workerServiceName } from "./contract.ts";
import { effectApplied, jobRecorded, jobTakenOver, workerInspection } from "./fact-names.ts";
import { isOver, type JobRecord } from "./records.ts";
import { checkpointStall, tellSetbacks } from "./setback-story.ts";
import { stepWorkId } from "./work.ts";

const title = "Why this job is stuck";

/** A node publishes a change when the store has confirmed it. */
const writesOf = ({ node, atUs }: LoggedFact<unknown>, { log }: Scene): readonly LoggedMessage[] =>
	log.messages(upTo(atUs, usPerSecond), runMessage).filter(({ from, reply }) => from === node && reply?.endUs === atUs);

function explainRepeatedEffect(scene: Scene): Tale | null {
	const second = evidenceFact(scene, effectApplied);
	if (second === undefined) return null;
	const { job, step } = second.value;
	const effects = scene.log.facts(upTo(second.atUs), effectApplied);
	const first = effects.find(({ value }) => value.job === job && value.step === step);
	const { fencing, atomicEffects } = settingsOf(
		scene,
		{ node: second.node, service: workerServiceName },
		readWorkerConfig,
	);
	if (first === undefined || first.index === second.index || (fencing && atomicEffects)) return null;
	const headline = `Step ${step} takes effect twice:`;
	const reason = atomicEffects
		? reasonAt(
				second.node,
				"jobs.noFence",
				headline,
				`${second.node} writes without checking that the job is unchanged.`,
			)
		: reasonAt(second.node, "jobs.twoWrites", headline, "its effect is written before the step is recorded as done.");
	const path = [first, second].map((effect, strand) => ({
		text: `${effect.node} applies step ${step} of job ${job} in the database${strand === 0 ? "" : " again"}.`,
		messages: writesOf(effect, scene),
		strand: strand as 0 | 1,
	}));
	return { reasons: [reason], path, atUs: second.atUs };
}

/** Why no other worker continues the job of a silent owner. */
function* whyNotTakenOver(owner: string, atUs: number, scene: Scene): Telling<readonly NodeReason[]> {
	const state = yield atUs;
	const node = scene.nodesOf(workerServiceName).find((one) => one !== owner && scene.log.stopOf(one, atUs) === null);
	if (node === undefined) return [];
	const { takeOver, silenceUs } = settingsOf(scene, { node, service: workerServiceName }, readWorkerConfig);
	if (!takeOver) return [reasonAt(node, "jobs.noTakeover", `${node} does not take over:`, "takeovers are turned off.")];
	const { silent = [] } = inspected(state, { node, service: workerServiceName }, workerInspection);
	if (silent.includes(owner)) return [];
	const detail = `it waits until ${owner}'s heartbeats have been missing for ${formatAccountDuration(silenceUs)}.`;
	return [reasonAt(node, "jobs.awaitsSilence", `${node} does not take over yet:`, detail)];
}

/** @param records those of one job, in log order */
function* explainStandstill(
	records: readonly LoggedFact<JobRecord>[],
	atUs: number,
	scene: Scene,
): Telling<Tale | null> {
	const { log } = scene;
	const record = required(records.at(-1), "the job's record");
	const { id, owner, done, steps, moves } = record.value;
	const outage = yield* whyNoService(scene, { atUs, client: null, asked: [] });
	const needs = { text: `Job ${id} must record each step in the database.` };
	if (outage !== null) return { ...outage, title, path: [needs] };
	if (owner === null) return null;
	const stop = log.stopOf(owner, atUs);
	const takeover = log.facts(upTo(record.atUs, 0), jobTakenOver).find(({ value }) => value.key === `${id}.${moves}`);
	const text =
		takeover === undefined
			? `The database records that ${owner} runs job ${id}, and that ${done} of ${steps} steps are done.`
			: `${owner} takes job ${id} over from ${takeover.value.from}, with ${done} of ${steps} steps done.`;
	const headline = `Job ${id} stands still:`;
	const tale = (...reasons: NodeReason[]): Tale => ({
		title,
		reasons,
		path: [{ text, messages: writesOf(record, scene) }],
		atUs,
	});
	if (stop !== null) {
		const reason = reasonAt(owner, "jobs.ownerStopped", headline, `it belongs to ${owner}, which is ${stop}.`);
		const others = scene.nodesOf(workerServiceName).filter((node) => log.stopOf(node, atUs) === null);
		const background =
			others.length === 0
				? { evidence: [{ text: "No other worker is running, so none can take the job over." }] }
				: tellSetbacks(records, scene, { atUs });
		return { ...tale(reason, ...(yield* whyNotTakenOver(owner, atUs, scene))), ...background };
	}
	const stores = scene.nodesOf("store").filter((node) => log.stopOf(node, atUs) === null);
	if (stores.length > 0 && stores.every((to) => silenceClause(scene, { from: owner, to }, atUs) !== null)) {
		const reason = reasonAt(
			owner,
			"jobs.ownerCutOff",
			headline,
			`${owner} cannot reach the database to record a step.`,
		);
		return tale(reason, ...(yield* whyNotTakenOver(owner, atUs, scene)));
	}
	const hasCrashed = log.events({ fromUs: record.atUs, toUs: atUs }, "nodeCrashed").some(({ node }) => node === owner);
	if (hasCrashed && !settingsOf(scene, { node: owner, service: workerServiceName }, readWorkerConfig).takeOver)
		return tale(
			reasonAt(owner, "jobs.forgotten", headline, `${owner} lost it in a crash, and takeovers are turned off.`),
		);
	if (hasCrashed) return null;
	// Without fencing, the worker that is furthest ahead need not be the recorded owner.
	const doneMax = records.reduce((most, { value }) => Math.max(most, value.done), 0);
	const furthest = records.filter(({ value }) => value.done === doneMax).map(({ node }) => node);
	const [stall] = [...new Set([owner, ...furthest])].flatMap((worker) => checkpointStall(scene, worker, atUs) ?? []);
	if (stall !== undefined) {
		const detail = `${stall.worker} waits until its checkpoint is ${stall.isLoad ? "loaded" : "saved"}.`;
		const reason = reasonAt(stall.worker, "jobs.awaitsCheckpoint", headline, detail);
		return { ...tale(reason), ...tellSetbacks(records, scene, { atUs, stall }) };
	}
	if (takeover === undefined || takeover.value.step >= done) return null;
	const start =
		takeover.value.step === 0 ? "without a checkpoint" : `from the checkpoint after step ${takeover.value.step}`;
	const reason = reasonAt(
		owner,
		"jobs.recomputes",
		`${owner} has to repeat steps:`,
		`it continues job ${id} ${start}.`,
	);
	return { ...tale(reason), ...tellSetbacks(records, scene, { atUs }) };
}

export const jobsStoryteller: Storyteller = {
	messages: {
		[newMessage]: () => ({ label: "new job" }),
		[statusMessage]: (message) => {
			if (!message.isReply) return { label: "job done?" };
			const { kind, job } = fieldsOf(message);
			return kind === "job" ? { label: String(asMap(job).state) } : { label: "cannot tell", isRefusal: true };
		},
	},
	explain(scene) {
		const { check, request, log, stuckUs, untilUs } = scene;
		if (check?.invariant === "jobs.effectsOnce") return explainRepeatedEffect(scene);
		const isStep = request?.workId === stepWorkId;
		if (!isStep && check?.subject !== "shell.run") return null;
		const atUs = check?.subject === "shell.run" ? untilUs : stuckUs;
		const records = log.facts(upTo(atUs), jobRecorded);
		const latest = [...new Map(records.map((record) => [record.value.id, record])).values()];
		const begun = records.find((record) => isStep && record.atUs === request.beganUs)?.value.id;
		const record = latest.find(({ value }) => !isOver(value) && (begun ?? value.id) === value.id);
		if (record === undefined) return null;
		const own = records.filter(({ value }) => value.id === record.value.id);
		return explainStandstill(own, atUs, scene);
	},
};

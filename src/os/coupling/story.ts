/** The stories of computations: why one does not finish, is wrong, or is repeated. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { evidenceFact, fieldsOf, reasonAt, settingsOf, silenceClause, upTo, whichClause } from "../common/story.ts";
import { readBoxConfig, readLeadConfig } from "./config.ts";
import { partUnanswered, workBegun, workDone } from "./fact-names.ts";
import { names } from "./invariants.ts";
import { boxService, leadService, messages } from "./protocol.ts";
import { computationWorkId } from "./work.ts";

const stepOf = (add: LoggedMessage): string => `${add.from} ${fieldsOf(add).round} ${fieldsOf(add).step}`;

function explainWrongResult(scene: Scene): Tale | null {
	const result = evidenceFact(scene, workDone);
	if (result === undefined) return null;
	const { node, atUs, value } = result;
	const headline = `${node} gets ${value.got} instead of ${value.expected}:`;
	if (value.world === "box") {
		if (settingsOf(scene, { node, service: boxService }, readBoxConfig).atomics) return null;
		const text = "Two threads read the same number and add to it. The second write overwrites the first.";
		const reason = reasonAt(
			node,
			"coupling.race",
			headline,
			"its threads add to one number without atomic operations.",
		);
		return { reasons: [reason], path: [{ text }] };
	}
	const adds = scene.log.messages(upTo(atUs, value.tookUs), messages.add);
	const arrived = adds.filter(({ to, fate }) => to === node && fate === "delivered");
	const [first, second] = [...Map.groupBy(arrived, stepOf).values()].find(({ length }) => length > 1) ?? [];
	if (first === undefined || second === undefined) return null;
	const ending = first.reply?.fate === "lost" ? ", but the answer is lost" : "";
	return {
		reasons: [reasonAt(node, "coupling.countedTwice", headline, "it counts an increment again when it is repeated.")],
		path: [
			{ text: `${first.from} sends an increment, and ${node} counts it${ending}.`, messages: [first] },
			{ text: `${first.from} sends the same increment again.`, messages: [second], strand: 1 },
		],
		atUs,
	};
}

/** A part got no answer, and the lead does not simply give it to another worker. */
function explainSilence(fromUs: number, scene: Scene): Tale | null {
	const range = { fromUs, toUs: scene.stuckUs };
	const timeouts = scene.log.facts(range, partUnanswered);
	const keyOf = ({ value }: (typeof timeouts)[number]): string => `${value.worker} ${value.work} ${value.part}`;
	// The lead asks twice before it gives up.
	const [, timeout] = [...Map.groupBy(timeouts, keyOf).values()].find(({ length }) => length > 1) ?? [];
	if (timeout === undefined) return null;
	const { node, atUs, value } = timeout;
	const { onSilence } = settingsOf(scene, { node, service: leadService }, readLeadConfig);
	if (onSilence !== (scene.check?.invariant === names.little ? "start-over" : "wait")) return null;
	const sent = scene.log.messages({ fromUs, toUs: atUs - 1 }, messages.part);
	const tries = sent.filter((call) => call.to === value.worker && fieldsOf(call).part === value.part).slice(-2);
	const silence = `${value.worker} did not return one part`;
	const reason =
		onSilence === "wait"
			? reasonAt(node, "coupling.waitsForEver", `${node} waits for ever:`, `${silence}, and no other worker gets it.`)
			: reasonAt(node, "coupling.startsOver", `${node} starts all over:`, `${silence}, so it discards all results.`);
	return { reasons: [reason], path: [{ messages: tries }], atUs };
}

function explainUnfinished(scene: Scene): Tale | null {
	const { log, request, stuckUs: atUs } = scene;
	const begun = log
		.facts(upTo(request?.beganUs ?? atUs), workBegun)
		.findLast(({ node }) => node === (request?.asker ?? scene.check?.evidence?.node));
	if (begun === undefined) return null;
	const { node, value } = begun;
	const range = { fromUs: begun.atUs, toUs: atUs };
	const headline = `${node} cannot finish the ${value.work}:`;
	if (log.events(range, "nodeCrashed").some((crash) => crash.node === node)) {
		const detail = "it crashed, and all results so far were only in its memory.";
		return { reasons: [reasonAt(node, "coupling.lostInCrash", headline, detail)], path: [] };
	}
	if (value.world === "box" || log.stopOf(node, atUs) !== null) return null;
	if (value.work !== "counter") {
		const parts = log.messages(range, messages.part).filter(({ fate, isReply }) => fate === "lost" && !isReply);
		const latest = [...new Map(parts.map((part) => [part.to, part])).values()];
		return (
			explainSilence(begun.atUs, scene) ?? (latest.length > 0 ? { reasons: [], path: [{ messages: latest }] } : null)
		);
	}
	const adds = log.messages(range, messages.add).filter(({ fate }) => fate === "delivered");
	for (const order of log.messages(range, messages.count).toReversed()) {
		const { to } = order;
		if (silenceClause(scene, order, atUs) === null) continue;
		const isOwn = (add: LoggedMessage): boolean => add.from === to && fieldsOf(add).round === fieldsOf(order).round;
		if (new Set(adds.filter(isOwn).map(stepOf)).size >= Number(fieldsOf(order).increments)) continue;
		const detail = `it needs the increments of ${to}, ${whichClause(scene, [to], atUs)}.`;
		return { reasons: [reasonAt(node, "coupling.needsWorker", headline, detail)], path: [{ messages: [order] }], atUs };
	}
	return null;
}

export const couplingStoryteller: Storyteller = {
	messages: {
		[messages.part]: ({ isReply }) => (isReply ? { label: "result" } : { label: "part", phrase: "a part of the work" }),
		[messages.count]: () => ({ label: "start counting" }),
		[messages.add]: ({ isReply }) => (isReply ? { label: "counted" } : { label: "add 1", phrase: "an increment" }),
	},
	explain(scene) {
		const invariant = scene.check?.invariant;
		if (invariant === names.right) return explainWrongResult(scene);
		if (invariant === names.little) return explainSilence(0, scene);
		return invariant === names.finishes || scene.request?.workId === computationWorkId
			? explainUnfinished(scene)
			: null;
	},
};

/** The oracles of the general reasons, which say what a request's path shows. */
import { usPerSecond } from "../../../../src/shared/units.ts";
import { arrivalUs, isAnswered, type TrueMessage } from "../run-truth.ts";
import { isLost } from "./history.ts";
import { type Claims, counts, isAmong, isDuration, type Oracles, speaks, type Told } from "./oracle.ts";

/** The phrases about stopped and unreachable nodes are checked in every sentence. */
function fitsCause(message: TrueMessage, cause: string, { truth, atUs }: Told): boolean {
	if (/^because (the answer is|their answers are) lost/.test(cause))
		return truth.messages.some(
			(back) =>
				back.from === message.to && back.to === message.from && back.atUs >= arrivalUs(message) && isLost(back, atUs),
		);
	if (/^because the messages? (is|are) lost/.test(cause)) return isLost(message, atUs);
	const wasDropped = (...reasons: readonly unknown[]): boolean =>
		message.drops.some(({ fields }) => reasons.includes(fields.reason));
	if (/^which (was|were) down$/.test(cause)) return wasDropped("nodeDown");
	if (/^which (was|were) on the other side of the partition$/.test(cause)) return wasDropped("partition");
	if (cause === "which it could not reach") return wasDropped("cut", "noRoute");
	if (cause.startsWith("because a link holds")) return arrivalUs(message) > atUs && !truth.hasRoute(message, atUs);
	if (/^which crash(es)? before/.test(cause))
		return truth
			.events("nodeCrashed")
			.some((crash) => crash.node === message.to && crash.atUs >= arrivalUs(message) && crash.atUs <= atUs);
	const isKnown = /^which (it cannot reach|(is|are) (down|paused|on the other side of the partition))$/.test(cause);
	return isKnown && (message.expectsReply || arrivalUs(message) > atUs);
}

function silenceClaims(told: Told, from: string, receivers: string, cause: string): Claims {
	const { truth, fromUs, atUs } = told;
	const sent = truth.messages.filter((one) => one.from === from && one.atUs >= fromUs && one.atUs <= atUs);
	const silent = sent.filter((one) => !isAnswered(one, atUs) && fitsCause(one, cause, told)).map(({ to }) => to);
	return { ...speaks(told, from), [`a message to ${receivers} has that fate`]: isAmong(receivers, silent) };
}

const callsTo = (node: string, { truth, fromUs, atUs }: Told): readonly TrueMessage[] =>
	truth.messages.filter((one) => one.to === node && one.expectsReply && one.atUs >= fromUs && arrivalUs(one) <= atUs);

/** The measurement that goes with an overload. */
function loadClaims(node: string, { truth, story, atUs }: Told): Claims {
	const pattern = /was sent ([\d,]+) requests? and gave ([\d,]+) answers?\.$/;
	const [, asked, answered] = story.sentences.map(({ text }) => pattern.exec(text)).find(Boolean) ?? [];
	if (asked === undefined || answered === undefined) return { "one sentence is a measurement": false };
	const recent = truth.messages.filter((one) => one.atUs >= atUs - usPerSecond && one.atUs <= atUs);
	return {
		...counts("the number of requests", asked, recent.filter((one) => one.to === node && one.expectsReply).length),
		...counts("the number of answers", answered, recent.filter((one) => one.from === node && one.call).length),
	};
}

export const pathOracles: Oracles = {
	"path.noAnswer": { "NODE (?:gets no answer from|does not get through to) NODES, TEXT.": silenceClaims },
	"path.stopped": {
		"NODE is (down|paused).": (told, node, status) => ({
			...speaks(told, node),
			[`it is ${status}`]: told.truth.statusOf(node, told.atUs) === status,
		}),
	},
	"path.refused": {
		"NODE answers “TEXT”.": (told, node, label) => ({
			...speaks(told, node),
			"that refusal is drawn": told.story.arrows.some((arrow) => arrow.kind === "refusal" && arrow.label === label),
			"it has sent an answer": told.truth.messages.some(
				({ from, atUs }) => from === node && atUs >= told.fromUs && atUs <= told.atUs,
			),
		}),
	},
	"path.slow": {
		"NODE takes DURATION to answer.": (told, node, duration) => ({
			...speaks(told, node),
			"one of its answers took so long": callsTo(node, told).some((call) =>
				call.replies.some(({ atUs }) => atUs <= told.atUs && isDuration(duration, atUs - arrivalUs(call))),
			),
		}),
		"NODE has not answered for DURATION.": (told, node, duration) => ({
			...speaks(told, node),
			"it has held a call so long": callsTo(node, told).some(
				(call) => !isAnswered(call, told.atUs) && isDuration(duration, told.atUs - arrivalUs(call)),
			),
		}),
	},
	"path.overloaded": {
		"NODE is overloaded: work waits up to DURATION for its processor.": (told, node, duration) => {
			const longestUs = told.truth
				.events("computeFinished")
				.filter((one) => one.node === node && one.atUs >= told.atUs - usPerSecond && one.atUs <= told.atUs)
				.reduce((us, { fields }) => Math.max(us, Number(fields.startedUs) - Number(fields.askedUs)), 0);
			return {
				...speaks(told, node),
				...loadClaims(node, told),
				[`the longest wait of the last second is ${longestUs} µs`]: isDuration(duration, longestUs),
			};
		},
	},
	"path.latency": {
		"The network is slow: a message from NODE to NODE is in transit for DURATION.": (told, from, to, duration) => ({
			...speaks(told, from),
			"a drawn message takes so long": told.drawn.some((one) => {
				const endUs = Math.min(one.drops[0]?.atUs ?? arrivalUs(one), told.atUs);
				return one.from === from && one.to === to && isDuration(duration, endUs - one.atUs);
			}),
		}),
	},
	"path.programStopped": {
		"NODE (?:crashed|stopped|was stopped|was switched off)TEXT.": ({ truth, node, atUs }, name) => {
			const crash = truth.events("nodeCrashed").findLast((event) => event.node === name && event.atUs <= atUs);
			return {
				"the bubble is at that node": name === node,
				"no command caused its latest crash": crash !== undefined && crash.fields.reason !== "command",
			};
		},
	},
	"path.happened": {
		"This TEXT has waited for DURATION.": ({ truth, node, atUs }, _noun, duration) => {
			const ended = truth.events("spanFinished").filter((end) => end.node === node && end.atUs < atUs);
			const sequences = new Set(ended.map(({ fields }) => fields.spanSequence));
			return {
				"a span of the node has been open so long": truth
					.events("spanStarted")
					.filter((start) => start.node === node && !sequences.has(start.fields.spanSequence))
					.some((start) => isDuration(duration, atUs - start.atUs)),
			};
		},
		"This TEXT failed(?:: TEXT)?.": ({ truth, node, fromUs, atUs }) => ({
			"a span of the node ended in the story": truth
				.events("spanFinished")
				.some((end) => end.node === node && end.atUs >= fromUs && end.atUs <= atUs),
		}),
		// The check's finding or the outage's count, which ../pictures and ../health compare with the run.
		"TEXT.": ({ verdict }, text) => {
			const finding = verdict?.finding === undefined ? verdict?.observed : undefined;
			return { "it repeats the violation": finding?.toLowerCase().startsWith(text.toLowerCase()) ?? true };
		},
	},
};

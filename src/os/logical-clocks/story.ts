/** The stories of the shared note: a fast clock makes an old write win, or a write never arrives. Pure. */
import type { FactValue } from "../../shared/fact.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { MessageWords, Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { formatAccountDuration, formatClockReading } from "../../shared/time-text.ts";
import { listIn, reasonAt, upTo } from "../common/story.ts";
import { noteWritten } from "./fact-names.ts";
import { hybridAheadMeasure, noteMessage } from "./logical-clocks.ts";
import { readWrite } from "./stamp.ts";

type Write = LoggedFact<FactValue<typeof noteWritten>>;

const sendsOf = ({ node, atUs }: Write, to: string, { log }: Scene): readonly LoggedMessage[] =>
	log.messages(upTo(atUs, 0), noteMessage).filter((message) => message.from === node && message.to === to);
const offsetUsOf = ({ atUs, value }: Write): number => value.wallUs - atUs;

/** The evidence is a write that follows one with a later wall time. */
function explainSkew(scene: Scene): Tale | null {
	const { node = "", atUs = 0 } = scene.check?.evidence ?? {};
	const writes = scene.log.facts(upTo(atUs), noteWritten);
	const write = writes.findLast((one) => one.node === node && one.atUs === atUs);
	if (write === undefined) return null;
	const heard = write.value.heard.map((id) => id.join());
	const isAhead = ({ value }: Write): boolean => heard.includes(value.id.join()) && value.wallUs > write.value.wallUs;
	const [cause] = writes.filter(isAhead).sort((a, b) => b.value.wallUs - a.value.wallUs);
	const isHybrid = scene.check?.subject === hybridAheadMeasure;
	if (cause === undefined || (!isHybrid && write.value.stamp[0] !== write.value.wallUs)) return null;
	const skew = `${cause.node}'s wall clock is ${formatAccountDuration(offsetUsOf(cause) - offsetUsOf(write))} ahead of ${node}'s.`;
	const reason = isHybrid
		? reasonAt(node, "clock.hybridAhead", `${node}'s hybrid clock jumps ahead:`, skew)
		: reasonAt(node, "clock.olderWins", `${node}'s newer write loses:`, skew);
	const stamp = isHybrid
		? "Its timestamp must be later than the one it has seen."
		: "Its wall clock gives it an earlier timestamp.";
	return {
		reasons: [reason],
		path: [
			{ text: `${cause.node} writes the note, and ${node} receives it.`, messages: sendsOf(cause, node, scene) },
			{ text: `Then ${node} writes the note. ${stamp}`, messages: sendsOf(write, cause.node, scene), strand: 1 },
		],
		atUs,
	};
}

const shownTextCharsMax = 12;

/** With the timestamp that orders the writes, and with the writer's wall clock if that is another. */
function describeWrite({ body }: LoggedMessage): MessageWords {
	const words = { label: "write", phrase: "its write" };
	const [, , vector] = listIn(body());
	const write = readWrite(body(), listIn(vector).length);
	if (write === undefined) return words;
	const [time, count] = write.stamp;
	const stamp = time === write.lamport ? time : formatClockReading(time) + (count > 0 ? ` + ${count}` : "");
	const clock = time === write.wallUs ? "" : `clock ${formatClockReading(write.wallUs)}, `;
	return { ...words, stampedLabel: `${quoted(write.text, shownTextCharsMax)}, ${clock}timestamp ${stamp}` };
}

export const logicalClocksStoryteller: Storyteller = {
	messages: { [noteMessage]: describeWrite },
	explain(scene) {
		const { check, request, log } = scene;
		if (["clock.noUpdateLost", "clock.stampsFollowCauses", hybridAheadMeasure].includes(check?.subject ?? ""))
			return explainSkew(scene);
		if (request === null) return null;
		const message = log.messages(upTo(request.beganUs, 0), noteMessage).find(({ to }) => to === request.asker);
		if (message === undefined || (message.fate !== "lost" && message.fate !== "held")) return null;
		const { from, to, fate } = message;
		const detail =
			fate === "held" ? "a link holds the message." : `the message is lost, and ${from} sends it only once.`;
		return {
			reasons: [reasonAt(to, "clock.missed", `${to} misses ${from}'s write:`, detail)],
			path: [{ messages: [message] }],
		};
	},
};

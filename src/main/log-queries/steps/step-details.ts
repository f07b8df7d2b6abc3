/** Reads one step from the log: its cause, its output, and the outcome of each message that it sent. */
import {
	type StepCause,
	type StepMessage,
	type StepView,
	stepLinesMax,
	stepMessagesMax,
	stepTextCharsMax,
} from "../../../contract/step-views.ts";
import { bodyOf } from "../../../shared/events/event-record.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { eventName, normaliseType, readMessageFields } from "../../../shared/events/program-messages.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { timeoutTimer } from "../../../shared/projection/program-traffic.ts";
import { decodeEvent } from "../../export/source.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../../session-store/log-location.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { type Arrow, MessageTracker } from "../messages.ts";
import { findSend } from "../program-calls.ts";
import { type ScanContext, scanInSlices } from "../sliced-scan.ts";
import { toBoundedJson } from "./bounded-json.ts";
import { diskText } from "./disk-text.ts";
import { isCommandedCrash, type StepSpan } from "./step-index.ts";
import { findTimedOutCall } from "./traffic.ts";

/** Events scanned after a step, to find the outcomes of its messages. */
const lookAheadEvents = 200_000;

const bodyJson = ({ words, start }: StoredEvent): string => toBoundedJson(readMessageFields(bodyOf(words, start)));

function bodyText({ words, start }: StoredEvent): string {
	const value = decodeOrNull(bodyOf(words, start));
	return typeof value === "string" ? value.slice(0, stepTextCharsMax).toWellFormed() : "";
}

function readCause(log: OpenLog, stored: StoredEvent): StepCause {
	const { plan } = log.session;
	const event = decodeEvent(stored);
	switch (event.kind) {
		case "messageDelivered": {
			const send = findSend(log, stored);
			return {
				kind: "message",
				from: Number(event.fields.from),
				type: normaliseType(eventName(event, plan) ?? ""),
				body: send === undefined ? "null" : bodyJson(send),
				isDuplicate: event.fields.copy !== 0,
				sent: send === undefined ? null : { index: send.index, atUs: atUsOf(send) },
			};
		}
		case "nodeBooted":
			return { kind: "boot", isRestart: event.fields.incarnation !== 1 };
		case "timerFired":
			return eventName(event, plan) === timeoutTimer ? { kind: "timeout", call: null } : { kind: "timer" };
		case "diskWritten":
		case "diskSynced":
		case "diskRead":
		case "diskFailed":
			return { kind: "disk", text: (diskText(event) ?? eventText(event, plan)).slice(0, 1_000).toWellFormed() };
		default:
			return { kind: isCommandedCrash(stored) ? "crash" : "other" };
	}
}

/** Collects the output of a step, then follows its messages. */
class StepOutput {
	readonly lines: string[] = [];
	linesOmitted = 0;
	sentOmitted = 0;
	error: string | null = null;
	lostWrites = 0;
	/** By the index of the send event. */
	readonly sent = new Map<number, StepMessage>();
	readonly #tracker = new MessageTracker();

	get hasMessagesInFlight(): boolean {
		return !this.#tracker.isEmpty;
	}

	addOwn(stored: StoredEvent, { session: { plan } }: OpenLog): void {
		const kind = kindOf(stored);
		if (kind === idOf.logLine) {
			if (this.lines.length < stepLinesMax) this.lines.push(bodyText(stored));
			else this.linesOmitted++;
		} else if (kind === idOf.diskLost) {
			const { lost, torn } = decodeEvent(stored).fields;
			this.lostWrites = Number(lost) + Number(torn);
		} else if (kind === idOf.nodeCrashed && !isCommandedCrash(stored)) {
			this.error = bodyText(stored) || eventText(decodeEvent(stored), plan);
		} else if (kind === idOf.messageSent && this.sent.size >= stepMessagesMax) this.sentOmitted++;
		else if (kind === idOf.messageSent) {
			const event = decodeEvent(stored);
			const message = {
				index: event.index,
				to: Number(event.fields.to),
				type: normaliseType(eventName(event, plan) ?? ""),
				body: bodyJson(stored),
			};
			this.sent.set(event.index, { ...message, fate: "underWay", reason: null, end: null });
			this.#tracker.apply(stored);
		}
	}

	follow(event: StoredEvent): void {
		const ended = kindOf(event) === idOf.messageSent ? undefined : this.#tracker.apply(event);
		if (ended !== undefined) this.#setOutcome(ended);
	}

	#setOutcome({ sentIndex, fate, reason, endIndex, endUs }: Arrow): void {
		const message = this.sent.get(sentIndex);
		if (message !== undefined && message.fate !== "delivered")
			this.sent.set(sentIndex, { ...message, fate, reason, end: { index: endIndex, atUs: endUs } });
	}
}

export async function readStep(
	context: ScanContext,
	{ node, index, lastIndex, atUs }: StepSpan,
): Promise<Omit<StepView, "before" | "after">> {
	const output = new StepOutput();
	let cause = { kind: "other" } as StepCause;
	await scanInSlices(context, { fromIndex: index, toIndex: lastIndex + lookAheadEvents }, (event, log) => {
		if (event.index === index) cause = readCause(log, event);
		if (event.index <= lastIndex && nodeOf(event) === node) output.addOwn(event, log);
		output.follow(event);
		return event.index >= lastIndex && !output.hasMessagesInFlight;
	});
	const call = cause.kind === "timeout" ? await findTimedOutCall(context, { index, atUs }) : undefined;
	if (call !== undefined) {
		const { to, type, fields } = call;
		cause = {
			kind: "timeout",
			call: { to, type, body: toBoundedJson(fields), sent: { index: call.index, atUs: call.atUs } },
		};
	}
	const { sent, sentOmitted, lines, linesOmitted, error, lostWrites } = output;
	return { node, index, atUs, cause, sent: [...sent.values()], sentOmitted, lines, linesOmitted, error, lostWrites };
}

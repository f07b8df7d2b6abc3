/**
 * A one-line description of every event, shared by the window, the CLI and reports. Names come from the plan; an
 * unknown index, as in a damaged file, is shown as a number. The texts are not meant to be parsed. Pure.
 */

import type { PlainValue } from "../codec.ts";
import { withoutAttachmentId } from "../command/attachment-clause.ts";
import type { FaultEventKind } from "../command/command.ts";
import { ownerOf } from "../command/command-owners.ts";
import type { EventTexts } from "../command/descriptor.ts";
import { faultEvents } from "../command/fault-events.ts";
import { loggedCommandOf } from "../command/logged-command.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import type { DropReason, EventKind } from "../events/event-schema.ts";
import { decodeOrNull, firstLine, oneLine, preview } from "../events/preview.ts";
import { eventName, isProgramSend, programMessageIndex, readMessageFields } from "../events/program-messages.ts";
import { withoutAttachmentField } from "../plan/attachments.ts";
import { labelBody, type MessageShapes } from "../plan/body-shape.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { pluraliseUngrouped } from "../plural.ts";
import { nameErrorSubject } from "../program/error-subject.ts";
import { formatDurationText, formatTimestamp } from "../time-text.ts";
import { isMissingProgramValue } from "./program-nodes.ts";

/** Maximum number of partition groups, and of nodes per group, in one text. */
const partitionItemsMax = 64;
const programErrorCharsMax = 3_000;

/** Formats the fields of an event, with names from the plan. */
class EventFieldTexts implements EventTexts {
	readonly #event: DecodedEvent;
	readonly #plan: Plan;
	readonly #bodyShapes: MessageShapes;

	constructor(event: DecodedEvent, plan: Plan, bodies: MessageShapes) {
		this.#event = event;
		this.#plan = plan;
		this.#bodyShapes = bodies;
	}

	number(field: string): number {
		const value = this.#event.fields[field];
		return typeof value === "number" ? value : 0;
	}

	text(field: string): string {
		return String(this.#event.fields[field] ?? "");
	}

	time(field: string): string {
		return formatTimestamp(this.number(field));
	}

	get self(): string {
		return this.#nodeName(this.#event.node);
	}

	node(field: string): string {
		return this.#nodeName(this.number(field));
	}

	get name(): string {
		return eventName(this.#event, this.#plan) ?? `name ${this.number("name")}`;
	}

	vertex(field: string): string {
		return planIndexOf(this.#plan).vertexNames[this.number(field)] ?? `vertex ${this.number(field)}`;
	}

	get isMissingProgramValue(): boolean {
		return isMissingProgramValue(this.#event, this.#plan);
	}

	get origin(): string {
		return ownerOf(loggedCommandOf(this.#event), this.#plan) ?? this.text("origin");
	}

	/** The time elapsed from a timestamp field to the event. */
	since(field: string): string {
		return formatDurationText(this.#event.atUs - this.number(field));
	}

	link(): string {
		const link = this.#plan.links[this.number("link")];
		if (link === undefined) return `link ${this.number("link")}`;
		const vertices = planIndexOf(this.#plan).vertexNames;
		const a = vertices[link.a] ?? "?";
		const b = vertices[link.b] ?? "?";
		switch (this.text("direction")) {
			case "forward":
				return `from ${a} to ${b}`;
			case "backward":
				return `from ${b} to ${a}`;
			default:
				return `between ${a} and ${b}`;
		}
	}

	/** A message id as in commands (`client-1#42`), with the copy number of a duplicate. */
	message(sender: string): string {
		const copy = this.number("copy");
		return `${sender}#${this.number("sequence")}${copy > 0 ? ` (copy ${copy})` : ""}`;
	}

	body(): string {
		return preview(decodeEventBody(this.#event, this.#plan, this.#bodyShapes));
	}

	/** The body as one line, if it is a string; otherwise empty. */
	line(charsMax = 200): string {
		const value = decodeShownBody(this.#event);
		return typeof value === "string" ? oneLine(value, charsMax) : "";
	}

	/** A request to a shell can be a script of many lines. */
	request(): string {
		const value = decodeShownBody(this.#event);
		return typeof value === "string" && value.includes("\n") ? firstLine(value, 200) : this.line();
	}

	/**
	 * The error of a crash. That of a user's program is kept whole, because it names the file, the line and the message
	 * being handled.
	 */
	error(): string {
		const recorded = decodeOrNull(this.#event.body);
		if (typeof recorded !== "string" || programMessageIndex(this.#plan) < 0) return this.line();
		const value = nameErrorSubject(recorded, this.#plan);
		const lineBreakAt = (offset: number): string => (/[.?!]/.test(value.charAt(offset - 1)) ? " – " : "; ");
		return oneLine(
			value
				.slice(0, 2 * programErrorCharsMax)
				.replace(/\s+/g, (gap, offset: number) => (gap.includes("\n") ? lineBreakAt(offset) : " ")),
			programErrorCharsMax,
		);
	}

	groups(): string {
		const value = decodeOrNull(this.#event.body);
		const groups: readonly unknown[] = Array.isArray(value) ? value.slice(0, partitionItemsMax) : [];
		const groupTexts = groups.map((group) =>
			(Array.isArray(group)
				? group.slice(0, partitionItemsMax).map((node) => this.#nodeName(Number(node)))
				: ["?"]
			).join(" "),
		);
		return oneLine(groupTexts.map((text) => `{${text}}`).join(" "), 200);
	}

	linkChange(): string {
		const value = decodeOrNull(this.#event.body) as {
			readonly property?: unknown;
			readonly value?: unknown;
			readonly restored?: unknown;
		} | null;
		if (value?.restored === true) return `${oneLine(String(value.property ?? "?"), 40)} reset to the lab's value`;
		return `${oneLine(String(value?.property ?? "?"), 40)} to ${oneLine(String(value?.value ?? "?"), 40)}`;
	}

	#nodeName(node: number): string {
		return this.#plan.nodes[node]?.name ?? (node === -1 ? "the cluster" : `node ${node}`);
	}
}

const dropTexts: { readonly [reason in DropReason]: string } = {
	loss: "random loss",
	corruption: "corrupted",
	cut: "link cut",
	partition: "partition",
	noRoute: "no path",
	queueFull: "queue full",
	nodeDown: "receiver down",
	tooLarge: "too large",
	command: "dropped by a command",
};

/** Describes why a message was lost. @param reason one of `dropReasons`; any other is returned unchanged */
export function dropText(reason: string): string {
	return Object.hasOwn(dropTexts, reason) ? dropTexts[reason as DropReason] : reason;
}

function textIf(condition: boolean, text: string): string {
	return condition ? text : "";
}

type OtherEventKind = Exclude<EventKind, FaultEventKind>;

/** One formatter for each event kind that no command descriptor words. */
const formatters: { readonly [kind in OtherEventKind]: (fields: EventFieldTexts) => string } = {
	commandApplied: (fields) => `${fields.origin}: ${fields.line()}`,
	commandRefused: (fields) => `command without effect: ${fields.line()} (${fields.origin})`,
	asked: (fields) => `${fields.self} was asked "${fields.request()}"`,

	messageSent: (fields) => {
		const requestSequence = fields.number("inReplyTo");
		return `${fields.message(fields.self)} sent to ${fields.node("to")}: ${fields.name}${textIf(requestSequence !== 0, `, reply to #${requestSequence}`)}, ${fields.body()}`;
	},
	messageDelivered: (fields) =>
		`${fields.message(fields.node("from"))} delivered to ${fields.self} after ${fields.since("sentUs")}: ${fields.name}`,
	messageDropped: (fields) =>
		`${fields.message(fields.self)} to ${fields.node("to")} lost: ${dropText(fields.text("reason"))} (${fields.name})`,
	messageDuplicated: (fields) => `${fields.message(fields.self)} duplicated on the link ${fields.link()}`,
	messageHeld: (fields) => `${fields.message(fields.self)} held by the link ${fields.link()}`,
	messageForwarded: (fields) => `${fields.message(fields.self)} forwarded by ${fields.vertex("vertex")}`,

	timerFired: (fields) => `timer ${fields.name} #${fields.number("timerSequence")} of ${fields.self} fired`,
	computeFinished: (fields) => {
		const waitedUs = fields.number("startedUs") - fields.number("askedUs");
		return `${fields.self} computed for ${fields.since("startedUs")}${textIf(waitedUs > 0, ` after a wait of ${formatDurationText(waitedUs)}`)}`;
	},
	diskWritten: (fields) =>
		`${fields.self} wrote to drive ${fields.number("drive")} (${fields.text("operation")} #${fields.number("diskSequence")}): ${fields.body()}`,
	diskSynced: (fields) =>
		`drive ${fields.number("drive")} of ${fields.self} synced up to #${fields.number("diskSequence")}`,
	diskRead: (fields) =>
		`${fields.self} read ${fields.line()} from drive ${fields.number("drive")}, ${pluraliseUngrouped(fields.number("bytes"), "byte")}`,
	diskFailed: (fields) =>
		fields.isMissingProgramValue
			? `${fields.self} read ${fields.line()} from drive ${fields.number("drive")}: no value`
			: `error on drive ${fields.number("drive")} of ${fields.self}: ${fields.text("reason")}, ${fields.line()}`,
	spanStarted: (fields) => `${fields.self} started ${fields.name} #${fields.number("spanSequence")}`,
	spanFinished: (fields) =>
		`${fields.self} finished ${fields.name} #${fields.number("spanSequence")}: ${fields.text("status")} after ${fields.since("startedUs")}, ${fields.body()}`,
	logLine: (fields) =>
		`${fields.self} logged${textIf(fields.text("level") !== "info", ` (${fields.text("level")})`)}: ${fields.line()}`,
	measured: (fields) => `${fields.self} measured ${fields.name} = ${fields.number("value")}`,
	answered: (fields) => `${fields.self} answered: ${fields.line()}`,
	factStated: (fields) => `${fields.self} published ${fields.name}: ${fields.body()}`,
};

/**
 * @param bodies shapes that name the parts of message bodies; unnamed parts are shown by position
 * @returns one line without the time, at most a few hundred characters unless it has a program's error
 */
export function eventText(event: DecodedEvent, plan: Plan, bodies: MessageShapes = {}): string {
	const format = faultEvents.get(event.kind)?.text ?? formatters[event.kind as OtherEventKind];
	return format(new EventFieldTexts(event, plan, bodies));
}

/** For a fault or a repair that left everything as it was. */
export function unchangedEventText(event: DecodedEvent, plan: Plan): string {
	return `${eventText(event, plan)} (this changed nothing)`;
}

/** Leaves out the hash of an attachment, which a command has at its end and a fact in its field `attachment`. */
function decodeShownBody({ kind, body }: DecodedEvent): PlainValue {
	const value = decodeOrNull(body);
	if ((kind === "commandApplied" || kind === "commandRefused") && typeof value === "string")
		return withoutAttachmentId(value);
	return kind === "factStated" ? withoutAttachmentField(value) : value;
}

/** Decodes the body of an event. Message bodies are labelled with their service's field names. */
export function decodeEventBody(
	event: DecodedEvent,
	{ names }: Pick<Plan, "names">,
	bodies: MessageShapes,
): PlainValue {
	const { kind, fields, body } = event;
	if (isProgramSend(event, { names })) return readMessageFields(body);
	const value = decodeShownBody(event);
	const name = kind === "messageSent" ? names[Number(fields.name)] : undefined;
	if (name === undefined || !Object.hasOwn(bodies, name)) return value;
	return labelBody(value, fields.inReplyTo === 0 ? bodies[name]?.body : bodies[name]?.answer);
}

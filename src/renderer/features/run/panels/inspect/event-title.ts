/** The heading of an event in the inspector. It has no body preview, because the full body is below. Pure. */
import { encode } from "../../../../../shared/codec.ts";
import type { DecodedEvent } from "../../../../../shared/events/event-record.ts";
import { decodeOrNull, preview } from "../../../../../shared/events/preview.ts";
import { eventName } from "../../../../../shared/events/program-messages.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { decodeEventBody, eventText } from "../../../../../shared/projection/event-text.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.inspect.headlines;

/** The first line of an error. */
function titleBody(body: Uint8Array): Uint8Array {
	const error = decodeOrNull(body);
	return typeof error === "string" ? encode(error.split("\n", 1)[0] ?? "") : body;
}

function eventTitle(event: DecodedEvent, plan: Plan): string {
	const text = eventText(event.kind === "nodeCrashed" ? { ...event, body: titleBody(event.body) } : event, plan);
	const bodyPreview = preview(decodeEventBody(event, plan, {}));
	for (const separator of [": ", ", "])
		if (text.endsWith(separator + bodyPreview)) return text.slice(0, -(separator + bodyPreview).length);
	return text;
}

export interface Headline {
	readonly title: string;
	/** Empty if the title says it all. */
	readonly note: string;
}

/** A message's events get a sentence, because their line in the list is made for searching. */
export function eventHeadline(event: DecodedEvent, plan: Plan): Headline {
	const { kind, node, fields } = event;
	const nameOf = (index: unknown): string => plan.nodes[Number(index)]?.name ?? "?";
	const subject = eventName(event, plan) ?? "";
	switch (kind) {
		case "messageSent":
			return { title: labels.sent(nameOf(node), nameOf(fields.to), fields.inReplyTo !== 0), note: subject };
		case "messageDelivered":
			return { title: labels.delivered(nameOf(node), nameOf(fields.from)), note: subject };
		case "messageDropped":
			return {
				title: labels.lost(nameOf(node), nameOf(fields.to)),
				note: new Map(Object.entries(labels.lossReasons)).get(String(fields.reason)) ?? "",
			};
		default:
			return { title: eventTitle(event, plan), note: "" };
	}
}

/** An event's description without its body preview, because the inspector shows the full body below. Pure. */
import { encode } from "../../../../../shared/codec.ts";
import type { DecodedEvent } from "../../../../../shared/events/event-record.ts";
import { decodeOrNull, preview } from "../../../../../shared/events/preview.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { decodeEventBody, eventText } from "../../../../../shared/projection/event-text.ts";

/** The first line of an error. */
function titleBody(body: Uint8Array): Uint8Array {
	const error = decodeOrNull(body);
	return typeof error === "string" ? encode(error.split("\n", 1)[0] ?? "") : body;
}

export function eventTitle(event: DecodedEvent, plan: Plan): string {
	const text = eventText(event.kind === "nodeCrashed" ? { ...event, body: titleBody(event.body) } : event, plan);
	const bodyPreview = preview(decodeEventBody(event, plan, {}));
	for (const separator of [": ", ", "])
		if (text.endsWith(separator + bodyPreview)) return text.slice(0, -(separator + bodyPreview).length);
	return text;
}

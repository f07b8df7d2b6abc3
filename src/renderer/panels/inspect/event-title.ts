/** An event's description without its body preview, because the inspector shows the full body below. Pure. */
import type { DecodedEvent } from "../../../shared/event-record.ts";
import type { Plan } from "../../../shared/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { decodeOrNull, preview } from "../../../shared/projection/preview.ts";

export function eventTitle(event: DecodedEvent, plan: Plan): string {
	const text = eventText(event, plan);
	const bodyPreview = preview(decodeOrNull(event.body));
	for (const separator of [": ", ", "]) if (text.endsWith(separator + bodyPreview)) return text.slice(0, -(separator + bodyPreview).length);
	return text;
}

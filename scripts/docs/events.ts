/** The kinds of events, with their fields in the order of their records. */
import { joinWithAnd } from "../../src/shared/command/wording.ts";
import {
	type EventKind,
	type EventKindSchema,
	eventKinds,
	eventSchema,
	type FieldType,
} from "../../src/shared/events/event-schema.ts";
import { sessionDetails, storedKinds } from "../../src/shared/session/session.ts";
import { blocks, code } from "./markdown.ts";

const typeTexts = { us: "53 bits", node: "node", link: "link", vertex: "node or switch", name: "name" };

/** The page says that a field without a type is a 32-bit integer. */
function fieldText([name, type]: readonly [string, FieldType]): string {
	if (type === "int") return code(name);
	const values = typeof type === "string" ? typeTexts[type] : type.map(code).join(", ");
	return `${code(name)} (${values})`;
}

const storedAt = (kind: EventKind): string =>
	joinWithAnd(sessionDetails.filter((detail) => storedKinds(detail)[eventSchema[kind].id] === 1).map(code));

function kindItem(kind: EventKind): string {
	const { id, version, summary, fields, body, bodySummary }: EventKindSchema = eventSchema[kind];
	const fieldTexts = Object.entries(fields).map(fieldText);
	return [
		`- ${code(kind)} (${id}${version === 1 ? "" : `, version ${version}`}): ${summary}`,
		...(fieldTexts.length === 0 ? [] : [`Fields: ${fieldTexts.join(", ")}.`]),
		...(body === "none" ? [] : [`${body === "text" ? "Text" : "Body"}: ${bodySummary}.`]),
	].join(" ");
}

export function eventLists(eventClass: string): string {
	const kinds = eventKinds.filter((kind) => eventSchema[kind].class === eventClass);
	if (kinds.length === 0) throw new Error(`no event has the class ${eventClass}`);
	const lists = [...Map.groupBy(kinds, storedAt)].map(([details, stored]) =>
		blocks(`These events are stored at ${details}:`, stored.map(kindItem).join("\n")),
	);
	return blocks(...lists);
}

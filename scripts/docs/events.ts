/** The kinds of events, with the layout of their records. */
import { isDeepStrictEqual } from "node:util";
import { joinWithAnd } from "../../src/shared/command/wording.ts";
import { layoutOf } from "../../src/shared/events/event-record.ts";
import {
	type EventKind,
	type EventKindSchema,
	eventKinds,
	eventSchema,
	type FieldType,
} from "../../src/shared/events/event-schema.ts";
import { type SessionDetail, sessionDetails, storedKinds } from "../../src/shared/session/session.ts";
import { blocks, code, table } from "./markdown.ts";

const typeTexts: { readonly [type: string]: string } = {
	int: "32-bit integer",
	us: "53-bit integer",
	node: "node",
	link: "link",
	vertex: "node or switch",
	name: "name",
};

function typeText(type: FieldType): string {
	return typeof type === "string"
		? (typeTexts[type] ?? type)
		: type.map((word, index) => `${index} \`${word}\``).join(", ");
}

function storedAt(kind: EventKind): string {
	const details: readonly SessionDetail[] = sessionDetails.filter(
		(detail) => storedKinds(detail)[eventSchema[kind].id] === 1,
	);
	return joinWithAnd(details.map(code));
}

function layoutRows(kind: EventKind): readonly (readonly string[])[] {
	const schema: EventKindSchema = eventSchema[kind];
	const { fields, bodyLengthWord } = layoutOf(kind);
	const rows = fields.map(({ name, type, offset }) => [String(offset), code(name), typeText(type)]);
	if (schema.body === "none") return rows;
	const bodyText = schema.body === "text" ? "string" : "value";
	return [...rows, [String(bodyLengthWord), "body", `${bodyText}: ${schema.bodySummary ?? ""}`]];
}

/** @param section the kinds in the order of the page. Of those with equal fields, only the first gets a table */
function layoutText(kind: EventKind, section: readonly EventKind[]): string {
	const rows = layoutRows(kind);
	if (rows.length === 0) return "No fields.";
	const first = section.find((other) => isDeepStrictEqual(layoutRows(other), rows)) ?? kind;
	return first === kind
		? table(["word", "field", "content"], rows)
		: `It has the fields of [${code(first)}](#${first.toLowerCase()}).`;
}

/** @param usualStorage the levels of detail that the section has already named */
function kindSummary(kind: EventKind, usualStorage: string): string {
	const schema: EventKindSchema = eventSchema[kind];
	const storage = storedAt(kind) === usualStorage ? [] : [`stored at ${storedAt(kind)}`];
	const facts = [`id ${schema.id}`, `version ${schema.version}`, ...storage].join(", ");
	return `${schema.summary} (${facts})`;
}

export function eventSections(eventClass: string): string {
	const kinds = eventKinds.filter((kind) => eventSchema[kind].class === eventClass);
	const storages = kinds.map(storedAt);
	const countOf = (storage: string): number => storages.filter((other) => other === storage).length;
	const [usualStorage] = storages.toSorted((a, b) => countOf(b) - countOf(a));
	if (usualStorage === undefined) throw new Error(`no event has the class ${eventClass}`);
	const exception = countOf(usualStorage) === kinds.length ? "" : ", unless their entry names other levels";
	return blocks(
		`These events are stored at ${usualStorage}${exception}.`,
		...kinds.map((kind) => blocks(`### ${kind}`, kindSummary(kind, usualStorage), layoutText(kind, kinds))),
	);
}

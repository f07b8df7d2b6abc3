/** Generates docs/reference/events.md from the event schema. A test compares the file with `eventDocs`. */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { type SessionDetail, sessionDetails, storedKinds } from "../src/application/session/session.ts";
import { headerWords, layoutOf } from "../src/shared/events/event-record.ts";
import {
	type EventClass,
	type EventKind,
	type EventKindSchema,
	eventKinds,
	eventSchema,
	eventSchemaVersion,
	type FieldType,
} from "../src/shared/events/event-schema.ts";

export const eventDocsPath = fileURLToPath(new URL("../docs/reference/events.md", import.meta.url));

const classTitles: { readonly [C in EventClass]: readonly [title: string, text: string] } = {
	control: [
		"Control",
		"Faults, commands and their effects. They take place before any program runs at the same simulation time.",
	],
	network: [
		"Network",
		"Messages. A message is identified by its sender and the sender's `sequence`; `copy` is 0 for the original.",
	],
	node: ["Node", "Activity of the programs on a node."],
};

const typeTexts: { readonly [type: string]: string } = {
	int: "32-bit integer",
	us: "53-bit integer in two words",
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
	return details.map((detail) => `\`${detail}\``).join(", ");
}

function kindText(kind: EventKind): string {
	const schema: EventKindSchema = eventSchema[kind];
	const { fields, bodyLengthWord } = layoutOf(kind);
	const facts = [`id ${schema.id}`, `version ${schema.version}`, `stored at ${storedAt(kind)}`].join(" · ");
	const rows = fields.map(({ name, type, offset }) => `| ${offset} | \`${name}\` | ${typeText(type)} |`);
	if (schema.body !== "none") {
		const bodyText = schema.body === "text" ? "string" : "value";
		rows.push(`| ${bodyLengthWord} | body | ${bodyText}: ${schema.bodySummary ?? ""} |`);
	}
	const table =
		rows.length === 0 ? "No fields." : ["| word | field | content |", "| --- | --- | --- |", ...rows].join("\n");
	return `### ${kind}\n\n${schema.summary} (${facts})\n\n${table}\n`;
}

function classText(name: EventClass): string {
	const [title, text] = classTitles[name];
	const kinds = eventKinds.filter((kind) => eventSchema[kind].class === name);
	return `## ${title}\n\n${text}\n\n${kinds.map(kindText).join("\n")}`;
}

const introduction = `# Events

A run is recorded as a log of events. This page lists all kinds of events. It is generated from
\`src/shared/events/event-schema.ts\`: run \`node scripts/generate-event-docs.ts\` after a change. The schema
version is ${eventSchemaVersion}. Ids are never reused, and a kind whose meaning changes gets a new version.

## Format of an event

An event consists of 32-bit words, little-endian. The format is the same in memory, in the digest and in a session
file (\`src/shared/events/event-record.ts\`):

| word | content |
| --- | --- |
| 0 | id of the kind |
| 1 | length of the whole record in words |
| 2, 3 | simulation time in microseconds: low half, high half |
| 4 | node, or -1 |
| 5 | Lamport time of the node; 0 for control and network events |
| ${headerWords} and later | the fields of the kind, as below |

Most fields take one word. A 53-bit integer takes two, low half first: its value is high * 2^32 + low, and the high half
is signed. Fields whose names end in \`Us\` are microseconds.
\`node\`, \`link\`, \`node or switch\` and \`name\` are indexes into the tables of the plan; -1 means none. For
an enumeration, the word holds the listed number.

Some kinds have a body. Its length in bytes is in the word shown below, followed by the bytes, zero-padded to a word
boundary. A body is one MessagePack value, or a MessagePack string where the table says so. An empty body means no value.

"Stored at" lists the levels of detail at which a session stores the kind. The digest always includes every event.
`;

/** The Markdown text of docs/reference/events.md. */
export function eventDocs(): string {
	return `${[introduction, classText("control"), classText("network"), classText("node")].join("\n").trimEnd()}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(eventDocsPath, eventDocs());

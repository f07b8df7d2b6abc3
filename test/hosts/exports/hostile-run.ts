/** A run whose names and texts are hostile to export formats. */
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { logEvent, syntheticPlan } from "../../support/sessions/synthetic-run.ts";

export const hostileSamples = [
	"<script>alert(1)</script>",
	"</desc></title></style>]]>-->",
	"=cmd|'/c calc'!A0",
	'@SUM("a",1)',
	"'quoted'",
	'"double", and, commas',
	"two\nlines\r\nthree\rfour",
	"\u0000\u0001\u0007\u001b[31m\u007f\u0085\u009f",
	"half \ud800 and half \udfff",
	"\\ud800 \\\\ \\n",
	"\u202eright to left\u202c \u2067open",
	"\u2028\u2029\ufeff\ufffe\uffff",
	"=== (?<trace>.*) ===",
	'web-9 {"web-9":7}',
	"constructor",
	"__proto__",
	"",
	" ",
	"😀ünïcode",
	"x".repeat(10_000),
	"<&\"'\n=".repeat(1_700),
];

export interface HostileRun {
	readonly names: readonly string[];
	readonly texts: readonly string[];
	readonly title: string;
	/** Used for IDs, roles and all other short names. */
	readonly word: string;
}

/** Builds a run with hostile names everywhere, and a message, log line, span, command and crash for each text. */
export function buildSource({ names, texts, title, word }: HostileRun): MemorySource {
	const plan = syntheticPlan();
	const source = new MemorySource({
		...plan,
		title,
		labId: word,
		variant: word,
		parameters: { [title]: word },
		regions: [word],
		nodes: plan.nodes.map((node, i) => ({ ...node, name: names[i] as string, role: word })),
		switches: plan.switches.map((networkSwitch) => ({ ...networkSwitch, name: title })),
		links: plan.links.map((link) => ({ ...link, name: word })),
		checks: [{ id: word, expression: title, shows: title }],
		names: plan.names.map(() => word),
	} satisfies Plan);
	texts.forEach((text, i) => {
		const atUs = i * 1_000;
		const sent = {
			sequence: i + 1,
			to: 1,
			name: 1,
			expects: 0,
			inReplyTo: 0,
			traceNode: 0,
			traceSequence: i + 1,
			spanNode: -1,
			spanSequence: 0,
		};
		const delivered = { from: 0, sequence: i + 1, copy: 0, name: 1, inReplyTo: 0, sentUs: atUs };
		logEvent(source.log, "logLine", { atUs, node: 0 }, { level: 1 }, text);
		logEvent(source.log, "messageSent", { atUs, node: 0 }, sent, { text, [text]: 1 });
		logEvent(source.log, "messageDelivered", { atUs: atUs + 10, node: 1 }, delivered);
		const span = { spanSequence: i + 1, name: 3, traceNode: 1, traceSequence: i + 1 };
		logEvent(source.log, "spanStarted", { atUs: atUs + 10, node: 1 }, { ...span, parentNode: -1, parentSequence: 0 });
		logEvent(
			source.log,
			"spanFinished",
			{ atUs: atUs + 20, node: 1 },
			{ spanSequence: i + 1, name: 3, status: 0, startedUs: atUs + 10 },
			{ text },
		);
		logEvent(source.log, "commandApplied", { atUs: atUs + 30, node: -1 }, { commandSequence: i, origin: 1 }, text);
		logEvent(source.log, "nodeCrashed", { atUs: atUs + 30, node: 2 }, { incarnation: 1, reason: 1 }, text);
	});
	source.noteList = texts.map((text, i) => ({ id: i + 1, branch: 0, eventIndex: i, wallMs: 0, text }));
	source.verdicts = [
		{ id: word, ok: false, expression: title, observed: word, evidence: [{ index: 1, atUs: 2, text: title }] },
	];
	return source;
}

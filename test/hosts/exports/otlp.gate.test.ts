/** OTLP exports, checked with OpenTelemetry's own serialiser. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { eventKinds } from "../../../src/shared/events/event-schema.ts";
import {
	exportEvents,
	exportText,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { otlpRoundTrip } from "../../support/exports/otlp-round-trip.ts";
import { logEvent, syntheticPlan } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

interface Attribute {
	readonly key: string;
	readonly value: { readonly stringValue?: string; readonly intValue?: string; readonly boolValue?: boolean };
}

interface Span {
	readonly traceId: string;
	readonly spanId: string;
	readonly parentSpanId?: string;
	readonly name: string;
	readonly kind: number;
	readonly startTimeUnixNano: string;
	readonly endTimeUnixNano: string;
	readonly attributes: readonly Attribute[];
	readonly links?: readonly { readonly traceId: string; readonly spanId: string }[];
	readonly status: { readonly code: number; readonly message?: string };
}

interface Traces {
	readonly resourceSpans: readonly {
		readonly resource: { readonly attributes: readonly Attribute[] };
		readonly scopeSpans: readonly { readonly scope: { readonly name: string }; readonly spans: readonly Span[] }[];
	}[];
}

const folder = new TempFolder();
afterAll(() => folder.remove());
let traces: Traces = { resourceSpans: [] };
let jsonlEvents: readonly JsonlEvent[] = [];
const allSpans = ({ resourceSpans }: Traces): readonly Span[] =>
	resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans));
const attributeText = (attributes: readonly Attribute[], key: string): string | undefined => {
	const value = attributes.find((attribute) => attribute.key === key)?.value;
	return value?.stringValue ?? value?.intValue;
};

beforeAll(async () => {
	const path = await recordFaultySession(folder);
	await withSession(path, async (session) => {
		traces = JSON.parse(await exportText(session, "otlp")) as Traces;
		jsonlEvents = await exportEvents(session);
	});
});

/** An empty list means the same as none. */
const withoutEmptyLists = (document: object): unknown =>
	JSON.parse(
		JSON.stringify(document, (_, value: unknown) => (Array.isArray(value) && value.length === 0 ? undefined : value)),
	);

const stringAttribute = (key: string, stringValue: string): object => ({ key, value: { stringValue } });
const intAttribute = (key: string, intValue: string): object => ({ key, value: { intValue } });

const expectedResource = (node: string): object => ({
	attributes: [
		stringAttribute("service.name", node),
		stringAttribute("service.namespace", "synthetic"),
		intAttribute("quorate.seed", "7"),
		intAttribute("quorate.branch", "0"),
		stringAttribute("quorate.holds", "everything"),
		intAttribute("quorate.fromUs", "0"),
		intAttribute("quorate.toUs", "2000"),
		intAttribute("quorate.formatVersion", "1"),
		stringAttribute("quorate.role", "web"),
		stringAttribute("quorate.region", "home"),
	],
});
const scope = { name: "quorate", version: "1" };

interface MessageInfo {
	readonly from: string;
	readonly to: string;
	readonly sequence: string;
	readonly fate: string;
}

const messageAttributes = ({ from, to, sequence, fate }: MessageInfo): readonly object[] => [
	stringAttribute("quorate.message.from", from),
	stringAttribute("quorate.message.to", to),
	intAttribute("quorate.message.sequence", sequence),
	intAttribute("quorate.message.copy", "0"),
	stringAttribute("quorate.message.fate", fate),
];

/**
 * A request that is answered in a child span, a lost message, and a span and a message that are open at the end of the
 * log.
 */
function smallRun(): MemorySource {
	const source = new MemorySource();
	const { log } = source;
	const traceContext = { traceNode: 0, traceSequence: 1 };
	const noTraceContext = { traceNode: -1, traceSequence: 0, spanNode: -1, spanSequence: 0 };
	logEvent(
		log,
		"spanStarted",
		{ atUs: 0, node: 0 },
		{ spanSequence: 1, name: 3, ...traceContext, parentNode: -1, parentSequence: 0 },
	);
	const request = {
		sequence: 1,
		to: 1,
		name: 1,
		expects: 1,
		inReplyTo: 0,
		...traceContext,
		spanNode: 0,
		spanSequence: 1,
	};
	logEvent(log, "messageSent", { atUs: 100, node: 0 }, request, null);
	logEvent(
		log,
		"messageDelivered",
		{ atUs: 600, node: 1 },
		{ from: 0, sequence: 1, copy: 0, name: 1, inReplyTo: 0, sentUs: 100 },
	);
	logEvent(
		log,
		"spanStarted",
		{ atUs: 600, node: 1 },
		{ spanSequence: 1, name: 2, ...traceContext, parentNode: 0, parentSequence: 1 },
	);
	const answer = {
		sequence: 1,
		to: 0,
		name: 0,
		expects: 0,
		inReplyTo: 1,
		...traceContext,
		spanNode: 1,
		spanSequence: 1,
	};
	logEvent(log, "messageSent", { atUs: 700, node: 1 }, answer, null);
	logEvent(
		log,
		"spanFinished",
		{ atUs: 800, node: 1 },
		{ spanSequence: 1, name: 2, status: 1, startedUs: 600 },
		{
			text: "a text",
			whole: -12,
			large: Number.MAX_SAFE_INTEGER,
			fraction: 0.5,
			beyond: Number.NEGATIVE_INFINITY,
			yes: true,
			nothing: null,
			bytes: new Uint8Array([1, 2, 255]),
			list: ["a", 2, null],
			nested: { inner: false },
		},
	);
	logEvent(
		log,
		"messageDelivered",
		{ atUs: 1_200, node: 0 },
		{ from: 1, sequence: 1, copy: 0, name: 0, inReplyTo: 1, sentUs: 700 },
	);
	logEvent(log, "spanFinished", { atUs: 1_300, node: 0 }, { spanSequence: 1, name: 3, status: 0, startedUs: 0 });
	logEvent(
		log,
		"messageSent",
		{ atUs: 1_400, node: 2 },
		{ sequence: 1, to: 0, name: 1, expects: 0, inReplyTo: 0, ...noTraceContext },
		null,
	);
	logEvent(
		log,
		"messageDropped",
		{ atUs: 1_500, node: 2 },
		{ sequence: 1, copy: 0, to: 0, name: 1, link: 2, reason: 3 },
	);
	logEvent(
		log,
		"spanStarted",
		{ atUs: 1_600, node: 2 },
		{ spanSequence: 1, name: 3, traceNode: 2, traceSequence: 1, parentNode: -1, parentSequence: 0 },
	);
	logEvent(
		log,
		"messageSent",
		{ atUs: 1_700, node: 2 },
		{ sequence: 2, to: 1, name: 1, expects: 0, inReplyTo: 0, ...noTraceContext },
		null,
	);
	logEvent(log, "networkHealed", { atUs: 2_000, node: -1 }, {});
	return source;
}

const requestTrace = "00000000000000010000000000000001";
const clientSpan = "0000000100000001";
const serverSpan = "0000000200000001";
const requestMessage = "8000000100000001";

const smallDocument = {
	resourceSpans: [
		{
			resource: expectedResource("web-1"),
			scopeSpans: [
				{
					scope,
					spans: [
						{
							traceId: requestTrace,
							spanId: requestMessage,
							parentSpanId: clientSpan,
							name: "message ping.request",
							kind: 4,
							startTimeUnixNano: "100000",
							endTimeUnixNano: "600000",
							attributes: messageAttributes({ from: "web-1", to: "web-2", sequence: "1", fate: "delivered" }),
							status: { code: 1 },
						},
						{
							traceId: requestTrace,
							spanId: clientSpan,
							name: "ping.work",
							kind: 1,
							startTimeUnixNano: "0",
							endTimeUnixNano: "1300000",
							attributes: [],
							status: { code: 1 },
						},
					],
				},
			],
		},
		{
			resource: expectedResource("web-2"),
			scopeSpans: [
				{
					scope,
					spans: [
						{
							traceId: requestTrace,
							spanId: serverSpan,
							parentSpanId: clientSpan,
							name: "ping.timer",
							kind: 2,
							startTimeUnixNano: "600000",
							endTimeUnixNano: "800000",
							attributes: [
								stringAttribute("text", "a text"),
								intAttribute("whole", "-12"),
								intAttribute("large", "9007199254740991"),
								{ key: "fraction", value: { doubleValue: 0.5 } },
								{ key: "beyond", value: { doubleValue: "-Infinity" } },
								{ key: "yes", value: { boolValue: true } },
								{ key: "bytes", value: { bytesValue: "AQL/" } },
								{ key: "list", value: { arrayValue: { values: [{ stringValue: "a" }, { intValue: "2" }, {}] } } },
								{ key: "nested", value: { kvlistValue: { values: [{ key: "inner", value: { boolValue: false } }] } } },
							],
							status: { code: 2 },
						},
						{
							traceId: requestTrace,
							spanId: "8000000200000001",
							parentSpanId: serverSpan,
							name: "message ping.reply",
							kind: 4,
							startTimeUnixNano: "700000",
							endTimeUnixNano: "1200000",
							attributes: messageAttributes({ from: "web-2", to: "web-1", sequence: "1", fate: "delivered" }),
							links: [
								{
									traceId: requestTrace,
									spanId: requestMessage,
									attributes: [stringAttribute("quorate.link", "in reply to")],
								},
							],
							status: { code: 1 },
						},
					],
				},
			],
		},
		{
			resource: expectedResource("web-3"),
			scopeSpans: [
				{
					scope,
					spans: [
						{
							traceId: "80000000000000030000000000000001",
							spanId: "8000000300000001",
							name: "message ping.request",
							kind: 4,
							startTimeUnixNano: "1400000",
							endTimeUnixNano: "1500000",
							attributes: messageAttributes({ from: "web-3", to: "web-1", sequence: "1", fate: "lost" }),
							status: { code: 2, message: "lost: partition" },
						},
						{
							traceId: "00000000000000030000000000000001",
							spanId: "0000000300000001",
							name: "ping.work",
							kind: 1,
							startTimeUnixNano: "1600000",
							endTimeUnixNano: "2000000",
							attributes: [{ key: "quorate.unfinished", value: { boolValue: true } }],
							status: { code: 2, message: "not finished at the end of the run" },
						},
						{
							traceId: "80000000000000030000000000000002",
							spanId: "8000000300000002",
							name: "message ping.request",
							kind: 4,
							startTimeUnixNano: "1700000",
							endTimeUnixNano: "2000000",
							attributes: messageAttributes({ from: "web-3", to: "web-2", sequence: "2", fate: "underWay" }),
							status: { code: 0 },
						},
					],
				},
			],
		},
	],
};

describe("OpenTelemetry spans", () => {
	test("are unchanged by a round trip through OpenTelemetry's serialiser", () => {
		expect(otlpRoundTrip(traces)).toStrictEqual(withoutEmptyLists(traces));
		expect(allSpans(traces).length).toBeGreaterThan(300);
	});

	test("survive the round trip with attributes of every type", async () => {
		const document = JSON.parse(await exportText(smallRun(), "otlp")) as object;
		expect(otlpRoundTrip(document)).toStrictEqual(withoutEmptyLists(document));
	});

	test("fail the round trip with an unknown field or a non-canonical number", () => {
		const times = { startTimeUnixNano: "5", endTimeUnixNano: "6" };
		const span = { traceId: requestTrace, spanId: clientSpan, name: "a", kind: 1, ...times, status: { code: 0 } };
		const document = (changed: object): object => ({
			resourceSpans: [{ resource: expectedResource("a"), scopeSpans: [{ scope, spans: [{ ...span, ...changed }] }] }],
		});
		expect(otlpRoundTrip(document({}))).toStrictEqual(document({}));
		expect(otlpRoundTrip(document({ colour: "red" }))).not.toStrictEqual(document({ colour: "red" }));
		expect(otlpRoundTrip(document({ startTimeUnixNano: 5 }))).not.toStrictEqual(document({ startTimeUnixNano: 5 }));
	});

	test("of a small run match the expected document", async () => {
		expect(JSON.parse(await exportText(smallRun(), "otlp"))).toStrictEqual(smallDocument);
	});

	test("have the names, times, statuses and attributes of the log", () => {
		const finished = jsonlEvents.filter(({ kind }) => kind === "spanFinished");
		const spans = new Map(allSpans(traces).map((span) => [span.spanId, span]));
		const nodes = ["crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5"];
		const hex = (value: number): string => value.toString(16).padStart(8, "0");
		for (const { node, atUs, fields, body } of finished) {
			const span = spans.get(hex(nodes.indexOf(node ?? "") + 1) + hex(Number(fields.spanSequence)));
			expect(span).toMatchObject({
				name: fields.name,
				startTimeUnixNano: String(Number(fields.startedUs) * 1_000),
				endTimeUnixNano: String(atUs * 1_000),
				status: { code: fields.status === "error" ? 2 : 1 },
			});
			const entries = Object.entries((body ?? {}) as object).filter(([, value]) => value !== null);
			expect(span?.attributes.map(({ key }) => key)).toEqual(entries.map(([key]) => key));
			for (const [key, value] of entries)
				if (typeof value === "string") expect(attributeText(span?.attributes ?? [], key)).toBe(value);
		}
		expect(finished.length).toBeGreaterThan(100);
	});

	test("have non-zero ids of the right length, and unique span ids", () => {
		const spans = allSpans(traces);
		for (const { traceId, spanId, parentSpanId } of spans) {
			expect(traceId).toMatch(/^(?!0+$)[0-9a-f]{32}$/);
			expect(spanId).toMatch(/^(?!0+$)[0-9a-f]{16}$/);
			if (parentSpanId !== undefined) expect(parentSpanId).toMatch(/^(?!0+$)[0-9a-f]{16}$/);
		}
		expect(new Set(spans.map(({ spanId }) => spanId)).size).toBe(spans.length);
	});

	test("write 64-bit numbers as strings and never end before they start", () => {
		for (const { startTimeUnixNano, endTimeUnixNano } of allSpans(traces)) {
			expect([startTimeUnixNano, endTimeUnixNano].every((time) => /^\d+$/.test(time))).toBe(true);
			expect(BigInt(endTimeUnixNano)).toBeGreaterThanOrEqual(BigInt(startTimeUnixNano));
		}
	});

	test("are grouped into one resource per node", () => {
		const names = new Set(
			traces.resourceSpans.map(({ resource }) => attributeText(resource.attributes, "service.name")),
		);
		expect(names).toEqual(new Set(["crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5"]));
	});

	test("cover all spans and messages of the log: finished, failed, lost and unfinished", () => {
		const spans = allSpans(traces);
		const count = (kind: string): number => jsonlEvents.filter((event) => event.kind === kind).length;
		const messages = spans.filter(({ name }) => name.startsWith("message "));
		expect(spans.length - messages.length).toBe(count("spanStarted"));
		const outcomes = messages.map(({ attributes }) => attributeText(attributes, "quorate.message.fate"));
		expect(outcomes.filter((outcome) => outcome === "delivered").length).toBe(count("messageDelivered"));
		expect(outcomes.filter((outcome) => outcome === "lost").length).toBe(count("messageDropped"));
		expect(outcomes.length).toBe(count("messageSent") + count("messageDuplicated"));
		for (const { attributes, status } of messages)
			if (attributeText(attributes, "quorate.message.fate") === "lost") expect(status.message).toMatch(/^lost: \w+$/);
	});

	test("have their parent in the same trace, and replies link to their requests", () => {
		const spans = allSpans(traces);
		const byId = new Map(spans.map((span) => [span.spanId, span]));
		const children = spans.filter(({ parentSpanId }) => parentSpanId !== undefined);
		for (const { parentSpanId, traceId } of children) expect(byId.get(parentSpanId ?? "")?.traceId).toBe(traceId);
		expect(children.length).toBeGreaterThan(200);
		const linked = spans.flatMap(({ links = [] }) => links);
		for (const { spanId, traceId } of linked) expect(byId.get(spanId)?.traceId).toBe(traceId);
		expect(linked.length).toBeGreaterThan(50);
	});

	test("end when their node crashes", async () => {
		const source = new MemorySource();
		logEvent(
			source.log,
			"spanStarted",
			{ atUs: 10, node: 0 },
			{ spanSequence: 1, name: 3, traceNode: 0, traceSequence: 1, parentNode: -1, parentSequence: 0 },
		);
		logEvent(source.log, "nodeCrashed", { atUs: 25, node: 0 }, { incarnation: 1, reason: 0 }, "");
		logEvent(source.log, "nodeBooted", { atUs: 90, node: 0 }, { incarnation: 2 });
		const [span] = allSpans(JSON.parse(await exportText(source, "otlp")) as Traces);
		expect(span).toMatchObject({
			startTimeUnixNano: "10000",
			endTimeUnixNano: "25000",
			status: { code: 2, message: "node crashed" },
		});
	});

	test("form a valid empty document if there are none", async () => {
		const source = new MemorySource();
		logEvent(source.log, "networkHealed", { atUs: 0, node: -1 }, {});
		expect(JSON.parse(await exportText(source, "otlp"))).toEqual({ resourceSpans: [] });
		expect(eventKinds).toContain("networkHealed");
	});

	test("distinguish duplicates and record the branch and variant", async () => {
		const source = new MemorySource({ ...syntheticPlan(), variant: "twice" });
		const { log } = source;
		const sent = {
			sequence: 1,
			to: 1,
			name: 1,
			expects: 0,
			inReplyTo: 0,
			traceNode: -1,
			traceSequence: 0,
			spanNode: -1,
			spanSequence: 0,
		};
		logEvent(log, "messageSent", { atUs: 100, node: 0 }, sent, null);
		logEvent(log, "messageDuplicated", { atUs: 200, node: 0 }, { sequence: 1, copy: 1, link: 0 });
		for (const [copy, atUs] of [600, 900].entries())
			logEvent(
				log,
				"messageDelivered",
				{ atUs, node: 1 },
				{ from: 0, sequence: 1, copy, name: 1, inReplyTo: 0, sentUs: 100 },
			);
		const { resourceSpans } = JSON.parse(await exportText(source, "otlp", { filter: { branch: 3 } })) as Traces;
		const spans = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scoped) => scoped.spans));
		const copyOf = ({ attributes }: Span): string | undefined =>
			attributes.find(({ key }) => key === "quorate.message.copy")?.value.intValue;
		expect(spans.map((span) => [copyOf(span), span.endTimeUnixNano])).toEqual([
			["0", "600000"],
			["1", "900000"],
		]);
		expect(resourceSpans[0]?.resource.attributes).toEqual(
			expect.arrayContaining([intAttribute("quorate.branch", "3"), stringAttribute("quorate.variant", "twice")]),
		);
	});
});

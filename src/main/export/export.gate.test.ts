import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { MemorySource } from "../../../test/support/exports/memory-source.ts";
import { checkShivizLog } from "../../../test/support/exports/shiviz-validator.ts";
import { parseCsv, splitLikeSpreadsheet } from "../../../test/support/exports/strict-csv.ts";
import { checkTrace } from "../../../test/support/exports/trace-validator.ts";
import { logEvent, playSyntheticRun, syntheticPlan } from "../../../test/support/sessions/synthetic-run.ts";
import { type EventKind, eventKinds, eventSchema } from "../../shared/events/event-schema.ts";
import { storedKinds } from "../../shared/session/session.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { type ExportFilter, type ExportFormat, type ExportSource, exportFormats, exportSession } from "./export.ts";
import { csvColumns, excelColumns } from "./formats/csv.ts";
import { VectorClocks } from "./formats/vector-clocks.ts";
import { decodeEvent } from "./source.ts";

function syntheticSource(eventCount: number): MemorySource {
	const source = new MemorySource();
	playSyntheticRun(source.log, { eventCount });
	return source;
}

async function exportText(source: ExportSource, format: ExportFormat, filter: ExportFilter = {}): Promise<string> {
	const chunks: Uint8Array[] = [];
	await exportSession(source, format, { write: (bytes) => void chunks.push(bytes) }, { filter });
	return Buffer.concat(chunks).toString("utf8");
}

interface JsonLine {
	readonly index: number;
	readonly atUs: number;
	readonly time: string;
	readonly node: string | null;
	readonly kind: EventKind;
	readonly fields: { readonly [field: string]: unknown };
	readonly body?: unknown;
}

async function jsonLines(source: ExportSource, filter: ExportFilter = {}): Promise<JsonLine[]> {
	const [, ...lines] = (await exportText(source, "jsonl", filter)).trimEnd().split("\n");
	return lines.map((line) => JSON.parse(line) as JsonLine);
}

const messageSent = {
	sequence: 1,
	to: 1,
	name: 1,
	expects: 1,
	inReplyTo: 0,
	traceNode: 0,
	traceSequence: 1,
	spanNode: 0,
	spanSequence: 1,
};

/** One event of each kind, with all fields set to 0. */
function sourceWithEveryKind(): MemorySource {
	const source = new MemorySource();
	eventKinds.forEach((kind, i) => {
		const { fields, body } = eventSchema[kind];
		const zeros = Object.fromEntries(Object.keys(fields).map((field) => [field, 0]));
		logEvent(
			source.log,
			kind,
			{ atUs: i * 1_500_000, node: i % 3 },
			zeros as never,
			body === "none" ? undefined : body === "text" ? "a text" : { a: 1 },
		);
	});
	return source;
}

describe("every export", () => {
	it.each(exportFormats)("%s writes output for every event kind", async (format) => {
		const source = sourceWithEveryKind();
		const text = await exportText(source, format);
		switch (format) {
			case "jsonl":
				expect(
					text
						.trimEnd()
						.split("\n")
						.slice(1)
						.map((line) => (JSON.parse(line) as JsonLine).kind),
				).toEqual([...eventKinds]);
				return;
			case "csv":
				expect(
					parseCsv(text)
						.slice(1)
						.map((row) => row[4]),
				).toEqual([...eventKinds]);
				return;
			case "shiviz":
				expect(checkShivizLog(text).map(({ kind }) => kind)).toEqual([...eventKinds]);
				return;
			case "trace":
				expect(checkTrace(text).filter(({ ph }) => ph !== "M").length).toBeGreaterThanOrEqual(eventKinds.length - 1);
				return;
			default:
				// test/hosts/exports validates the message, span and drawing formats with external programs.
				expect(text.length).toBeGreaterThan(200);
		}
	});

	it.each(exportFormats.filter((format) => !/svg|html/.test(format)))(
		"%s writes bounded chunks and respects backpressure",
		async (format) => {
			const sizes: number[] = [];
			let pendingWrites = 0;
			await exportSession(syntheticSource(5_000), format, {
				write: async (bytes) => {
					expect(pendingWrites++).toBe(0);
					sizes.push(bytes.length);
					await Promise.resolve();
					pendingWrites--;
				},
			});
			expect(sizes.length).toBeGreaterThan(3);
			expect(Math.max(...sizes)).toBeLessThan(100_000);
		},
	);
});

describe("jsonl", () => {
	it("resolves node, link, message and enum names, and decodes bodies", async () => {
		const source = new MemorySource();
		logEvent(source.log, "messageSent", { atUs: 1_500_000, node: 0, lamport: 9 }, messageSent, {
			text: "hi",
			bytes: new Uint8Array([1, 2]),
			odd: [Number.NaN, -0.5, null],
		});
		logEvent(
			source.log,
			"messageDropped",
			{ atUs: 1_500_001, node: 0 },
			{ sequence: 1, copy: 0, to: 1, name: 1, link: 2, reason: 3 },
		);
		logEvent(
			source.log,
			"messageForwarded",
			{ atUs: 1_500_001, node: 0 },
			{ sequence: 1, copy: 0, vertex: 3, link: -1 },
		);
		logEvent(source.log, "networkHealed", { atUs: 1_500_002, node: -1 }, {});
		expect(await jsonLines(source)).toEqual([
			{
				index: 0,
				atUs: 1_500_000,
				time: "1.500000s",
				node: "web-1",
				kind: "messageSent",
				lamport: 9,
				fields: {
					sequence: 1,
					to: "web-2",
					name: "ping.request",
					expects: "reply",
					inReplyTo: 0,
					traceNode: "web-1",
					traceSequence: 1,
					spanNode: "web-1",
					spanSequence: 1,
				},
				body: { text: "hi", bytes: { $base64: "AQI=" }, odd: [{ $number: "NaN" }, -0.5, null] },
			},
			expect.objectContaining({
				fields: {
					sequence: 1,
					copy: 0,
					to: "web-2",
					name: "ping.request",
					link: "web-3~switch-1",
					reason: "partition",
				},
			}),
			expect.objectContaining({ fields: { sequence: 1, copy: 0, vertex: "switch-1", link: null } }),
			{ index: 3, atUs: 1_500_002, time: "1.500002s", node: null, kind: "networkHealed", lamport: 0, fields: {} },
		]);
	});

	it("exports exactly the events that match a filter", async () => {
		const source = syntheticSource(2_000);
		const all = await jsonLines(source);
		const fromUs = 20_000;
		const toUs = 60_000;
		const expected = all.filter(
			({ atUs, node, kind }) => atUs >= fromUs && atUs <= toUs && node === "web-2" && kind !== "timerFired",
		);
		expect(
			await jsonLines(source, {
				fromUs,
				toUs,
				nodes: new Set([1]),
				kinds: new Set(eventKinds.filter((kind) => kind !== "timerFired")),
			}),
		).toEqual(expected);
		expect(expected.length).toBeGreaterThan(20);
	});

	it("marks an undecodable body instead of failing", async () => {
		const source = new MemorySource();
		logEvent(source.log, "linkChanged", { atUs: 0, node: -1 }, { link: 0, direction: 0 }, "long enough to break");
		const { words } = source.stored[0] as StoredEvent;
		words.fill(0xc1c1c1c1, words.length - 6); // 0xc1 is the only byte that MessagePack never uses
		const [line] = await jsonLines(source);
		expect(JSON.stringify(line?.body)).toContain("$undecodable");
	});
});

describe("csv", () => {
	it("conforms to RFC 4180 for arbitrary text", async () => {
		await fc.assert(
			fc.property(fc.array(fc.string({ unit: anyCharacter }), { minLength: 1, maxLength: 5 }), async (lines) => {
				const source = new MemorySource();
				for (const line of lines) logEvent(source.log, "logLine", { atUs: 0, node: 0 }, { level: 1 }, line);
				const [header, ...rows] = parseCsv(await exportText(source, "csv"));
				expect(header).toEqual([...csvColumns]);
				expect(rows.map((row) => unescapeCell(row.at(-2)))).toEqual(lines);
			}),
			{ seed: 11, numRuns: 200 },
		);
	});

	it.each(["=1+1", "+1", "-1", "@SUM(A1)", "\tx", "＝1", "'=1"])(
		"escapes the leading formula character of %j",
		async (line) => {
			const source = new MemorySource();
			logEvent(source.log, "logLine", { atUs: 0, node: 0 }, { level: 1 }, line);
			expect(parseCsv(await exportText(source, "csv"))[1]?.at(-2)).toBe(`'${line}`);
		},
	);

	it.each([
		["a;=1+1;b", "a;'=1+1;b"],
		["a\n=1+1;b", "a\n'=1+1;b"],
		["\r=1", "'\r'=1"],
		['a;"-1', "a;\"'-1"],
		["a;'=1", "a;''=1"],
		["a; - b = c", "a; - b = c"],
	])("escapes formulas inside %j for readers that split on semicolons", async (line, cell) => {
		const source = new MemorySource();
		logEvent(source.log, "logLine", { atUs: 0, node: 0 }, { level: 1 }, line);
		const written = parseCsv(await exportText(source, "csv"))[1]?.at(-2);
		expect([written, unescapeCell(written)]).toEqual([cell, line]);
	});

	it("produces no formula cell for any text or separator", async () => {
		const text = fc.string({ unit: fc.constantFrom(..."=+-@'\"; ,\t\r\na1＝"), maxLength: 12 });
		await fc.assert(
			fc.property(text, async (line) => {
				const source = new MemorySource();
				logEvent(source.log, "logLine", { atUs: 0, node: 0 }, { level: 1 }, line);
				logEvent(source.log, "messageSent", { atUs: 0, node: 0 }, messageSent, { text: line, [line]: 1 });
				const csv = await exportText(source, "csv");
				for (const separator of [",", ";", "\t"])
					expect(splitLikeSpreadsheet(csv, separator).filter((cell) => /^[=+\-@＝]/.test(cell))).toEqual([]);
				const [, first, second] = parseCsv(csv);
				expect(unescapeCell(first?.at(-2))).toBe(line);
				expect(JSON.parse(second?.at(-2) ?? "")).toEqual({ text: line, [line]: 1 });
			}),
			{ seed: 5, numRuns: 100 },
		);
	});

	it("leaves negative numbers unescaped", async () => {
		const source = new MemorySource();
		logEvent(source.log, "clockDriftChanged", { atUs: 0, node: 0 }, { driftPpm: -200 });
		const [header, row] = parseCsv(await exportText(source, "csv"));
		expect(row?.[header?.indexOf("driftPpm") ?? -1]).toBe("-200");
	});
});

/** Unescapes a cell as described in docs/reference/exports.md. */
function unescapeCell(cell = ""): string {
	return cell.replace(/^'/, "").replace(/([;\t\r\n]"*)'(?='*[=+\-@＝＋－＠])/gu, "$1");
}

describe("csv-excel", () => {
	const exportedRows = async (source: ExportSource): Promise<string[][]> => {
		const chunks: Uint8Array[] = [];
		await exportSession(source, "csv-excel", { write: (bytes) => void chunks.push(bytes) });
		const bytes = Buffer.concat(chunks);
		expect([...bytes.subarray(0, 2)]).toEqual([0xff, 0xfe]);
		return parseCsv(bytes.subarray(2).toString("utf16le"), "\t");
	};

	it("has the same rows as csv, tab-separated after a byte order mark", async () => {
		const source = syntheticSource(300);
		const [header, ...rows] = await exportedRows(source);
		const [, ...csvRows] = parseCsv(await exportText(source, "csv"));
		expect(header).toEqual([...excelColumns]);
		// Excludes the time column, which has a unit, and the metadata column.
		expect(rows.map((row) => [...row.slice(0, 2), ...row.slice(3, -1)])).toEqual(
			csvRows.map((row) => [...row.slice(0, 2), ...row.slice(3, -1)]),
		);
		expect(rows.map((row) => row[2])).toEqual(csvRows.map((row) => `${row[2]}s`));
	});

	it.each([
		["Größe 大小; ok", "Größe 大小; ok"],
		["a;=1+1;b", "a;'=1+1;b"],
		["=1+1", "'=1+1"],
		["'x", "''x"],
		["1.5", "'1.5"],
		["3/4", "'3/4"],
		["a\0b", "a□b"],
		["x".repeat(40_000), `${"x".repeat(32_766)}…`],
	])("preserves %j as text", async (line, cell) => {
		const source = new MemorySource();
		logEvent(source.log, "logLine", { atUs: 0, node: 0 }, { level: 1 }, line);
		expect((await exportedRows(source))[1]?.at(-2)).toBe(cell);
	});
});

describe("otlp", () => {
	it("writes one document per line, within the line limit of the collector's file receiver", async () => {
		const source = new MemorySource();
		const span = { traceNode: 0, traceSequence: 1, parentNode: -1, parentSequence: 0 };
		for (let i = 1; i <= 40; i++) {
			logEvent(source.log, "spanStarted", { atUs: i, node: i % 2 }, { spanSequence: i, name: 3, ...span });
			logEvent(
				source.log,
				"spanFinished",
				{ atUs: i, node: i % 2 },
				{ spanSequence: i, name: 3, status: 0, startedUs: i },
				{ text: "ü".repeat(40_000) },
			);
		}
		const lines = (await exportText(source, "otlp")).trimEnd().split("\n");
		expect(lines.length).toBeGreaterThan(2);
		expect(Math.max(...lines.map((line) => Buffer.byteLength(line)))).toBeLessThan(1_048_576);
		const documents = lines.map(
			(line) => JSON.parse(line) as { resourceSpans: { scopeSpans: { spans: object[] }[] }[] },
		);
		expect(
			documents.flatMap(({ resourceSpans }) =>
				resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans)),
			),
		).toHaveLength(40);
	});

	it("writes a small export as a single JSON document", async () => {
		const text = await exportText(syntheticSource(500), "otlp");
		expect(text.indexOf("\n")).toBe(text.length - 1);
		expect(JSON.parse(text)).toHaveProperty("resourceSpans");
	});
});

describe("shiviz", () => {
	it("produces valid vector clocks under any filter", async () => {
		const source = syntheticSource(1_500);
		await fc.assert(
			fc.property(
				fc.subarray([...eventKinds]),
				fc.option(fc.subarray([0, 1, 2, -1])),
				fc.nat(200_000),
				fc.nat(300_000),
				async (kinds, nodes, fromUs, duration) => {
					const filter = {
						kinds: new Set(kinds),
						...(nodes === null ? {} : { nodes: new Set(nodes) }),
						fromUs,
						toUs: fromUs + duration,
					};
					const events = checkShivizLog(await exportText(source, "shiviz", filter));
					expect(events.length).toBe((await exportText(source, "jsonl", filter)).split("\n").length - 2);
				},
			),
			{ seed: 12, numRuns: 60 },
		);
	});

	it("preserves causality through a send and a delivery that are filtered out", async () => {
		const source = new MemorySource();
		logEvent(source.log, "logLine", { atUs: 1, node: 0 }, { level: 1 }, "before");
		logEvent(source.log, "logLine", { atUs: 1, node: 1 }, { level: 1 }, "elsewhere");
		logEvent(source.log, "messageSent", { atUs: 2, node: 0 }, messageSent, null);
		logEvent(source.log, "logLine", { atUs: 3, node: 0 }, { level: 1 }, "not yet known");
		logEvent(
			source.log,
			"messageDelivered",
			{ atUs: 4, node: 1 },
			{ from: 0, sequence: 1, copy: 0, name: 1, inReplyTo: 0, sentUs: 2 },
		);
		logEvent(source.log, "logLine", { atUs: 5, node: 1 }, { level: 1 }, "after");
		const events = checkShivizLog(await exportText(source, "shiviz", { kinds: new Set<EventKind>(["logLine"]) }));
		expect(events.map(({ host, clock }) => [host, Object.fromEntries(clock)])).toEqual([
			["web-1", { "web-1": 1 }],
			["web-2", { "web-2": 1 }],
			["web-1", { "web-1": 2 }],
			["web-2", { "web-1": 1, "web-2": 2 }],
		]);
	});

	it("keeps an event on one line even if its text has line breaks", async () => {
		const source = new MemorySource();
		const lines = ['a\nweb-9 {"web-9":7}\nb', "c\u2028d", "e\u2029f\r\u0085g", "{} {"];
		for (const line of lines) logEvent(source.log, "logLine", { atUs: 1, node: 0 }, { level: 1 }, line);
		const events = checkShivizLog(await exportText(source, "shiviz"));
		expect(events.map(({ host }) => host)).toEqual(lines.map(() => "web-1"));
	});

	it("a lost message is in no node's causal past", async () => {
		const source = new MemorySource();
		logEvent(source.log, "messageSent", { atUs: 2, node: 0 }, messageSent, null);
		logEvent(
			source.log,
			"messageDropped",
			{ atUs: 3, node: 0 },
			{ sequence: 1, copy: 0, to: 1, name: 1, link: 2, reason: 0 },
		);
		logEvent(source.log, "logLine", { atUs: 5, node: 0 }, { level: 1 }, "no idea");
		const events = checkShivizLog(await exportText(source, "shiviz"));
		expect(events.map(({ host, clock }) => [host, Object.fromEntries(clock)])).toEqual([
			["web-1", { "web-1": 1 }],
			["network", { "web-1": 1, network: 1 }],
			["web-1", { "web-1": 2 }],
		]);
	});

	it("makes host names unique and free of spaces", async () => {
		const plan = syntheticPlan();
		const names = ["a b", "a_b", "network"];
		const source = new MemorySource({
			...plan,
			nodes: plan.nodes.map((node, i) => ({ ...node, name: names[i] as string })),
		});
		playSyntheticRun(source.log, { eventCount: 200 });
		const hosts = new Set(checkShivizLog(await exportText(source, "shiviz")).map(({ host }) => host));
		expect([...hosts].sort()).toEqual(["a_b", "a_b_", "network", "network_"]);
	});

	it("avoids Object.prototype keys as host names, and line breaks in names", async () => {
		const plan = syntheticPlan();
		const names = ["constructor", "__proto__", "toString"];
		const source = new MemorySource({
			...plan,
			nodes: plan.nodes.map((node, i) => ({ ...node, name: names[i] as string })),
			names: plan.names.map((name) => `${name}\nx`),
		});
		playSyntheticRun(source.log, { eventCount: 200 });
		const hosts = new Set(checkShivizLog(await exportText(source, "shiviz")).map(({ host }) => host));
		expect([...hosts].sort()).toEqual(["__proto___", "constructor_", "network", "toString_"]);
	});

	it("releases a message once all its copies have arrived", () => {
		const source = syntheticSource(3_000);
		logEvent(
			source.log,
			"messageSent",
			{ atUs: source.log.lastUs, node: 0 },
			{ ...messageSent, sequence: 1_000_000 },
			null,
		);
		logEvent(
			source.log,
			"messageDuplicated",
			{ atUs: source.log.lastUs, node: 0 },
			{ sequence: 1_000_000, copy: 1, link: 0 },
		);
		const clocks = new VectorClocks(3);
		let inFlightMax = 0;
		for (const stored of source.stored) {
			clocks.advance(decodeEvent(stored), true);
			inFlightMax = Math.max(inFlightMax, clocks.inFlight);
		}
		expect(inFlightMax).toBeLessThan(40);
	});
});

describe("trace", () => {
	it("is structurally valid under any filter", async () => {
		const source = syntheticSource(1_500);
		await fc.assert(
			fc.property(fc.subarray([...eventKinds]), fc.nat(200_000), fc.nat(300_000), async (kinds, fromUs, duration) => {
				checkTrace(await exportText(source, "trace", { kinds: new Set(kinds), fromUs, toUs: fromUs + duration }));
			}),
			{ seed: 13, numRuns: 60 },
		);
	});

	it("gives spans and CPU work their durations, and each message one arrow", async () => {
		const source = syntheticSource(1_500);
		const trace = checkTrace(await exportText(source, "trace"));
		const count = (kind: EventKind) => source.stored.filter(({ words }) => words[0] === eventSchema[kind].id).length;
		expect(trace.filter(({ flow_in }) => flow_in === true).length).toBe(
			count("messageDelivered") + count("messageDropped"),
		);
		expect(trace.filter(({ flow_out }) => flow_out === true).length).toBe(count("messageSent"));
		const computed = trace.filter(({ name }) => name === "compute");
		expect(computed.length).toBe(count("computeFinished"));
		expect(computed.every(({ dur }) => dur === 50)).toBe(true);
		const spans = trace.filter(({ ph, tid }) => ph === "X" && tid >= 10_000);
		expect(spans.length).toBe(count("spanStarted"));
		expect(spans.filter(({ args }) => args.unfinished === true).length).toBe(
			count("spanStarted") - count("spanFinished"),
		);
	});

	it("ends the spans of a node that crashes", async () => {
		const source = new MemorySource();
		logEvent(
			source.log,
			"spanStarted",
			{ atUs: 10, node: 0 },
			{ spanSequence: 1, name: 3, traceNode: 0, traceSequence: 1, parentNode: -1, parentSequence: 0 },
		);
		logEvent(source.log, "nodeCrashed", { atUs: 25, node: 0 }, { incarnation: 1, reason: 0 }, "");
		logEvent(source.log, "nodeBooted", { atUs: 90, node: 0 }, { incarnation: 2 });
		const span = checkTrace(await exportText(source, "trace")).find(({ name }) => name === "ping.work");
		expect(span).toMatchObject({ ts: 10, dur: 15, args: { unfinished: true } });
	});
});

describe("a session with reduced detail", () => {
	it.each(["messages", "summary"] as const)("exports at detail %s in every format", async (detail) => {
		const source = syntheticSource(1_500);
		const stored = storedKinds(detail);
		const reduced = new Proxy(source, {
			get: (target, name: keyof MemorySource) =>
				name === "events" ? () => source.stored.filter(({ words }) => stored[words[0] as number] === 1) : target[name],
		});
		checkShivizLog(await exportText(reduced, "shiviz"));
		checkTrace(await exportText(reduced, "trace"));
		parseCsv(await exportText(reduced, "csv"));
		await jsonLines(reduced);
	});
});

// Also runs under Wine.
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { eventKinds, eventSchema } from "../../../src/shared/events/event-schema.ts";
import {
	exportEvents,
	exportText,
	type JsonlEvent,
	recordFaultySession,
	withSession,
} from "../../support/exports/export-helpers.ts";
import { asPasted, checkShivizLog, happenedBefore } from "../../support/exports/shiviz-validator.ts";
import { checkTrace } from "../../support/exports/trace-validator.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
let jsonlEvents: readonly JsonlEvent[] = [];
const exportAs = (format: "csv" | "jsonl" | "shiviz" | "trace"): Promise<string> =>
	withSession(path, (session) => exportText(session, format));

const formatSeconds = (us: number): string => `${Math.floor(us / 1e6)}.${String(us % 1e6).padStart(6, "0")}`;

beforeAll(async () => {
	path = await recordFaultySession(folder);
	jsonlEvents = await withSession(path, (session) => exportEvents(session));
});

describe("the exported run", () => {
	test("contains every kind of fault that the other tests rely on", () => {
		const kinds = new Set(jsonlEvents.map(({ kind }) => kind));
		for (const kind of [
			"nodeCrashed",
			"networkPartitioned",
			"linkCut",
			"linkClogged",
			"nodePaused",
			"clockStepped",
			"messageDropped",
			"messageHeld",
			"spanFinished",
		])
			expect(kinds, kind).toContain(kind);
	});
});

describe("jsonl", () => {
	test("has one object per line with the fields of its kind, in log order", () => {
		jsonlEvents.forEach((event, i) => {
			const kind = eventKinds.find((known) => known === event.kind);
			expect(kind, event.kind).toBeDefined();
			if (kind === undefined) return;
			expect(Object.keys(event.fields)).toEqual(Object.keys(eventSchema[kind].fields));
			expect("body" in event).toBe(eventSchema[kind].body !== "none");
			expect(event.index).toBe(i);
			expect(event.atUs).toBeGreaterThanOrEqual(jsonlEvents[i - 1]?.atUs ?? 0);
		});
	});
});

describe("csv", () => {
	test("gives the same table in a third-party parser", async () => {
		const rows: readonly { readonly [column: string]: string }[] = parse(await exportAs("csv"), {
			columns: true,
			record_delimiter: "\r\n",
			relax_column_count: false,
		});
		expect(rows.length).toBe(jsonlEvents.length);
		rows.forEach((row, i) => {
			const event = jsonlEvents[i] as JsonlEvent;
			expect([row.index, row.atUs, row.node, row.kind, row.lamport]).toEqual(
				[event.index, event.atUs, event.node ?? "", event.kind, event.lamport].map(String),
			);
			expect(row.seconds).toBe(formatSeconds(event.atUs));
			for (const [field, value] of Object.entries(event.fields))
				expect(row[field]).toBe(value === null ? "" : String(value));
		});
	});
});

describe("shiviz", () => {
	test("parses with the regular expression in its first line, and has valid vector clocks", async () => {
		const events = checkShivizLog(await exportAs("shiviz"));
		expect(events.map(({ kind }) => kind)).toEqual(jsonlEvents.map(({ kind }) => kind));
	});

	test("also parses with ShiViz's default expression, as when pasted", async () => {
		const log = await exportAs("shiviz");
		const opened = checkShivizLog(log);
		const pasted = checkShivizLog(asPasted(log));
		expect(pasted.map(({ host, clock, text: description }) => [host, clock, description])).toEqual(
			opened.map(({ host, clock, kind, text: description }, i) => [
				host,
				clock,
				`${formatSeconds(jsonlEvents[i]?.atUs ?? 0)}s ${kind} ${description}`,
			]),
		);
	});

	test("orders each send before its delivery, and never the reverse", async () => {
		const events = checkShivizLog(await exportAs("shiviz"));
		const sent = new Map(
			jsonlEvents.flatMap(({ kind, node, fields }, i) =>
				kind === "messageSent" ? [[`${node}#${fields.sequence}`, i]] : [],
			),
		);
		let deliveryCount = 0;
		jsonlEvents.forEach(({ kind, fields }, i) => {
			const sendIndex = kind === "messageDelivered" ? sent.get(`${fields.from}#${fields.sequence}`) : undefined;
			const send = events[sendIndex ?? -1];
			const delivery = events[i];
			if (send === undefined || delivery === undefined) return;
			deliveryCount++;
			expect(happenedBefore(send, delivery)).toBe(true);
			expect(happenedBefore(delivery, send)).toBe(false);
		});
		expect(deliveryCount).toBeGreaterThan(300);
	});
});

describe("trace", () => {
	test("is valid and has a named process for every node", async () => {
		const events = checkTrace(await exportAs("trace"));
		const processes = events
			.filter(({ ph, name }) => ph === "M" && name === "process_name")
			.map(({ args }) => args.name);
		expect(new Set(processes)).toEqual(
			new Set(["network", "crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5"]),
		);
		expect(events.filter(({ flow_in }) => flow_in === true).length).toBeGreaterThan(300);
	});
});

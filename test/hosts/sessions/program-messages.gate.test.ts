// Also runs under Wine.
/** Program messages share one name. Every query, export and check presents them by their type instead. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type PagedEvent, readEventPage } from "../../../src/contract/event-page.ts";
import {
	LogReader,
	type QueryName,
	type QueryParams,
	type QueryResult,
} from "../../../src/main/log-queries/log-reader.ts";
import type { LogLocation } from "../../../src/main/session-store/log-location.ts";
import { LiveState } from "../../../src/main/simulation/live-state.ts";
import { parseCheck } from "../../../src/shared/check/check-grammar.ts";
import { parseSearch, type SearchQuery } from "../../../src/shared/events/search-query.ts";
import { eventText } from "../../../src/shared/projection/event-text.ts";
import { exportFormats } from "../../../src/shared/session/export-formats.ts";
import { exportBytes, exportEvents, exportText, withSession } from "../../support/exports/export-helpers.ts";
import { frontPlan } from "../../support/kernel/plans.ts";
import {
	ProgramRecording,
	programError,
	programPlan,
	programRegistry,
} from "../../support/programs/program-session.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const counts = {
	"delivered add": 9,
	"delivered add_ok to c1": 9,
	'delivered "gossip" to n2': 5,
	"dropped gossip because partition": 4,
	"dropped add": 0,
	"delivered other": 0,
	"requests add": 9,
	"requests gossip": 0,
	requests: 9,
};
const plan = programPlan({
	story: [
		[550_000, "partition {n2} {n0 n1 c1}"],
		[950_000, 'ask c1 "explode"'],
	],
	checks: [...Object.keys(counts).map((subject) => `${subject} >= 0`), "dropped gossip == 0"].map((expression) => ({
		id: expression,
		expression,
		shows: "",
	})),
});
const folder = new TempFolder();
let recording: ProgramRecording;
let location: LogLocation;
beforeAll(() => {
	recording = new ProgramRecording(folder.file("run.quorate"), plan);
	location = recording.finish();
});
afterAll(() => folder.remove());

/** Each query has a fresh reader, which has not seen the earlier events. */
async function query<Name extends QueryName & `log.${string}`>(
	name: Name,
	request: object,
): Promise<QueryResult<Name>> {
	const reader = new LogReader({ registry: programRegistry() });
	const hooks = { onProgress: () => {}, yieldControl: async () => {} };
	const result = await reader.handle(name, { location, request } as QueryParams<Name>, hooks);
	await reader.handle("forget", location, hooks);
	return result;
}

async function findEvents(filter: object): Promise<readonly PagedEvent[]> {
	const all = {
		fromIndex: null,
		toIndex: null,
		fromUs: null,
		toUs: null,
		kinds: null,
		nodes: null,
		text: null,
		limit: 2_000,
		backwards: false,
	};
	return readEventPage(await query("log.events", { ...all, ...filter }));
}

describe("queries", () => {
	test("a send shows the type and the body's fields, and a page that starts at the delivery still knows the type", async () => {
		const [sent, delivered] = await findEvents({ text: ": add" });
		expect(eventText(sent as PagedEvent, plan)).toBe("c1#1 sent to n0: add, { value: 1, msg_id: 101 }");
		const [alone] = await findEvents({ fromIndex: delivered?.index, limit: 1 });
		expect(eventText(alone as PagedEvent, plan)).toMatch(/^c1#1 delivered to n0 after .*: add$/);
	});

	test("a text search finds losses by type, in both directions", async () => {
		for (const backwards of [false, true])
			expect(
				(await findEvents({ text: "(gossip)", backwards })).map(({ kind, messageType }) => `${kind} ${messageType}`),
			).toEqual(Array(4).fill("messageDropped gossip"));
	});

	test("arrows and flights have their type, and replies are marked", async () => {
		const { messages } = await query("log.messages", { fromUs: 0, toUs: 199_999, nodes: null, limit: 100 });
		expect(messages.map(({ type, isReply }) => `${type} ${isReply}`)).toEqual([
			"add false",
			"gossip false",
			"gossip false",
			"add_ok true",
		]);
		expect((await query("log.view", { atUs: 100_001 })).flights).toMatchObject([{ type: "add" }]);
	});

	test("a request and its reply are linked by msg_id", async () => {
		const [request] = await findEvents({ text: "c1#3 delivered" });
		const [reply] = await findEvents({ text: "in_reply_to: 103" });
		expect((await query("log.event", { index: request?.index })).neighbours).toContainEqual(
			expect.objectContaining({ relation: "reply", index: reply?.index }),
		);
		expect((await query("log.event", { index: reply?.index })).neighbours).toContainEqual(
			expect.objectContaining({ relation: "request", index: request?.index }),
		);
	});

	test("a chart counts a message that was sent in an earlier period", async () => {
		const { series } = await query("log.chart", {
			fromUs: 100_001,
			toUs: 200_001,
			points: 1,
			expressions: ["delivered add"],
		});
		expect(series[0]?.numbers).toEqual([1]);
	});
});

describe("checks", () => {
	const verdictOf = (id: string) => recording.checks.verdicts(plan.untilUs).find((verdict) => verdict.id === id);

	test.each(Object.entries(counts))("%s counts %d", (subject, count) => {
		expect(verdictOf(`${subject} >= 0`)?.observed).toBe(String(count));
	});

	test("evidence names the type", () => {
		expect(verdictOf("dropped gossip == 0")?.evidence[0]?.text).toMatch(/^gossip from n0 to n2 was lost/);
	});

	test("evidence has a program's whole error", () => {
		expect(verdictOf("program errors")?.evidence[0]?.text).toBe(
			`n1 crashed because of a program error: ${programError.replace("\n", " – ").replaceAll("\n", "; ")}`,
		);
	});

	test("a lab without programs still rejects an unknown name", () => {
		expect(() => parseCheck("delivered gossip >= 1", frontPlan())).toThrow(/the name of a message/);
	});

	test("a trigger sees the type of a message that was in flight when it was armed", () => {
		const story = [[100_001, "when delivered add >= 1 crash n2"]] as const;
		const run = new ProgramRecording(folder.file("trigger.quorate"), programPlan({ story, untilUs: 150_000 }));
		run.advance(150_000);
		expect(run.kernel.inspect(2)).toBeNull();
		run.finish();
	});
});

test("the flights of a live run have their type", () => {
	const run = new ProgramRecording(folder.file("live.quorate"), programPlan());
	const liveState = new LiveState(run.kernel);
	run.advance(100_001);
	expect(liveState.renderState(1).flights).toMatchObject([{ type: "add" }]);
	run.finish();
});

describe("exports", () => {
	test.each(exportFormats)("%s never has the shared name", async (format) => {
		const bytes = await withSession(location.path, (session) =>
			exportBytes(session, format, { filter: { toUs: 102_000, fromUs: 99_000 } }),
		);
		const text = bytes.toString(format === "csv-excel" ? "utf16le" : "utf8");
		expect(text).not.toContain("program.message");
		if (format !== "svg-topology") expect(text).toContain("add_ok");
	});

	test("JSONL has the type as the name and the JSON as the body, and its search finds deliveries by type", async () => {
		const search = parseSearch("text~/add_ok/", plan) as SearchQuery;
		const [sent, delivered] = await withSession(location.path, (session) =>
			exportEvents(session, { filter: { search } }),
		);
		expect(sent).toMatchObject({
			kind: "messageSent",
			fields: { name: "add_ok" },
			body: { type: "add_ok", in_reply_to: 101 },
		});
		expect(delivered).toMatchObject({ kind: "messageDelivered", fields: { name: "add_ok" } });
	});

	test("OTLP links each reply to its request", async () => {
		const text = await withSession(location.path, (session) => exportText(session, "otlp"));
		type Span = { name: string; spanId: string; links?: { spanId: string }[] };
		const spans = (JSON.parse(text) as { resourceSpans: { scopeSpans: { spans: Span[] }[] }[] }).resourceSpans.flatMap(
			({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans),
		);
		const named = (type: string): Span[] => spans.filter(({ name }) => name === `message ${type}`);
		expect(named("add")).toHaveLength(9);
		expect(named("add_ok").map(({ links }) => links?.[0]?.spanId)).toEqual(named("add").map(({ spanId }) => spanId));
	});

	test("the report counts messages by type and has a program's whole error", async () => {
		const report = await withSession(location.path, (session) => exportText(session, "html"));
		expect(report.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ")).toContain(" gossip 18 14 4 ");
		expect(report).toContain("wrong. – while handling explode from c1: {}; called from add.js:30");
	});
});

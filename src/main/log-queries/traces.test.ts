import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { required } from "../../shared/errors.ts";
import { kindId, offsetOf, readUs, recordNodeWord } from "../../shared/events/event-record.ts";
import { spanStatuses } from "../../shared/events/event-schema.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { SpanFold, TraceFold, TraceIndex } from "./traces.ts";

const second = 1_000_000;

describe("traces in a time range", () => {
	const log = new MemoryLog("front-door", { untilUs: 5 * second, story: ["3500ms crash web-*"] });
	const range = { fromUs: second, toUs: 4 * second };

	/** Root spans, computed independently from the log. */
	const roots = new Map<number, { readonly startedUs: number; finishedUs: number; status: string }>();
	for (const { index, words, start } of log.events) {
		const readField = (kind: "spanStarted" | "spanFinished", field: string): number =>
			words[start + offsetOf(kind, field as never)] as number;
		if (words[start] === kindId("spanStarted") && readField("spanStarted", "parentSequence") === 0)
			roots.set(readField("spanStarted", "spanSequence"), {
				startedUs: log.atUs(index),
				finishedUs: -1,
				status: "open",
			});
		else if (words[start] === kindId("spanFinished")) {
			const root = roots.get(readField("spanFinished", "spanSequence"));
			const startedUs = readUs(words, start + offsetOf("spanFinished", "startedUs"));
			if (root === undefined || root.startedUs !== startedUs || root.finishedUs >= 0) continue;
			root.finishedUs = log.atUs(index);
			root.status = spanStatuses[readField("spanFinished", "status")] ?? "";
		}
	}
	const rootsInRange = [...roots.values()].filter(
		({ startedUs, finishedUs }) => startedUs <= range.toUs && (finishedUs < 0 || finishedUs >= range.fromUs),
	);

	function query(order: CallRequest<"log.traces">["order"], limit: number): CallReply<"log.traces"> {
		const fold = new TraceFold({ ...range, order, limit });
		for (const event of log.events) if (fold.apply(event)) break;
		return fold.result();
	}

	test("are all counted, even if the limit returns only some", () => {
		expect(rootsInRange.length).toBeGreaterThan(1_000);
		expect(query("latest", 10)).toMatchObject({ count: rootsInRange.length, truncated: false });
		expect(query("latest", 10).traces).toHaveLength(10);
	});

	test("can be sorted latest first", () => {
		const startsUs = query("latest", 200).traces.map(({ startedUs }) => startedUs);
		expect(startsUs).toEqual(
			rootsInRange
				.map(({ startedUs }) => startedUs)
				.sort((a, b) => b - a)
				.slice(0, 200),
		);
	});

	test("can be sorted slowest first, with unfinished traces at the top", () => {
		const durationOf = ({
			startedUs,
			finishedUs,
		}: {
			readonly startedUs: number;
			readonly finishedUs: number;
		}): number => (finishedUs < 0 ? Number.POSITIVE_INFINITY : finishedUs - startedUs);
		const slowest = query("slowest", 500).traces.map(durationOf);
		expect(slowest).toEqual(
			rootsInRange
				.map(durationOf)
				.sort((a, b) => b - a)
				.slice(0, 500),
		);
		expect(new Set(slowest).size).toBeGreaterThan(20);
	});

	test("can be filtered to failed ones", () => {
		const failed = rootsInRange.filter(({ status }) => status === "error");
		expect(failed.length).toBeGreaterThan(0);
		const { traces, count } = query("failed", 500);
		expect(count).toBe(failed.length);
		expect(traces.map(({ finishedUs }) => finishedUs)).toEqual(
			failed
				.map(({ finishedUs }) => finishedUs)
				.sort((a, b) => b - a)
				.slice(0, 500),
		);
		expect(new Set(traces.map(({ status }) => status))).toEqual(new Set(["error"]));
	});
});

describe("requests that take longer than the period", () => {
	const story = ["3s crash balancer", "6s crash crowd"];
	const log = new MemoryLog("front-door", { untilUs: 8 * second, story });
	const context = { log: () => log.open(), sliceEvents: 5_000, yieldControl: () => Promise.resolve() };
	const index = new TraceIndex();
	const query = (order: CallRequest<"log.traces">["order"], toUs: number): Promise<CallReply<"log.traces">> =>
		index.query(context, { fromUs: toUs - second / 2, toUs, asOfUs: toUs, order, limit: 500 });

	test("are listed while they wait", async () => {
		const [slowest] = (await query("slowest", 4.5 * second)).traces;
		expect(slowest?.status).toBe("open");
		expect(slowest?.startedUs).toBeLessThanOrEqual(3 * second);
	});

	test("are listed as failed in the period of their failure", async () => {
		const { traces } = await query("failed", 5.5 * second);
		expect(traces.length).toBeGreaterThan(100);
		for (const { startedUs, finishedUs } of traces) {
			expect(finishedUs - startedUs).toBe(2 * second);
			expect(finishedUs).toBeGreaterThanOrEqual(5 * second);
		}
	});

	test("do not wait beyond the crash of their client", async () => {
		expect((await query("slowest", 6.2 * second)).traces[0]?.status).toBe("open");
		expect((await query("latest", 7 * second)).count).toBe(0);
	});

	test("are found from a checkpoint as from the start of the log, also after rewinding", async () => {
		for (const toUs of [6 * second, 4 * second, 2.5 * second]) {
			const fold = new TraceFold({ fromUs: toUs - second / 2, toUs, asOfUs: toUs, order: "slowest", limit: 500 });
			log.events.some((event) => fold.apply(event));
			expect(await query("slowest", toUs)).toEqual(fold.result());
		}
		log.readCount = 0;
		await query("latest", 6 * second);
		expect(log.readCount).toBeLessThan(log.events.length * 0.75);
	});
});

describe("a single trace", () => {
	const log = new MemoryLog("front-door", { untilUs: 2 * second, story: ["1s set link balancer web-2 loss 100%"] });

	function querySpans(trace: { readonly traceNode: number; readonly traceSequence: number }): CallReply<"log.spans"> {
		const fold = new SpanFold(trace);
		for (const event of log.events) if (fold.apply(event)) break;
		return fold.result();
	}
	const traces = (() => {
		const fold = new TraceFold({ fromUs: 900_000, toUs: 1_500_000, order: "latest", limit: 500 });
		for (const event of log.events) if (fold.apply(event)) break;
		return fold.result().traces;
	})();

	test("includes its messages to the balancer, to a server and back", () => {
		const succeeded = traces.find(({ status }) => status === "ok");
		if (succeeded === undefined) throw new Error("no request was answered");
		const { spans, messages, truncated } = querySpans(succeeded);
		expect([spans.length, truncated]).toEqual([succeeded.spans, false]);
		const nameOf = (node: number): string => (log.kernel.plan.nodes[node]?.name ?? "").replace(/\d/, "N");
		const hops = messages.map(
			({ from, to, isReply, fate }) => `${nameOf(from)} ${nameOf(to)} ${isReply ? "reply" : "asks"} ${fate}`,
		);
		expect(hops.slice(0, 2)).toEqual(["crowd balancer asks delivered", "balancer web-N asks delivered"]);
		expect(hops.slice(-2)).toEqual(["web-N balancer reply delivered", "balancer crowd reply delivered"]);
		// The messages span the whole trace, and each is sent after the previous one arrived.
		expect([messages[0]?.sentUs, messages.at(-1)?.endUs]).toEqual([succeeded.startedUs, succeeded.finishedUs]);
		for (const [i, { sentUs }] of messages.entries())
			if (i > 0) expect(sentUs).toBeGreaterThanOrEqual(messages[i - 1]?.endUs ?? 0);
	});

	test("looks at an earlier time as it did when the log ended there", () => {
		const asOfUs = 950_000;
		const foldBoth = <Result>(create: () => { apply(event: StoredEvent): boolean; result(): Result }): Result[] =>
			[log.events, log.events.filter(({ index }) => log.atUs(index) <= asOfUs)].map((events) => {
				const fold = create();
				events.some((event) => fold.apply(event));
				return fold.result();
			});
		const [list, listThen] = foldBoth(
			() => new TraceFold({ fromUs: 0, toUs: asOfUs, order: "latest", limit: 5, asOfUs }),
		);
		expect(list).toEqual(listThen);
		const latest = required(list?.traces[0], "the latest request");
		expect(latest.status).toBe("open");
		const [detail, detailThen] = foldBoth(() => new SpanFold({ ...latest, asOfUs }));
		expect(detail).toEqual(detailThen);
	});

	test("reports a lost message with its reason", () => {
		const lost = traces.flatMap((trace) => querySpans(trace).messages).find(({ fate }) => fate === "lost");
		expect(lost?.reason).toBe("loss");
		expect(lost?.endIndex).toBeGreaterThan(lost?.sentIndex ?? 0);
	});
});

describe("a duplicated message", () => {
	const story = ["500ms set link balancer web-2 duplicate 100%", "500ms set link balancer web-2 corrupt 50%"];
	const log = new MemoryLog("front-door", { untilUs: 2 * second, story });

	/** Delivery and drop events of each message's copies, in log order. */
	const ends = new Map<string, { readonly index: number; readonly isDelivery: boolean }[]>();
	for (const { index, words, start } of log.events) {
		const readField = (kind: "messageDelivered" | "messageDropped", field: string): number =>
			words[start + offsetOf(kind, field as never)] as number;
		const isDelivery = words[start] === kindId("messageDelivered");
		if (!isDelivery && words[start] !== kindId("messageDropped")) continue;
		const from = isDelivery ? readField("messageDelivered", "from") : (words[start + recordNodeWord] as number);
		const key = `${from} ${readField(isDelivery ? "messageDelivered" : "messageDropped", "sequence")}`;
		ends.set(key, [...(ends.get(key) ?? []), { index, isDelivery }]);
	}
	const reported = new Map<string, CallReply<"log.spans">["messages"][number]>();
	const requests = new TraceFold({ fromUs: 500_000, toUs: 1_500_000, order: "latest", limit: 500 });
	for (const event of log.events) if (requests.apply(event)) break;
	for (const trace of requests.result().traces) {
		const fold = new SpanFold(trace);
		for (const event of log.events) if (fold.apply(event)) break;
		for (const message of fold.result().messages) reported.set(`${message.from} ${message.sequence}`, message);
	}
	const duplicated = [...reported]
		.map(([key, { fate, endIndex }]) => ({ fate, endIndex, ends: ends.get(key) ?? [] }))
		.filter((message) => message.ends.length > 1);

	test.each([
		["the first copy is lost and a later one arrives", [false, true]],
		["the first copy arrives and a later one is lost", [true, false]],
	] as const)("is delivered when %s", (_, order) => {
		const matching = duplicated.filter(
			(message) => message.ends[0]?.isDelivery === order[0] && message.ends[1]?.isDelivery === order[1],
		);
		expect(matching.length).toBeGreaterThan(3);
		for (const { fate, endIndex, ends: copies } of matching)
			expect([fate, endIndex]).toEqual(["delivered", copies.find(({ isDelivery }) => isDelivery)?.index]);
	});

	test("is lost at its first drop if all copies are dropped", () => {
		const matching = duplicated.filter((message) => message.ends.every(({ isDelivery }) => !isDelivery));
		expect(matching.length).toBeGreaterThan(3);
		for (const { fate, endIndex, ends: copies } of matching)
			expect([fate, endIndex]).toEqual(["lost", copies[0]?.index]);
	});
});

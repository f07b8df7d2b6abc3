import { describe, expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import { encode, type PlainValue } from "../codec.ts";
import { type DecodedEvent, decodeRecord } from "../events/event-record.ts";
import { type EventKind, eventKinds, eventSchema, type FieldType } from "../events/event-schema.ts";
import { decodeOrNull, oneLine, preview } from "../events/preview.ts";
import { formatTimestamp } from "../time-text.ts";
import { eventText } from "./event-text.ts";

const plan = frontPlan();
const nodeIndexOf = (name: string): number => plan.nodes.findIndex((candidate) => candidate.name === name);

interface EventSpec {
	readonly atUs?: number;
	readonly node?: number;
	readonly fields?: { readonly [field: string]: number | string };
	readonly body?: PlainValue;
}

function event(
	kind: EventKind,
	{ atUs = 0, node: nodeIndex = -1, fields = {}, body = null }: EventSpec = {},
): DecodedEvent {
	const log = new LogBuilder();
	log.add(kind, { atUs, node: nodeIndex }, fields as object, body);
	const decoded = decodeRecord(log.buffer.words, 0);
	if (typeof decoded === "string") throw new Error(decoded);
	return decoded;
}

const textOf = (kind: EventKind, spec?: EventSpec): string => eventText(event(kind, spec), plan);

describe("the text of an event", () => {
	test("uses the names of nodes, messages and links", () => {
		const client = nodeIndexOf("client-1");
		const balancer = nodeIndexOf("balancer");
		const web3 = nodeIndexOf("web-3");
		const request = plan.names.indexOf("http.request");
		expect(textOf("nodeCrashed", { node: web3 })).toBe("web-3 crashed");
		expect(textOf("nodeCrashed", { node: web3, fields: { reason: "exception" }, body: "Error: no such luck" })).toBe(
			"web-3 crashed because of a program error: Error: no such luck",
		);
		expect(textOf("nodeRestarting", { node: web3, fields: { readyUs: 12_100_000 } })).toBe(
			"web-3 is starting and will be up at 12.1 s",
		);
		expect(
			textOf("messageSent", {
				node: client,
				fields: { sequence: 7, to: balancer, name: request },
				body: { path: "/" },
			}),
		).toBe('client-1#7 sent to balancer: http.request, { path: "/" }');
		expect(
			textOf("messageSent", {
				node: balancer,
				fields: { sequence: 9, to: client, name: request, inReplyTo: 7 },
				body: 200,
			}),
		).toBe("balancer#9 sent to client-1: http.request, reply to #7, 200");
		expect(
			textOf("messageDelivered", {
				node: balancer,
				atUs: 1_500,
				fields: { from: client, sequence: 7, copy: 1, name: request, sentUs: 500 },
			}),
		).toBe("client-1#7 (copy 1) delivered to balancer after 1 ms: http.request");
		expect(
			textOf("messageDropped", {
				node: client,
				fields: { sequence: 7, to: balancer, name: request, reason: "nodeDown" },
			}),
		).toBe("client-1#7 to balancer lost: receiver down (http.request)");
		expect(textOf("linkCut", { fields: { link: 0 } })).toBe("link between client-1 and balancer cut");
		expect(textOf("linkCut", { fields: { link: 0, direction: "backward" } })).toBe(
			"link from balancer to client-1 cut",
		);
		expect(textOf("networkPartitioned", { body: [[0, 1], [2]] })).toBe(
			"network partitioned: {client-1 balancer} {web-1}",
		);
		expect(textOf("computeFinished", { node: web3, atUs: 9_000, fields: { askedUs: 1_000, startedUs: 5_000 } })).toBe(
			"web-3 computed for 4 ms after a wait of 4 ms",
		);
		expect(textOf("commandApplied", { fields: { origin: "user" }, body: "crash web-3" })).toBe("user: crash web-3");
	});

	test("is one line of bounded length for every kind and any record", () => {
		const bodies: readonly PlainValue[] = [
			null,
			Array.from({ length: 500 }, () => Array.from({ length: 500 }, () => 1)),
			"x".repeat(100_000),
			"two\nlines",
			[["deep", [[[[[1]]]]]]],
			{ property: "y".repeat(9_999) },
			new Uint8Array(9),
		];
		for (const kind of eventKinds) {
			const types = Object.entries<FieldType>(eventSchema[kind].fields);
			for (const extreme of [0, 2_000_000_000, -2_000_000_000]) {
				const fields = Object.fromEntries(types.map(([name, type]) => [name, typeof type === "string" ? extreme : 0]));
				for (const body of bodies) {
					const text = textOf(kind, { node: extreme, fields, body });
					expect({ kind, lines: text.split(/[\n\r]/).length, fits: text.length >= 5 && text.length <= 500 }).toEqual({
						kind,
						lines: 1,
						fits: true,
					});
				}
			}
		}
	});

	test("tolerates an undecodable body", () => {
		const valid = event("logLine", { node: 0, body: "fine" });
		expect(eventText({ ...valid, body: new Uint8Array([0x92, 1]) }, plan)).toMatch(/^client-1 logged/);
	});
});

describe("times", () => {
	test("always have six decimals, so that columns line up", () => {
		expect([0, 1, 6_000_000, 12_345_678].map((us) => formatTimestamp(us))).toEqual([
			"0.000000s",
			"0.000001s",
			"6.000000s",
			"12.345678s",
		]);
	});
});

describe("previews", () => {
	test("are one line, truncated with an ellipsis", () => {
		expect(oneLine("a\tb\nc", 10)).toBe("a b c");
		expect(oneLine("abcdef", 4)).toBe("abc…");
		expect(preview({ a: [1, true, null], b: "x" })).toBe('{ a: [1, true, null], b: "x" }');
		expect(preview(Array.from({ length: 100 }, () => 1))).toMatch(/ … 88 more\]$/);
		expect(preview("y".repeat(1_000))).toHaveLength(120);
	});

	test("decodeOrNull returns null for empty or invalid input", () => {
		expect(decodeOrNull(new Uint8Array(0))).toBeNull();
		expect(decodeOrNull(new Uint8Array([0x92, 1]))).toBeNull(); // a two-element array with one element missing
		expect(decodeOrNull(encode({ a: 1 }))).toEqual({ a: 1 });
	});
});

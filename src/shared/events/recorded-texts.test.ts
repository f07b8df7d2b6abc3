import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
	formatDrainAnswer,
	formatLogEntry,
	formatMeasurement,
	formatPost,
	formatRefusal,
	formatSearchStopped,
	formatStopReason,
	type LogEntry,
	type Measurement,
	type Post,
	parseDrainAnswer,
	parseFinding,
	parseLogEntry,
	parsePost,
	parseRefusal,
	parseStopReason,
	type StopReason,
} from "./recorded-texts.ts";

const name = fc.stringMatching(/^[a-z][\w/-]{0,12}$/);
const count = fc.nat();
const oneOf = <const Value extends string>(...values: Value[]): fc.Arbitrary<Value> => fc.constantFrom(...values);

async function expectRoundTrip<Value>(
	values: fc.Arbitrary<Value>,
	roundTrip: (value: Value) => unknown,
): Promise<void> {
	const property = fc.property(values, (value) => {
		expect(roundTrip(value)).toEqual(value);
	});
	await fc.assert(property, { seed: 1, numRuns: 300 });
}

describe("stop reasons", () => {
	/** The runtime prefixes a thrown error with its name. */
	const eventText = (reason: StopReason): string =>
		`${reason.code === "playbackStopped" ? "" : "Error: "}${formatStopReason(reason)}`;
	const playbackEnd = "This node was a real process, and only quorate test --bin starts one.";

	test.each<[string, StopReason]>([
		["Error: store/journal: full", { code: "diskError", subject: "store/journal", error: "full" }],
		[
			"Error: raft cannot read its journal: readError",
			{ code: "diskError", subject: "raft cannot read its journal", error: "readError" },
		],
		[
			"Error: program: disk.sync failed: dead",
			{ code: "diskError", subject: "program: disk.sync failed", error: "dead" },
		],
		["Error: the drive has failed, and what the node has yet to say depends on it", { code: "driveFailed" }],
		["Error: power cut by bmc-a", { code: "powerCut", controller: "bmc-a" }],
		[`The recording ends here. ${playbackEnd}`, { code: "playbackStopped", cause: "ended" }],
		[
			`The recording does not apply, because the node received other messages. ${playbackEnd}`,
			{ code: "playbackStopped", cause: "otherMessages" },
		],
		[`The recording does not include this start. ${playbackEnd}`, { code: "playbackStopped", cause: "otherStart" }],
	])("keep the released text %s", (text, reason) => {
		expect(eventText(reason)).toBe(text);
		expect(parseStopReason(text)).toEqual(reason);
	});

	test.each([
		"Error: this program has a bug",
		"Error: journal: full\n    at main.js:3",
		"main.js:3 failed\nError: journal: full",
		"Error: the drive has failed, really\n    at main.js:3",
		"main.js:3 failed\nError: the drive has failed, really",
		`main.js:3 failed\nThe recording ends here. ${playbackEnd}`,
	])("are not read from the program error %j", (text) => expect(parseStopReason(text)).toBeNull());

	test("survive formatting and parsing", async () => {
		const error = oneOf("full", "readError", "notFound", "corrupt", "dead");
		const reasons = fc.oneof(
			fc.record({ code: oneOf("diskError"), subject: fc.string(), error }),
			fc.record({ code: oneOf("powerCut"), controller: name }),
		);
		await expectRoundTrip<StopReason>(reasons, (reason) => parseStopReason(eventText(reason)));
	});
});

describe("log entries", () => {
	const server = "web-1";

	test.each<[string, LogEntry]>([
		["web-1 is down: 3 health checks in a row failed", { code: "serverDown", server, failures: 3 }],
		["web-1 is up", { code: "serverUp", server, slowStartUs: 0 }],
		["web-1 is up again; slow start over 2.5s", { code: "serverUp", server, slowStartUs: 2_500_000 }],
		["web-1 is no longer draining", { code: "serverUndrained", server, slowStartUs: 0 }],
		["web-1 is no longer draining; slow start over 1ms", { code: "serverUndrained", server, slowStartUs: 1_000 }],
		["web-1 is draining: 4 outstanding", { code: "serverDraining", server, outstanding: 4 }],
		["web-1 is drained", { code: "serverDrained", server }],
		["1 of 3 servers are up; panic: requests go to all servers", { code: "panicBegan", upCount: 1, serverCount: 3 }],
		["2 of 3 servers are up; panic is over", { code: "panicEnded", upCount: 2, serverCount: 3 }],
		["this steward is now active, term 2", { code: "stewardActive", term: 2 }],
		[
			"1-2/00/0 on drive 1: its data was corrupted",
			{ code: "replicaLost", part: "1-2/00/0", drive: 1, cause: "corrupt" },
		],
		[
			"1-2/00/0 on drive 0: no longer on the drive",
			{ code: "replicaLost", part: "1-2/00/0", drive: 0, cause: "missing" },
		],
		["web-1 is now on standby: the lease ended", { code: "steppedDown", server, reason: "the lease ended" }],
	])("keep the released text %s", (text, entry) => {
		expect(formatLogEntry(entry)).toBe(text);
		expect(parseLogEntry(text)).toEqual(entry);
	});

	test.each(["another steward is now active", "drive 0: the drive failed", "web-1 is upset", ""])(
		"are not read from the line %j",
		(line) => expect(parseLogEntry(line)).toBeNull(),
	);

	test("survive formatting and parsing", async () => {
		const entries = fc.oneof(
			fc.record({ code: oneOf("serverDown"), server: name, failures: count }),
			fc.record({ code: oneOf("serverUp", "serverUndrained"), server: name, slowStartUs: count }),
			fc.record({ code: oneOf("serverDraining"), server: name, outstanding: count }),
			fc.record({ code: oneOf("serverDrained"), server: name }),
			fc.record({ code: oneOf("panicBegan", "panicEnded"), upCount: count, serverCount: count }),
			fc.record({ code: oneOf("stewardActive"), term: count }),
			fc.record({ code: oneOf("replicaLost"), part: name, drive: count, cause: oneOf("missing", "corrupt") }),
			fc.record({ code: oneOf("steppedDown"), server: name, reason: fc.string() }),
			fc.record({ code: oneOf("sandboxObstacle"), obstacle: oneOf("step", "work", "files", "signals", "node") }),
		);
		await expectRoundTrip<LogEntry>(entries, (entry) => parseLogEntry(formatLogEntry(entry)));
	});
});

test.each([
	["draining from the next health check on", "draining"],
	["not draining", "serving"],
] as const)("a web server's answer keeps the released text %s", (text, answer) => {
	expect(formatDrainAnswer(answer)).toBe(text);
	expect(parseDrainAnswer(text)).toBe(answer);
});

test("a refusal keeps its released text, and colons in quotes and in the reason", () => {
	const refusal = { line: 'ask a "say: \\"b\\""', reason: "a is down: restart it" };
	expect(formatRefusal(refusal)).toBe('ask a "say: \\"b\\"": a is down: restart it');
	expect(parseRefusal(formatRefusal(refusal))).toEqual(refusal);
	expect(parseRefusal("crash a")).toBeNull();
});

describe("posts", () => {
	test.each<[string, Post]>([
		["node-2 asks 3", { isAnswer: false, topic: "node-2", ordinal: "3" }],
		["re: node-2 asks 3", { isAnswer: true, topic: "node-2", ordinal: "3" }],
		["re: who asks me?", { isAnswer: true, topic: "who asks me?", ordinal: "" }],
	])("keep the released text %s", (text, post) => {
		expect(formatPost(post)).toBe(text);
		expect(parsePost(text)).toEqual(post);
	});

	test("keep any text of a user", async () => {
		const texts = fc.string({ unit: oneOf("re: ", " asks ", "0", "7", "a", "\n") });
		await expectRoundTrip(texts, (text) => formatPost(parsePost(text)));
	});
});

describe("findings", () => {
	const parseObserved = (observed: string) => parseFinding({ observed, reason: "", hasAnomaly: false });

	test.each<[string, Measurement]>([
		["-4", { code: "number", value: -4 }],
		["2 at 1.5 s", { code: "state", value: 2, atUs: 1_500_000 }],
		["299.99 per second", { code: "rate", perSecond: 299.99 }],
		["2.01 (1 value)", { code: "mean", value: 2.01, count: 1 }],
		["20 µs (2 spans)", { code: "duration", durationUs: 20, count: 2 }],
		["250 ms", { code: "time", atUs: 250_000 }],
	])("keep the released text %s", (text, measurement) => {
		expect(formatMeasurement(measurement)).toBe(text);
		expect(parseObserved(text)).toEqual(measurement);
	});

	test.each(["no violation", "3 apples", "2.4s (22 spans)"])("are not read from %s", (text) =>
		expect(parseObserved(text)).toBeNull(),
	);

	test("include a stopped search, also before further reasons", () => {
		const text = "the search for an order of the requests to a and b took too long";
		expect(formatSearchStopped("a and b")).toBe(text);
		const reason = `${text}; the store answered no request`;
		expect(parseFinding({ observed: reason, reason, hasAnomaly: false })).toEqual({ code: "searchStopped" });
	});

	test("include the first sentence of an anomaly", () => {
		const headline = "the transactions violate the model serializable: lost update";
		const observed = `${headline}. T1 went from c1 to n1 at 1.5 s. One update is lost`;
		expect(parseFinding({ observed, reason: "", hasAnomaly: true })).toEqual({ code: "anomaly", headline });
	});

	test("survive formatting and parsing", async () => {
		const value = fc.integer().map((hundredths) => hundredths / 100);
		const measurements = fc.oneof(
			fc.record({ code: oneOf("number"), value }),
			fc.record({ code: oneOf("state"), value, atUs: count }),
			fc.record({ code: oneOf("rate"), perSecond: value.map(Math.abs) }),
			fc.record({ code: oneOf("mean"), value, count }),
			fc.record({ code: oneOf("duration"), durationUs: count, count }),
			fc.record({ code: oneOf("time"), atUs: count }),
		);
		await expectRoundTrip<Measurement>(measurements, (measurement) => parseObserved(formatMeasurement(measurement)));
	});
});

test("a refused command that names a role is read back with its reason", () => {
	const refusal = { line: "crash leader of role:database", reason: "there is no leader: none was elected" };
	expect(parseRefusal(formatRefusal(refusal))).toEqual(refusal);
});

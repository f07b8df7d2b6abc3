// Also runs under Wine.
/** Validation, rate limits and backpressure of a window's connection. Invalid requests never reach the handler. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { contractVersion } from "../../src/contract/calls.ts";
import { type LabFrame, readLabFrame, writeFrame } from "../../src/contract/frames.ts";
import { windowFrameBytesMax } from "../../src/contract/limits.ts";
import { Connection } from "../../src/main/lab-service/connection/connection.ts";
import { encode, type PlainValue } from "../../src/shared/codec.ts";
import { serialiseError } from "../../src/shared/errors.ts";

interface HandledCall {
	readonly call: string;
	readonly request: unknown;
}

/** A connection with a handler that records its calls, and a manual clock. */
function setUpConnection({
	answer = async () => ({}),
	backlogBytes = () => 0,
}: {
	readonly answer?: () => Promise<unknown>;
	readonly backlogBytes?: () => number;
} = {}) {
	const received: LabFrame[] = [];
	const handled: HandledCall[] = [];
	const closed: string[] = [];
	const clock = { nowMs: 0 };
	const connection = new Connection({
		port: {
			send: (bytes) => void received.push(readLabFrame(bytes)),
			backlogBytes,
			close: (reason) => void closed.push(reason),
		},
		welcome: () => ({
			appVersion: "0.0.0",
			engineVersion: 1,
			host: "web",
			hasOpenDialog: false,
			windows: 1,
		}),
		handle: (call, request) => {
			handled.push({ call, request });
			return answer();
		},
		onGreeted: () => {},
		errorView: serialiseError,
		nowMs: () => clock.nowMs,
	});
	let id = 0;
	const send = (call: string, request: unknown): void =>
		connection.receive(encode({ kind: "call", id: ++id, call, request } as PlainValue));
	const rejectionCodes = (): readonly string[] =>
		received.flatMap((frame) => (frame.kind === "refusal" ? [frame.error.code] : []));
	connection.receive(writeFrame({ kind: "hello", contractVersion }));
	return { connection, received, handled, closed, clock, send, rejectionCodes };
}

const nextTick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe("a request", () => {
	test.each<[string, string, unknown]>([
		["of the wrong type", "runs.list", 5],
		["with an extra field", "runs.list", { all: true }],
		["with a missing field", "runs.stop", {}],
		["with a field of the wrong type", "runs.stop", { runId: 7 }],
		["with path traversal in a name", "sessions.trash", { session: "../../etc/passwd" }],
		["with NaN", "log.view", { runId: "r1", atUs: Number.NaN }],
		["with a limit that is too large", "log.events", { runId: "r1", limit: 1_000_000_000 }],
		["for an unknown call", "runs.destroy", {}],
		["for a call named after a prototype property", "constructor", {}],
	])("%s is rejected before it reaches the handler", (_, call, request) => {
		const { send, rejectionCodes, handled } = setUpConnection();
		send(call, request);
		expect([rejectionCodes(), handled]).toEqual([["request-invalid"], []]);
	});

	test("that is valid reaches the handler unchanged", () => {
		const { send, rejectionCodes, handled } = setUpConnection();
		send("runs.stop", { runId: "r1" });
		expect([rejectionCodes(), handled]).toEqual([[], [{ call: "runs.stop", request: { runId: "r1" } }]]);
	});

	test("in an oversized frame is rejected", () => {
		const { connection, rejectionCodes, handled } = setUpConnection();
		connection.receive(
			encode({
				kind: "call",
				id: 1,
				call: "files.store",
				request: { name: "a", mediaType: "image/png", bytes: new Uint8Array(windowFrameBytesMax) },
			}),
		);
		expect([rejectionCodes(), handled]).toEqual([["request-invalid"], []]);
	});
});

describe("a window that sends many calls", () => {
	test("is limited to a burst of 1,000, then 500 per second", async () => {
		const { send, rejectionCodes, handled, clock } = setUpConnection();
		const sendCalls = async (count: number): Promise<void> => {
			for (let i = 0; i < count; i++) {
				send("runs.list", {});
				await nextTick();
			}
		};
		await sendCalls(1_100);
		expect([handled.length, rejectionCodes().length, new Set(rejectionCodes())]).toEqual([
			1_000,
			100,
			new Set(["too-busy"]),
		]);
		clock.nowMs += 1_000;
		await sendCalls(600);
		expect(handled.length).toBe(1_500);
		clock.nowMs += 3_600_000;
		await sendCalls(1_200);
		expect(handled.length).toBe(2_500);
	});

	test("is limited to 64 calls in flight", async () => {
		const pending: (() => void)[] = [];
		const { send, rejectionCodes, handled } = setUpConnection({
			answer: () => new Promise((resolve) => pending.push(() => resolve({}))),
		});
		for (let i = 0; i < 70; i++) send("runs.list", {});
		expect([handled.length, rejectionCodes()]).toEqual([64, Array.from({ length: 6 }, () => "too-busy")]);
		pending.shift()?.();
		await nextTick();
		send("runs.list", {});
		expect(handled.length).toBe(65);
	});

	test("is disconnected after too many invalid frames", () => {
		// Capturing a stack for each rejection would take seconds.
		const { stackTraceLimit } = Error;
		Error.stackTraceLimit = 0;
		onTestFinished(() => {
			Error.stackTraceLimit = stackTraceLimit;
		});
		const hostile = setUpConnection();
		for (let i = 0; i <= 100_000; i++) hostile.connection.receive(new Uint8Array([0xc1]));
		expect(hostile.closed).toHaveLength(1);
	});
});

describe("a window that stops reading", () => {
	test("waits only for status pushes at a moderate backlog, and is disconnected at a large one", () => {
		let queuedBytes = 0;
		const { connection, received, closed } = setUpConnection({ backlogBytes: () => queuedBytes });
		onTestFinished(() => connection.end());
		const pushCount = (): number => received.filter(({ kind }) => kind === "push").length;
		const push = (): void => {
			connection.push("status", { run: { id: "r1" } } as never);
			connection.push("library", {});
		};
		push();
		expect(pushCount()).toBe(2);
		queuedBytes = 2_000_000;
		push();
		expect([pushCount(), closed]).toEqual([3, []]);
		queuedBytes = 300_000_000;
		push();
		expect([pushCount(), closed.length]).toEqual([3, 1]);
	});

	test("gets the latest status of each run when it reads again, although no other status follows", () => {
		vi.useFakeTimers();
		onTestFinished(() => void vi.useRealTimers());
		let queuedBytes = 2_000_000;
		const { connection, received } = setUpConnection({ backlogBytes: () => queuedBytes });
		const statuses = ["r1", "r1", "r2"].map((id, events) => ({ run: { id, events } }));
		for (const status of statuses) connection.push("status", status as never);
		vi.advanceTimersByTime(10_000);
		expect(received.slice(1)).toEqual([]);
		queuedBytes = 0;
		vi.runAllTimers();
		expect(received.slice(1)).toMatchObject(statuses.slice(1).map((content) => ({ content })));
	});

	test("gets a delayed status before a newer view of its run", () => {
		const { connection, received } = setUpConnection({ backlogBytes: () => 2_000_000 });
		onTestFinished(() => connection.end());
		connection.push("status", { run: { id: "r1", mode: "running" } } as never);
		connection.push("run", { run: { id: "r1", mode: "ended" } } as never);
		expect(received.slice(1)).toMatchObject([{ push: "status" }, { push: "run" }]);
	});

	test("receives nothing after its connection has ended", () => {
		const { connection, received } = setUpConnection();
		connection.end();
		connection.push("runClosed", { runId: "r1" });
		connection.receive(encode({ kind: "call", id: 9, call: "runs.list", request: {} }));
		expect(received.map(({ kind }) => kind)).toEqual(["welcome"]);
	});
});

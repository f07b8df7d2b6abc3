import { describe, expect, test } from "vitest";
import { QuorateError } from "../shared/errors.ts";
import { callNames, calls, contractVersion } from "./calls.ts";
import { type ByteTransport, LabClient } from "./client.ts";
import { type LabFrame, readWindowFrame, type WindowFrame, writeFrame } from "./frames.ts";
import { windowFrameBytesMax } from "./limits.ts";

const welcome = {
	kind: "welcome",
	contractVersion,
	appVersion: "0",
	engineVersion: 1,
	host: "web",
	hasOpenDialog: false,
	windows: 1,
} as const;

/** A transport whose peer is the test. */
class FakeTransport implements ByteTransport {
	readonly sent: WindowFrame[] = [];
	isClosed = false;
	#frameListener: (frame: Uint8Array) => void = () => {};
	#closeListener: (reason: string) => void = () => {};

	send(frame: Uint8Array): void {
		this.sent.push(readWindowFrame(frame));
	}

	onFrame(listener: (frame: Uint8Array) => void): void {
		this.#frameListener = listener;
	}

	onClose(listener: (reason: string) => void): void {
		this.#closeListener = listener;
	}

	close(): void {
		this.isClosed = true;
	}

	receive(frame: LabFrame): void {
		this.#frameListener(writeFrame(frame));
	}

	receiveBytes(bytes: Uint8Array): void {
		this.#frameListener(bytes);
	}

	disconnect(): void {
		this.#closeListener("the lab has gone");
	}
}

function connect(): { readonly transport: FakeTransport; readonly client: LabClient } {
	const transport = new FakeTransport();
	return { transport, client: new LabClient(transport) };
}

async function expectRejection(promise: Promise<unknown>): Promise<QuorateError> {
	const error = await promise.then(
		() => undefined,
		(reason: unknown) => reason,
	);
	expect(error).toBeInstanceOf(QuorateError);
	return error as QuorateError;
}

describe("LabClient", () => {
	test("sends hello with its version and resolves the welcome", async () => {
		const { transport, client } = connect();
		expect(transport.sent).toEqual([{ kind: "hello", contractVersion }]);
		transport.receive(welcome);
		expect(await client.welcome).toEqual(welcome);
	});

	test("matches replies to calls by id, in any order", async () => {
		const { transport, client } = connect();
		const first = client.call("runs.list", {});
		const second = client.call("labs.list", {});
		transport.receive({ kind: "reply", id: 2, reply: { labs: [], invalid: [] } });
		transport.receive({ kind: "reply", id: 1, reply: { runs: [] } });
		expect([await first, await second]).toEqual([{ runs: [] }, { labs: [], invalid: [] }]);
	});

	test("a rejected call preserves the error's code and details", async () => {
		const { transport, client } = connect();
		const call = client.call("runs.play", { runId: "r1" });
		transport.receive({
			kind: "refusal",
			id: 1,
			error: { code: "run-not-found", message: "no run", kept: "all", advice: "look" },
		});
		expect(await expectRejection(call)).toMatchObject({ code: "run-not-found", kept: "all", advice: "look" });
	});

	test("an aborted call rejects immediately, sends cancel and ignores a late response", async () => {
		const { transport, client } = connect();
		const first = new AbortController();
		const second = new AbortController();
		const aborted = client.call("runs.list", {}, { signal: first.signal });
		const other = client.call("runs.list", {}, { signal: second.signal });
		first.abort();
		expect(await expectRejection(aborted)).toMatchObject({ code: "cancelled" });
		expect(transport.sent.slice(3)).toEqual([{ kind: "cancel", id: 1 }]);
		transport.receive({ kind: "refusal", id: 1, error: { code: "cancelled", message: "", kept: "", advice: "" } });
		transport.receive({ kind: "reply", id: 2, reply: { runs: [] } });
		expect(await other).toEqual({ runs: [] });
		// Aborting a completed call sends nothing, nor does a call whose signal is already aborted.
		second.abort();
		expect(await expectRejection(client.call("runs.list", {}, { signal: first.signal }))).toMatchObject({
			code: "cancelled",
		});
		expect(transport.sent).toHaveLength(4);
	});

	test("an invalid request is not sent, and an invalid reply rejects the call", async () => {
		const { transport, client } = connect();
		expect(await expectRejection(client.call("runs.play", { runId: "../r1" }))).toMatchObject({
			code: "request-invalid",
		});
		expect(transport.sent).toHaveLength(1);
		const call = client.call("runs.list", {});
		transport.receive({ kind: "reply", id: 1, reply: { runs: [{ id: "r1" }] } });
		expect(await expectRejection(call)).toMatchObject({ code: "internal" });
	});

	test("a request that is too long or too large is rejected in plain words, and keeps the connection", async () => {
		const { transport, client } = connect();
		const note = { session: "a", branch: 0, eventIndex: -1, text: "x".repeat(20_000) };
		expect(await expectRejection(client.call("notes.add", note))).toMatchObject({
			message: "Quorate cannot accept the value of “text”: expected at most 16,384 characters",
		});
		const hits = client.call("sessions.emptyTrash", { sessions: Array(10_000).fill("語".repeat(255)) });
		expect(await expectRejection(hits)).toMatchObject({ message: "This is too large for Quorate" });
		expect(transport.sent).toHaveLength(1);
	});

	test("an undecodable frame closes the connection and rejects pending calls", async () => {
		const { transport, client } = connect();
		const call = client.call("runs.list", {});
		transport.receiveBytes(new Uint8Array([0xc1, 0xc1]));
		expect(await expectRejection(call)).toMatchObject({ code: "request-invalid" });
		expect(transport.isClosed).toBe(true);
	});

	test("a closed connection rejects pending and later calls", async () => {
		const { transport, client } = connect();
		const pending = client.call("runs.list", {});
		transport.disconnect();
		expect(await expectRejection(pending)).toMatchObject({ code: "cancelled" });
		expect(await expectRejection(client.call("runs.list", {}))).toMatchObject({ code: "cancelled" });
	});

	test("delivers valid pushes until the listener unsubscribes", () => {
		const { transport, client } = connect();
		const received: string[] = [];
		const unsubscribe = client.on("runClosed", ({ runId }) => received.push(runId));
		transport.receive({ kind: "push", push: "runClosed", content: { runId: "r1" } });
		transport.receive({ kind: "push", push: "runClosed", content: { run: "?" } });
		transport.receive({ kind: "push", push: "__proto__", content: {} });
		unsubscribe();
		transport.receive({ kind: "push", push: "runClosed", content: { runId: "r2" } });
		expect(received).toEqual(["r1"]);
	});
});

describe("frames", () => {
	test("an oversized frame is rejected before decoding", () => {
		expect(() => readWindowFrame(new Uint8Array(windowFrameBytesMax + 1))).toThrow(/at most/);
	});

	test("every call is named group.action, and its schemas reject non-objects", () => {
		for (const name of callNames) {
			expect(name).toMatch(/^[a-z][a-zA-Z]*\.[a-zA-Z]+$/);
			for (const schema of Object.values(calls[name]))
				for (const value of [null, 1, "x", []]) expect(schema.safeParse(value).success, name).toBe(false);
		}
	});
});

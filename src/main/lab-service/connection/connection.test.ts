import { describe, expect, test } from "vitest";
import { contractVersion } from "../../../contract/calls.ts";
import { type LabFrame, readLabFrame, writeFrame } from "../../../contract/frames.ts";
import { labFrameBytesMax } from "../../../contract/limits.ts";
import { QuorateError, serialiseError } from "../../../shared/errors.ts";
import { Connection } from "./connection.ts";

function nestedArray(levels: number): unknown {
	let value: unknown = 1;
	for (let i = 0; i < levels; i++) value = [value];
	return value;
}

/** Makes one call whose handler returns `reply`, and returns the last frame sent to the window. */
async function lastFrameFor(reply: unknown): Promise<LabFrame | undefined> {
	const sentFrames: LabFrame[] = [];
	const connection = new Connection({
		port: { send: (bytes) => void sentFrames.push(readLabFrame(bytes)), backlogBytes: () => 0, close: () => {} },
		welcome: () => ({
			appVersion: "0.0.0",
			engineVersion: 1,
			host: "web",
			hasOpenDialog: false,
			windows: 1,
		}),
		handle: async () => reply,
		onGreeted: () => {},
		errorView: serialiseError,
		nowMs: () => 0,
	});
	connection.receive(writeFrame({ kind: "hello", contractVersion }));
	connection.receive(writeFrame({ kind: "call", id: 7, call: "runs.list", request: {} }));
	await new Promise((resolve) => setImmediate(resolve));
	return sentFrames.at(-1);
}

describe("cancelling a call", () => {
	/** A connection whose handlers settle only when they are aborted. */
	function pendingConnection() {
		const sentFrames: LabFrame[] = [];
		const signals: AbortSignal[] = [];
		const connection = new Connection({
			port: { send: (bytes) => void sentFrames.push(readLabFrame(bytes)), backlogBytes: () => 0, close: () => {} },
			welcome: () => ({
				appVersion: "0.0.0",
				engineVersion: 1,
				host: "web",
				hasOpenDialog: false,
				windows: 1,
			}),
			handle: (_call, _request, _connection, signal) => {
				signals.push(signal);
				return new Promise((_, reject) =>
					signal.addEventListener("abort", () => reject(new QuorateError("cancelled", "it was called off"))),
				);
			},
			onGreeted: () => {},
			errorView: serialiseError,
			nowMs: () => 0,
		});
		connection.receive(writeFrame({ kind: "hello", contractVersion }));
		const call = (id: number): void =>
			connection.receive(writeFrame({ kind: "call", id, call: "runs.list", request: {} }));
		const cancel = (id: number): void => connection.receive(writeFrame({ kind: "cancel", id }));
		return { connection, sentFrames, signals, call, cancel };
	}
	const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

	test("aborts its handler and rejects the call, without affecting other calls", async () => {
		const { sentFrames, signals, call, cancel } = pendingConnection();
		for (const id of [1, 2, 3]) call(id);
		cancel(2);
		cancel(99);
		await nextTurn();
		expect(signals.map(({ aborted }) => aborted)).toEqual([false, true, false]);
		expect(sentFrames.slice(1)).toMatchObject([{ kind: "refusal", id: 2, error: { code: "cancelled" } }]);
	});

	test("frees its slot at once, even when every slot is in use", async () => {
		const { sentFrames, call, cancel } = pendingConnection();
		for (let id = 1; id <= 64; id++) call(id);
		call(65);
		expect(sentFrames.at(-1)).toMatchObject({ kind: "refusal", id: 65, error: { code: "too-busy" } });
		for (let id = 1; id <= 64; id++) cancel(id);
		await nextTurn();
		for (let id = 101; id <= 164; id++) call(id);
		expect(sentFrames.filter((frame) => frame.kind === "refusal" && frame.error.code === "too-busy")).toHaveLength(1);
	});

	test("ending the connection aborts all pending calls", () => {
		const { connection, signals, call } = pendingConnection();
		for (const id of [1, 2]) call(id);
		connection.end();
		expect(signals.map(({ aborted }) => aborted)).toEqual([true, true]);
	});
});

describe("a reply that cannot be sent", () => {
	test("becomes an error for the caller if it is too deep or too large", async () => {
		expect(await lastFrameFor({ runs: [] })).toMatchObject({ kind: "reply", id: 7 });
		expect(await lastFrameFor({ runs: nestedArray(200_000) })).toMatchObject({
			kind: "refusal",
			id: 7,
			error: { code: "internal" },
		});
		expect(await lastFrameFor({ bytes: new Uint8Array(labFrameBytesMax) })).toMatchObject({
			kind: "refusal",
			id: 7,
			error: { code: "usage" },
		});
	});

	test("becomes a disk-full error if the handler failed with ENOSPC", async () => {
		expect(await lastFrameFor(Promise.reject(Object.assign(new Error("no"), { code: "ENOSPC" })))).toMatchObject({
			kind: "refusal",
			id: 7,
			error: { code: "disk-full" },
		});
	});
});

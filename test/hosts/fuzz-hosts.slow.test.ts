/**
 * Fuzzes both host transports, the WebSocket and Electron IPC, with hostile frames. Each frame must get exactly one
 * valid response, other runs must be unaffected, and nothing may leak.
 */

import { EventEmitter } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { WebSocket } from "ws";
import { type CallName, calls, contractVersion } from "../../src/contract/calls.ts";
import type { LabClient } from "../../src/contract/client.ts";
import { type LabFrame, readLabFrame, writeFrame } from "../../src/contract/frames.ts";
import type { LabService } from "../../src/main/lab-service/lab-service.ts";
import { openWebLab } from "../../src/main/server/web-lab.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { errorCodes } from "../../src/shared/errors.ts";
import { isDeep } from "../support/depth.ts";
import { type HostileFrame, hostileFrames } from "../support/hosts/hostile-frames.ts";
import { startRequest, testLab } from "../support/hosts/lab-window.ts";
import { ScriptedDialogs } from "../support/hosts/scripted-dialogs.ts";
import { connectClient } from "../support/hosts/web-host-process.ts";

const electron = vi.hoisted(() => ({ ipcMain: null as EventEmitter | null }));
vi.mock("electron", async () => {
	const { EventEmitter: Emitter } = await import("node:events");
	electron.ipcMain = new Emitter();
	return { ipcMain: electron.ipcMain };
});

const frameCount = isDeep ? 4_000 : 1_000;
const framesPerWindow = 500;
const framesInFlight = 25;
const seed = 20_26;

let folder = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-fuzz-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A client that sends raw bytes over either transport. */
interface RawWindow {
	send(bytes: Uint8Array): void;
	close(): Promise<void>;
}
type OpenRawWindow = (onFrame: (frame: LabFrame) => void) => Promise<RawWindow>;

/** Starts one run for the fuzzer to act on, and one that must stay untouched. @returns the id of the second */
async function startRuns(client: LabClient): Promise<string> {
	// r1, the id that the frames use
	await client.call("runs.start", startRequest("ping", { startPaused: true, session: "victim" }));
	const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true, session: "precious" }));
	await client.call("runs.command", { runId: run.id, line: "pause server-1", atUs: null });
	await client.call("notes.add", { session: "precious", branch: 0, eventIndex: 0, text: "mine" });
	return run.id;
}

async function expectRunUnaffected(client: LabClient, service: LabService, runId: string): Promise<void> {
	expect((await client.call("runs.describe", { runId })).run).toMatchObject({
		session: "precious",
		mode: "paused",
		error: null,
	});
	expect((await client.call("notes.list", { session: "precious" })).notes.map(({ text }) => text)).toEqual(["mine"]);
	await client.call("runs.stop", { runId });
	const session = openSession(service.library.pathOf("precious"), { depth: "full" });
	expect([session.damage, [...session.events()].length]).toEqual([null, session.head().eventCount]);
	session.close();
	expect(readdirSync(service.library.incomingFolder())).toEqual([]);
}

const knownErrorCodes: ReadonlySet<string> = new Set(errorCodes);

/** @returns a description of the defect, or "" if the response is valid */
function findDefect(response: LabFrame, callNamesById: ReadonlyMap<number, string>): string {
	if (response.kind === "refusal") {
		const { code, message, advice, kept } = response.error;
		if (!knownErrorCodes.has(code)) return `an unknown code ${code}`;
		if (code === "internal") return `an internal error: ${callNamesById.get(response.id)}`;
		return /node_modules|\.ts:\d|\bat \w+ \(/.test(`${message} ${advice} ${kept}`)
			? `leaks internal details: ${message}`
			: "";
	}
	if (response.kind !== "reply") return "";
	const name = callNamesById.get(response.id);
	if (name === undefined) return ""; // the frame's id was corrupted
	const parsed = calls[name as CallName].reply.safeParse(response.reply);
	return parsed.success ? "" : `the reply to ${name} violates the contract: ${parsed.error.issues[0]?.message}`;
}

/** Sends the frames in batches, each over a new connection, because the rate limit is per connection. */
async function sendAll(
	frames: readonly HostileFrame[],
	openWindow: OpenRawWindow,
): Promise<{ readonly replies: number; readonly refusals: number }> {
	let replies = 0;
	let refusals = 0;
	for (let batchStart = 0; batchStart < frames.length; batchStart += framesPerWindow) {
		const batch = frames.slice(batchStart, batchStart + framesPerWindow);
		const callNamesById = new Map(batch.flatMap(({ call }) => (call === null ? [] : [[call.id, call.name] as const])));
		let responseCount = 0;
		let wake = (): void => {};
		const defects: string[] = [];
		const window = await openWindow((frame) => {
			if (frame.kind === "push") return;
			responseCount++;
			if (frame.kind === "reply") replies++;
			if (frame.kind === "refusal") refusals++;
			const defect = findDefect(frame, callNamesById);
			if (defect !== "") defects.push(defect);
			wake();
		});
		const waitForResponses = async (count: number): Promise<void> => {
			while (responseCount < count)
				await new Promise<void>((resolve) => {
					wake = resolve;
				});
		};
		window.send(writeFrame({ kind: "hello", contractVersion }));
		for (const [i, { bytes }] of batch.entries()) {
			window.send(bytes);
			if ((i + 1) % framesInFlight === 0) await waitForResponses(i + 2);
		}
		await waitForResponses(batch.length + 1);
		expect([responseCount, defects]).toEqual([batch.length + 1, []]);
		await window.close();
	}
	return { replies, refusals };
}

/** Checks that the generator produces both valid and invalid frames. */
function expectRepliesAndRejections({
	replies,
	refusals,
}: {
	readonly replies: number;
	readonly refusals: number;
}): void {
	expect(replies).toBeGreaterThan(frameCount / 20);
	expect(refusals).toBeGreaterThan(frameCount / 4);
}

test("the web host survives hostile frames on its socket", async () => {
	mkdirSync(join(folder, "page"));
	writeFileSync(join(folder, "page", "index.html"), "<!doctype html>");
	const lab = await openWebLab({ libraryFolder: join(folder, "library"), pageFolder: join(folder, "page") });
	try {
		const client = await connectClient(lab.host.url);
		const run = await startRuns(client);
		const { origin } = new URL(lab.host.url);
		const { headers } = await fetch(lab.host.url, { redirect: "manual" });
		const cookie = String(headers.get("set-cookie")).split(";")[0] ?? "";
		const hostile = await hostileFrames({ seed, count: frameCount });
		const responseCounts = await sendAll(hostile, async (onFrame) => {
			const socket = new WebSocket(`${origin.replace("http", "ws")}/lab`, { headers: { cookie, origin } });
			socket.on("message", (data: Buffer) => onFrame(readLabFrame(data)));
			await new Promise((resolve, reject) => socket.once("open", resolve).once("error", reject));
			return {
				send: (bytes) => socket.send(bytes),
				close: () => new Promise((resolve) => socket.once("close", () => resolve()).terminate()),
			};
		});
		expectRepliesAndRejections(responseCounts);
		await expectRunUnaffected(client, lab.service, run);
	} finally {
		await lab.close();
	}
});

/** The part of Electron's `WebContents` that the transport uses. */
class FakeContents extends EventEmitter {
	readonly mainFrame = { url: "app://quorate/" };
	readonly id: number;
	readonly #onFrame: (frame: LabFrame) => void;

	constructor(id: number, onFrame: (frame: LabFrame) => void) {
		super();
		this.id = id;
		this.#onFrame = onFrame;
	}

	isDestroyed(): boolean {
		return false;
	}

	send(_channel: string, frame: Uint8Array): void {
		const bytes = structuredClone(frame);
		setImmediate(() => {
			this.sendFromPage("quorate:taken", bytes.length);
			this.#onFrame(readLabFrame(bytes));
		});
	}

	reload(): void {
		throw new Error("unexpected reload");
	}

	sendFromPage(channel: string, content: unknown): void {
		electron.ipcMain?.emit(channel, { sender: this, senderFrame: this.mainFrame }, structuredClone(content));
	}
}

const pageListener = { onFileDropped: (): void => {}, onStateChange: (): void => {} };

test("the Electron host survives hostile IPC messages", async () => {
	const lab = testLab(join(folder, "library"), {
		name: "electron",
		desktop: new ScriptedDialogs(),
	});
	try {
		const client = lab.connectClient();
		await client.welcome;
		const run = await startRuns(client);
		const { ElectronWindows } = await import("../../src/main/desktop/electron-windows.ts");
		const windows = new ElectronWindows(lab.service, (url) => url === "app://quorate/", pageListener);
		let windowCount = 0;
		const hostile = await hostileFrames({ seed: seed + 1, count: frameCount });
		const responseCounts = await sendAll(hostile, async (onFrame) => {
			const contents = new FakeContents(++windowCount, onFrame);
			void windows.add(contents as never);
			// Messages that are not frames are ignored.
			for (const content of ["hello", 5, null, { kind: "call" }, [1], new ArrayBuffer(8), Number.NaN]) {
				contents.sendFromPage("quorate:frame", content);
				contents.sendFromPage("quorate:taken", content);
				contents.sendFromPage("quorate:unsaved-work", content);
			}
			return {
				send: (bytes) => contents.sendFromPage("quorate:frame", bytes),
				close: async () => void contents.emit("destroyed"),
			};
		});
		expectRepliesAndRejections(responseCounts);
		await expectRunUnaffected(client, lab.service, run);
	} finally {
		await lab.close();
	}
});

test("reloading a page in Electron resets its connection and subscriptions", async () => {
	const lab = testLab(join(folder, "library"));
	try {
		const client = lab.connectClient();
		await client.welcome;
		const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
		const { ElectronWindows } = await import("../../src/main/desktop/electron-windows.ts");
		const windows = new ElectronWindows(lab.service, () => true, pageListener);
		const received: LabFrame[] = [];
		let wake = (): void => {};
		const contents = new FakeContents(1, (frame) => {
			received.push(frame);
			wake();
		});
		const nextFrame = (): Promise<void> =>
			new Promise((resolve) => {
				wake = resolve;
			});
		void windows.add(contents as never);
		contents.sendFromPage("quorate:frame", writeFrame({ kind: "hello", contractVersion }));
		contents.sendFromPage(
			"quorate:frame",
			writeFrame({ kind: "call", id: 1, call: "runs.watch", request: { runId: run.id } }),
		);
		while (!received.some(({ kind }) => kind === "reply")) await nextFrame();
		contents.emit("did-navigate");
		received.length = 0;
		contents.sendFromPage("quorate:frame", writeFrame({ kind: "call", id: 2, call: "runs.list", request: {} }));
		while (received.length === 0) await nextFrame();
		expect(received).toMatchObject([{ kind: "refusal", id: 2, error: { code: "request-invalid" } }]);
		await client.call("runs.stepEvent", { runId: run.id });
		await client.call("runs.stepEvent", { runId: run.id });
		expect(received).toHaveLength(1);
	} finally {
		await lab.close();
	}
});

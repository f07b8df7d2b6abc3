/** The page's transport and the web host, with a relay between them that loses data and breaks connections. */
import { mkdirSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { WebSocket as NodeSocket } from "ws";
import { LabClient, type Reachability } from "../../src/contract/client.ts";
import { heartbeatIntervalMs } from "../../src/contract/resumable-stream.ts";
import { silentBeatsMax } from "../../src/main/server/page-link.ts";
import { openWebLab, type WebLab } from "../../src/main/server/web-lab.ts";
import { SocketTransport } from "../../src/renderer/connection/socket-transport.ts";
import { FlakyRelay } from "../support/hosts/flaky-relay.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { connectWithCookie } from "../support/hosts/web-host-process.ts";
import { TempFolder } from "../support/temp-folder.ts";

let folder: TempFolder;
let lab: WebLab;
let relay: FlakyRelay;
let page: LabClient;
/** A second window, with a connection that works. */
let observer: LabClient;
let reachabilities: Reachability[];
let sockets: NodeSocket[];

beforeEach(async () => {
	vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
	folder = new TempFolder();
	mkdirSync(folder.file("page"));
	writeFileSync(folder.file("page/index.html"), "");
	lab = await openWebLab({
		libraryFolder: folder.file("library"),
		pageFolder: folder.file("page"),
		executor: "inline",
	});
	const url = new URL(lab.host.url);
	const cookie = (await fetch(url, { redirect: "manual" })).headers.get("set-cookie")?.split(";")[0] ?? "";
	relay = await FlakyRelay.open(url);
	sockets = [];
	const openSocket = (address: string): WebSocket => {
		const socket = new NodeSocket(address, { headers: { cookie, origin: url.origin, host: url.host } });
		socket.on("error", () => {}); // a browser reports only the close
		sockets.push(socket);
		return socket as unknown as WebSocket;
	};
	page = new LabClient(new SocketTransport(new URL(`ws://${relay.host}/lab`), openSocket));
	await page.welcome;
	reachabilities = [];
	page.onReachability((reachability) => reachabilities.push(reachability));
	observer = await connectWithCookie(url, cookie);
});

afterEach(async () => {
	page.close();
	observer.close();
	await relay.close();
	await lab.close();
	folder.remove();
	vi.useRealTimers();
});

const waitUntil = (isTrue: () => boolean | Promise<boolean>): Promise<void> =>
	expect.poll(isTrue, { timeout: 30_000 }).toBe(true);

async function watchRun(overrides: Parameters<typeof startRequest>[1]) {
	const { run } = await page.call("runs.start", startRequest("front-door", overrides));
	await page.call("runs.watch", { runId: run.id });
	return run;
}

test("every command is applied once and in order, whichever of requests and replies are lost", async () => {
	const { id: runId } = await watchRun({ startPaused: true });
	const losses = ["requests", "replies", "both", "replies", "requests", "both"] as const;
	const replies: Promise<{ readonly refusal: string }>[] = [];
	const send = (line: string): number => replies.push(page.call("runs.command", { runId, line, atUs: null }));
	for (const [index, loss] of losses.entries()) {
		const lostBytes = relay.lose(loss);
		send(`crash web-${(index % 3) + 1}`);
		await lostBytes;
		relay.cut();
		send(`restart web-${(index % 3) + 1}`);
		await replies.at(-1);
	}
	// A node that is down cannot crash, and one that is up cannot restart.
	expect((await Promise.all(replies)).map(({ refusal }) => refusal)).toEqual(replies.map(() => ""));
	const { run } = await observer.call("runs.stop", { runId });
	const { sessions } = await observer.call("sessions.list", {});
	const marks = sessions.find(({ session }) => session === run.session)?.content?.thumbnail.marks ?? [];
	expect(marks.map(({ verb }) => verb)).toEqual(losses.flatMap(() => ["crash", "restart"]));
	expect(reachabilities).not.toContain("unreachable");
});

test("more calls than the service takes at once may pile up, and the page is still its learner", async () => {
	await page.call("progress.selectOwner", { owner: "0123456789abcdef" });
	const { session } = await watchRun({ startPaused: true });
	relay.isDown = true;
	relay.cut();
	await waitUntil(() => reachabilities.includes("reconnecting"));
	const lists = Array.from({ length: 150 }, () => page.call("runs.list", {}));
	relay.isDown = false;
	for (const { runs } of await Promise.all(lists)) expect(runs.map((run) => run.session)).toEqual([session]);
	expect((await observer.call("runs.list", {})).runs).toEqual([]);
});

test("a run stands still while its page is away, and then goes on to the time that it was asked for", async () => {
	const { id: runId } = await watchRun({ startPaused: true, speed: 1 });
	await page.call("runs.runUntil", { runId, untilUs: 2_500_000, waitFor: null });
	relay.isDown = true;
	relay.cut();
	const paused = nextPush(page, "paused");
	// The page gives up later than the run would have arrived.
	await waitUntil(() => reachabilities.includes("unreachable"));
	const [run] = (await observer.call("runs.list", {})).runs;
	expect(run?.mode).toBe("running");
	expect(run?.virtualUs).toBeLessThan(2_500_000);
	relay.isDown = false;
	expect(await paused).toMatchObject({ reason: "until", virtualUs: 2_500_000 });
	expect(reachabilities.at(-1)).toBe("connected");
});

test("the host keeps the socket of a page that is too busy to answer for minutes", async () => {
	// No pong can arrive between these heartbeats. The observer has no transport that would reconnect.
	vi.advanceTimersByTime(300_000);
	expect(await observer.call("runs.list", {})).toEqual({ runs: [] });
});

test("a page replaces a socket that has gone silent, and gets its reply", async () => {
	const lostBytes = relay.lose("both");
	const reply = page.call("runs.list", {});
	await lostBytes;
	vi.advanceTimersByTime(7 * heartbeatIntervalMs);
	expect(await reply).toEqual({ runs: [] });
	expect(sockets).toHaveLength(2);
});

test("a page that was away for more than a day is told to reload", async () => {
	const { promise: closed, resolve } = Promise.withResolvers<Error>();
	page.onClose(resolve);
	relay.isDown = true;
	relay.cut();
	await waitUntil(() => reachabilities.includes("reconnecting"));
	vi.advanceTimersByTime((silentBeatsMax.link + 1) * heartbeatIntervalMs);
	relay.isDown = false;
	expect((await closed).message).toMatch(/^Quorate is still running.*Reload/);
});

test("a page that is closed leaves nothing behind, and its free play pauses", async () => {
	await watchRun({ freePlay: true, speed: 1 });
	page.close();
	await waitUntil(() => lab.service.resourceUsage.transient.windows === 1);
	await waitUntil(async () => (await observer.call("runs.list", {})).runs[0]?.mode === "paused");
});

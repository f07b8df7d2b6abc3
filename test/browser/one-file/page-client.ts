/** Calls the page's lab service in place of its window, in any browser that can evaluate an expression. */
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { LabClient } from "../../../src/contract/client.ts";
import type { Push } from "../../../src/contract/pushes.ts";
import { readBarePage } from "../../../src/main/files/page-file.ts";
import type { BrowserSession } from "../../support/browser/browser-session.ts";

/** Keeps the bridge, and gives the window one that never answers. It precedes the content security policy. */
const relayScript = `<script>{
	let bridge;
	const sent = [], received = [];
	Object.defineProperty(window, "quorate", {
		get: () => ({ send() {}, onFrame: () => () => {} }),
		set: (value) => (bridge = value).onFrame((frame) => received.push(frame.join())),
	});
	window.exchangeFrames = (frames) => {
		sent.push(...frames);
		if (bridge) for (const frame of sent.splice(0)) bridge.send(Uint8Array.from(atob(frame), (c) => c.charCodeAt(0)));
		const { textContent, dataset } = document.getElementById("page-notice");
		const isWaiting = dataset.problem === "slow" || dataset.problem === "otherTab";
		return { frames: received.splice(0), notice: isWaiting ? "" : textContent };
	};
}</script>`;
const partBytes = 262_144;

/** Loads the page. A notice closes the client, unless the page is only waiting for its storage. */
export async function connectToPage(
	browser: Pick<BrowserSession, "goto" | "evaluate">,
	folder: string,
	pollMs = 20,
): Promise<LabClient> {
	const path = join(folder, "relayed.html");
	writeFileSync(
		path,
		readBarePage().replace('<meta charset="utf-8">', (tag) => tag + relayScript),
	);
	await browser.goto(pathToFileURL(path).href);
	const outbox: string[] = [];
	const closed = Promise.withResolvers<string>();
	let isOpen = true;
	const relay = async (listener: (frame: Uint8Array) => void): Promise<void> => {
		while (isOpen) {
			const reply = await browser.evaluate(`exchangeFrames(${JSON.stringify(outbox.splice(0))})`);
			const { frames, notice } = reply as { frames: string[]; notice: string };
			if (notice !== "") throw new Error(notice);
			for (const frame of frames) listener(Uint8Array.from(frame.split(","), Number));
			await new Promise((resolve) => setTimeout(resolve, pollMs));
		}
	};
	const client = new LabClient({
		send: (frame) => void outbox.push(Buffer.from(frame).toString("base64")),
		onFrame: (listener) => void relay(listener).catch((error) => closed.resolve(String(error))),
		onClose: (listener) => void closed.promise.then(listener),
		close: () => {
			isOpen = false;
		},
	});
	await client.welcome;
	return client;
}

/** @returns the session's name in the library */
export async function uploadSession(client: LabClient, path: string): Promise<string> {
	const bytes = readFileSync(path);
	const { upload } = await client.call("uploads.begin", { name: basename(path), bytes: bytes.length });
	for (let start = 0; start < bytes.length; start += partBytes)
		await client.call("uploads.part", { upload, part: bytes.subarray(start, start + partBytes) });
	return (await client.call("uploads.end", { upload })).session;
}

/** @returns the next job that ends */
export async function runJob(client: LabClient, start: () => Promise<unknown>): Promise<Push<"job">["job"]> {
	const ended = Promise.withResolvers<Push<"job">["job"]>();
	const unsubscribe = client.on("job", ({ job }) => (job.state === "running" ? undefined : ended.resolve(job)));
	await start();
	const unsubscribeClose = client.onClose(ended.reject);
	return ended.promise.finally(unsubscribe).finally(unsubscribeClose);
}

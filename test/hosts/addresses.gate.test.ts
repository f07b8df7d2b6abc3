// Also runs under Wine.
/** The web host listens on 127.0.0.1 only, unless it is given another address. */
import { createServer } from "node:net";
import { afterAll, expect, onTestFinished } from "vitest";
import { openWebLab, type WebLabOptions } from "../../src/main/server/web-lab.ts";
import { testNeeding } from "../support/system-needs.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

async function serve(options: WebLabOptions = {}): Promise<URL> {
	const webLab = await openWebLab({ libraryFolder: folder.path, ...options });
	onTestFinished(() => webLab.close());
	return new URL(webLab.host.url);
}

/** Whether the port can be bound: false if a server listens on this address or on all addresses. */
function isPortFree(host: string, port: number): Promise<boolean> {
	return new Promise((resolve) => {
		const server = createServer();
		server.once("error", () => resolve(false));
		server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
	});
}

testNeeding("loopbackRange", "the host listens only on 127.0.0.1 by default", async () => {
	const { port, hostname } = await serve();
	expect(hostname).toBe("127.0.0.1");
	expect(await isPortFree(hostname, Number(port))).toBe(false);
	expect(await isPortFree("127.0.0.2", Number(port))).toBe(true);
});

testNeeding("loopbackRange", "with another address, the host listens only on that address", async () => {
	const url = await serve({ address: "127.0.0.2" });
	expect(url.hostname).toBe("127.0.0.2");
	expect((await fetch(url, { redirect: "manual" })).status).toBe(303);
	expect(await isPortFree("127.0.0.1", Number(url.port))).toBe(true);
});

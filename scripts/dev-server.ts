/**
 * Vite's development server for src/renderer. For a browser it also proxies the web host's login, socket and downloads.
 */
import { realpathSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createServer, type ProxyOptions } from "vite";
import { openBrowser } from "../src/main/server/browser.ts";
import { openWebLab } from "../src/main/server/web-lab.ts";
import { rootDirectory } from "./build-state.mjs";
import { rendererConfig } from "./renderer-config.ts";

const host = "127.0.0.1";

interface DevServer {
	readonly origin: string;
	close(): Promise<void>;
}

function proxyTo(target: string): Record<string, ProxyOptions> {
	const socket: ProxyOptions = {
		target,
		changeOrigin: true,
		ws: true,
		configure(proxy) {
			// Vite's `rewriteWsOrigin` would rewrite every origin, and so disable the web host's check.
			proxy.on("proxyReqWs", (outgoing, incoming) => {
				if (incoming.headers.origin === `http://${host}:${incoming.socket.localPort}`)
					outgoing.setHeader("origin", target);
			});
		},
	};
	return { "^/lab(\\?|$)": socket, "^/(\\?token=|files/)": { target, changeOrigin: true } };
}

export async function startDevServer(proxy: Record<string, ProxyOptions> = {}): Promise<DevServer> {
	const listenersBefore = process.listeners("SIGTERM");
	const server = await createServer({
		...rendererConfig,
		configFile: false,
		clearScreen: false,
		root: join(rootDirectory, "src/renderer"),
		// Fonts come from node_modules, which may be a symbolic link.
		server: { host, proxy, fs: { allow: [rootDirectory, realpathSync(join(rootDirectory, "node_modules"))] } },
	});
	// Vite's handler would exit the process before the recordings are closed.
	for (const listener of process.listeners("SIGTERM"))
		if (!listenersBefore.includes(listener)) process.off("SIGTERM", listener);
	await server.listen();
	const address = server.httpServer?.address() as AddressInfo;
	return { origin: `http://${host}:${address.port}`, close: () => server.close() };
}

/** Resolves after a signal, or when the user closes the window. */
export async function serveToBrowser({ open }: { readonly open: boolean }): Promise<void> {
	const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
	for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => stop());
	const lab = await openWebLab();
	try {
		const { origin, search } = new URL(lab.host.url);
		const server = await startDevServer(proxyTo(origin));
		const url = `${server.origin}/${search}`;
		process.stdout.write(`${url}\n`);
		const onFailed = (): void => void process.stderr.write("Open the address above in a browser.\n");
		const browser = open ? openBrowser(url, { host: lab.host, onClosed: stop, onFailed }) : null;
		if (browser === null) onFailed();
		await stopped;
		await Promise.all([browser?.close(), server.close()]);
	} finally {
		await lab.close();
	}
}

/** A stand-in for a download site or a proxy, on the loopback interface. It is closed when the test ends. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";

export interface DownloadServer {
	/** Without a final slash. */
	readonly url: string;
	/** The paths that were requested. */
	readonly requests: readonly string[];
}

/** As a proxy it forwards nothing, but answers from the same `files`. */
export async function startDownloadServer(files: ReadonlyMap<string, Uint8Array | string>): Promise<DownloadServer> {
	const requests: string[] = [];
	const server = createServer(({ url = "" }, response) => {
		const { pathname } = new URL(url, "http://127.0.0.1");
		requests.push(pathname);
		response.writeHead(files.has(pathname) ? 200 : 404, { Connection: "close" }).end(files.get(pathname));
	});
	server.on("connect", (_, socket) => {
		socket.write("HTTP/1.1 200 OK\r\n\r\n");
		server.emit("connection", socket);
	});
	await once(server.listen(0, "127.0.0.1"), "listening");
	onTestFinished(() => void server.close());
	return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

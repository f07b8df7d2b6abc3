/** HTTP server for the built page, downloads and the lab service's WebSocket. Rejects every other request. */
import { createReadStream } from "node:fs";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream";
import { QuorateError } from "../../shared/errors.ts";
import type { LabService } from "../lab-service/lab-service.ts";
import { AccessControl } from "./access.ts";
import { securityHeaders } from "./headers.ts";
import { acceptedHosts, type ListenAddress, resolveListenAddress } from "./listen-address.ts";
import { Sockets } from "./sockets.ts";
import { listPageFiles, type PageFile, readPageFile } from "./static-files.ts";

export interface WebHostOptions {
	readonly service: LabService;
	/** The built page: `out/renderer`. */
	readonly pageFolder: string;
	/** 0 selects a free port. */
	readonly port: number;
	/** Address to bind; 127.0.0.1 unless the user chose another. */
	readonly address: string;
	/** Whether other computers get the answers and the tools for teachers. */
	readonly withAnswers: boolean;
	/** A browser has used the token, so `url` has changed. */
	readonly onLogin?: () => void;
}

/** Generous, because browsers also send the cookies of every other server on this computer. */
const headerBytesMax = 65_536;
const requestTimeoutMs = 30_000;
const connectionsMax = 256;
const statusTexts = {
	400: "Bad request",
	403: "Forbidden",
	404: "Not found",
	405: "Method not allowed",
	421: "Misdirected request",
	503: "Too busy",
} as const;
type ErrorStatus = keyof typeof statusTexts;
/** Messages for errors that a user can reach by following a link. */
const userMessages: { readonly [S in ErrorStatus]?: string } = {
	403: "This address works only once. Use the open window, or the new address that Quorate prints when it starts.",
	421: "Wrong address. Open exactly the address that Quorate printed.",
};

export class WebHost {
	readonly #server: Server;
	readonly #sockets: Sockets;
	readonly #service: LabService;
	readonly #files: ReadonlyMap<string, PageFile>;
	readonly #access: AccessControl;
	readonly #host: string;
	readonly #onLogin: () => void;
	/** True if bound to a loopback address. */
	readonly isLocal: boolean;

	private constructor(server: Server, listenAddress: ListenAddress, options: WebHostOptions) {
		const { service, pageFolder, withAnswers, onLogin } = options;
		const { port } = server.address() as AddressInfo;
		const hosts = acceptedHosts(listenAddress, port);
		this.isLocal = listenAddress.isLocal;
		this.#onLogin = onLogin ?? (() => {});
		this.#server = server;
		this.#service = service;
		this.#files = listPageFiles(pageFolder);
		this.#sockets = new Sockets(service, { withAnswers });
		this.#host = hosts[0] ?? "";
		this.#access = new AccessControl(hosts, port);
		server.on("request", (request, response) => this.#serve(request, response));
		server.on("upgrade", (request, socket, head) => this.#upgrade(request, socket, head));
	}

	/** @throws QuorateError `usage` if the address or port is unavailable */
	static async open(options: WebHostOptions): Promise<WebHost> {
		listPageFiles(options.pageFolder); // fail before listening if the page is not built
		const listenAddress = await resolveListenAddress(options.address);
		const server = createServer({
			maxHeaderSize: headerBytesMax,
			requestTimeout: requestTimeoutMs,
			headersTimeout: requestTimeoutMs,
			insecureHTTPParser: false,
		});
		server.maxConnections = connectionsMax;
		await new Promise<void>((resolve, reject) => {
			server.once("error", (error: NodeJS.ErrnoException) => reject(listenError(error, options)));
			server.listen({ port: options.port, host: listenAddress.address, exclusive: true }, resolve);
		});
		return new WebHost(server, listenAddress, options);
	}

	/** The URL to open, with a one-time token. */
	get url(): string {
		return `http://${this.#host}/?token=${this.#access.token}`;
	}

	/** Reports the number of connected pages whenever it changes. Replaces an earlier listener. */
	watchPageCount(listener: (count: number) => void): void {
		this.#sockets.watchCount(listener);
	}

	async close(): Promise<void> {
		this.#sockets.close();
		this.#server.closeAllConnections();
		await new Promise((resolve) => this.#server.close(resolve));
	}

	#serve(request: IncomingMessage, response: ServerResponse): void {
		request.resume(); // discard the body
		const url = parseRequestUrl(request);
		const status = this.#rejectionStatus(request, url);
		if (status !== null) this.#sendError(response, status);
		else if (url !== null) this.#route(request, response, url);
	}

	#rejectionStatus(request: IncomingMessage, url: URL | null): ErrorStatus | null {
		if (!this.#access.isOurHost(request)) return 421;
		if (request.method !== "GET" && request.method !== "HEAD") return 405;
		if (!this.#access.isOurOrigin(request, { required: false })) return 403;
		if (url === null) return 400;
		return isLoginUrl(url) || this.#access.isAuthenticated(request) ? null : 403;
	}

	#route(request: IncomingMessage, response: ServerResponse, url: URL): void {
		const ticket = /^\/files\/([A-Za-z0-9_-]{16,64})$/.exec(url.pathname)?.[1];
		const file = this.#files.get(url.pathname);
		if (isLoginUrl(url)) this.#logIn(request, response, url.searchParams.get("token") ?? "");
		else if (ticket !== undefined) this.#download(request, response, ticket);
		else if (file !== undefined) this.#servePageFile(request, response, file);
		else if (url.pathname === "/favicon.ico")
			response.writeHead(204, securityHeaders(this.#host)).end(); // browsers request it automatically
		else this.#sendError(response, 404);
	}

	/** A used token is accepted from a browser that has the cookie, because the URL stays in its history. */
	#logIn(request: IncomingMessage, response: ServerResponse, token: string): void {
		const cookies = request.method === "GET" ? this.#access.exchange(token, request) : null;
		if (cookies === null && !this.#access.isAuthenticated(request)) {
			this.#sendError(response, 403);
			return;
		}
		response.writeHead(303, {
			...securityHeaders(this.#host),
			"Set-Cookie": [...(cookies ?? [])],
			Location: "/",
			"Cache-Control": "no-store",
		});
		response.end();
		if (cookies !== null) this.#onLogin();
	}

	#servePageFile(request: IncomingMessage, response: ServerResponse, file: PageFile): void {
		const body = readPageFile(file);
		response.writeHead(200, {
			...securityHeaders(String(request.headers.host)),
			"Content-Type": file.mediaType,
			"Content-Length": body.length,
			"Cache-Control": file.isHashed ? "private, max-age=31536000, immutable" : "no-store",
		});
		response.end(request.method === "HEAD" ? undefined : body);
	}

	#download(request: IncomingMessage, response: ServerResponse, ticket: string): void {
		let download: ReturnType<LabService["files"]["get"]>;
		try {
			download = this.#service.files.get(ticket);
		} catch {
			this.#sendError(response, 404);
			return;
		}
		response.writeHead(200, {
			...securityHeaders(this.#host),
			"Content-Type": "application/octet-stream",
			"Content-Length": download.bytes,
			"Content-Disposition": `attachment; filename*=UTF-8''${encodeURIComponent(download.name)}`,
			"Cache-Control": "no-store",
		});
		if (request.method === "HEAD") {
			response.end();
			return;
		}
		// an aborted download is not an error
		pipeline(createReadStream(download.path, { end: Math.max(0, download.bytes - 1) }), response, () => {});
	}

	#upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
		socket.on("error", () => socket.destroy());
		const status = this.#upgradeRejectionStatus(request);
		if (status === null) {
			this.#sockets.accept(request, socket, head);
			return;
		}
		socket.end(`HTTP/1.1 ${status} ${statusTexts[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
	}

	#upgradeRejectionStatus(request: IncomingMessage): ErrorStatus | null {
		if (!this.#access.isOurHost(request)) return 421;
		if (!this.#access.isOurOrigin(request, { required: true })) return 403;
		if (!this.#access.isAuthenticated(request)) return 403;
		if (parseRequestUrl(request)?.pathname !== "/lab") return 404;
		return this.#sockets.isFull ? 503 : null;
	}

	#sendError(response: ServerResponse, status: ErrorStatus): void {
		const text = userMessages[status] ?? statusTexts[status];
		response.writeHead(status, {
			...securityHeaders(this.#host),
			"Content-Type": "text/plain; charset=utf-8",
			"Cache-Control": "no-store",
		});
		response.end(`${text}\n`);
	}
}

/** True for the printed URL, which carries a token. */
function isLoginUrl({ pathname, searchParams }: URL): boolean {
	return pathname === "/" && searchParams.has("token");
}

/** @returns null unless the request target is a valid absolute path */
function parseRequestUrl({ url }: IncomingMessage): URL | null {
	if (url === undefined || !url.startsWith("/") || url.startsWith("//")) return null;
	try {
		return new URL(url, "http://host");
	} catch {
		return null; // malformed
	}
}

function listenError(error: NodeJS.ErrnoException, { port, address }: WebHostOptions): QuorateError {
	if (error.code === "EADDRNOTAVAIL")
		return new QuorateError("usage", `${address} is not an address of this computer`, {
			advice: "Example: --address 192.168.1.5",
		});
	const reason =
		error.code === "EADDRINUSE"
			? "is in use"
			: error.code === "EACCES"
				? "is reserved for administrators"
				: `cannot be used (${error.code})`;
	return new QuorateError("usage", `Port ${port} of ${address} ${reason}`, {
		advice: "Use another port with --port. Without --port, Quorate selects a free one.",
	});
}

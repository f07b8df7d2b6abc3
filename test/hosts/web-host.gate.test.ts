// Also runs under Wine.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { request as httpRequest, type IncomingHttpHeaders } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { WebSocket } from "ws";
import { contractVersion } from "../../src/contract/calls.ts";
import { type LabFrame, readLabFrame, writeFrame } from "../../src/contract/frames.ts";
import { windowFrameBytesMax } from "../../src/contract/limits.ts";
import { openWebLab, type WebLab } from "../../src/main/server/web-lab.ts";

let folder: string;
let lab: WebLab;
let baseUrl: URL;
let cookie: string;
let loginCount = 0;

interface HttpResponse {
	readonly status: number;
	readonly headers: IncomingHttpHeaders;
	readonly body: string;
}

/** Sends the path verbatim, without normalising dot segments. */
function request(
	path: string,
	{ method = "GET", headers = {} }: { readonly method?: string; readonly headers?: Record<string, string> } = {},
): Promise<HttpResponse> {
	return new Promise((resolve, reject) => {
		const outgoing = httpRequest(
			{ host: baseUrl.hostname, port: baseUrl.port, path, method, headers: { ...headers } },
			(response) => {
				let body = "";
				response.setEncoding("utf8").on("data", (text) => {
					body += text;
				});
				response.on("end", () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body }));
			},
		);
		outgoing.on("error", reject);
		outgoing.end();
	});
}

const withCookie = (headers: Record<string, string> = {}): { readonly headers: Record<string, string> } => ({
	headers: { cookie, ...headers },
});

/** Opens a WebSocket. Resolves to the HTTP status if the upgrade is rejected. */
function tryUpgrade(headers: Record<string, string>, path = "/lab"): Promise<WebSocket | number> {
	return new Promise((resolve, reject) => {
		const socket = new WebSocket(`ws://${baseUrl.host}${path}`, { headers });
		socket.on("open", () => resolve(socket));
		socket.on("unexpected-response", (_, response) => {
			resolve(response.statusCode ?? 0);
			socket.terminate();
		});
		socket.on("error", (error) => (/Unexpected server response/.test(error.message) ? undefined : reject(error)));
	});
}

async function openSocket(): Promise<WebSocket> {
	const socket = await tryUpgrade({ cookie, origin: `http://${baseUrl.host}` });
	if (typeof socket === "number") throw new Error(`refused with ${socket}`);
	return socket;
}

function nextFrame(socket: WebSocket): Promise<LabFrame> {
	return new Promise((resolve) => socket.once("message", (data: Buffer) => resolve(readLabFrame(data))));
}

function waitForClose(socket: WebSocket): Promise<number> {
	return new Promise((resolve) => socket.once("close", resolve));
}

beforeAll(async () => {
	folder = mkdtempSync(join(tmpdir(), "quorate-web-"));
	mkdirSync(join(folder, "page", "assets"), { recursive: true });
	writeFileSync(join(folder, "page", "index.html"), "<!doctype html><title>Quorate</title>");
	writeFileSync(join(folder, "page", "assets", "main.js"), "0;");
	writeFileSync(join(folder, "secret.txt"), "secret");
	lab = await openWebLab({
		libraryFolder: join(folder, "library"),
		pageFolder: join(folder, "page"),
		onLogin: () => loginCount++,
	});
	baseUrl = new URL(lab.host.url);
	const { status, headers } = await request(`${baseUrl.pathname}${baseUrl.search}`);
	expect(status).toBe(303);
	cookie = String(headers["set-cookie"]?.[0]).split(";")[0] ?? "";
});

afterAll(async () => {
	await lab.close();
	rmSync(folder, { recursive: true, force: true });
});

describe("the printed URL", () => {
	test("is on the loopback interface", () => {
		expect(baseUrl.hostname).toBe("127.0.0.1");
	});

	test("has a single-use token", async () => {
		expect((await request(`/${baseUrl.search}`)).status).toBe(403);
		expect((await request(`/${baseUrl.search}`, withCookie())).status).toBe(303);
	});

	test("sets an HttpOnly, SameSite=Lax cookie", async () => {
		const { headers } = await request(`/${new URL(lab.host.url).search}`);
		expect(headers["set-cookie"]?.[0]).toMatch(/; HttpOnly; SameSite=Lax; Path=\/$/);
		expect(headers.location).toBe("/");
	});

	test("gets a new token after use, and the host reports the login", async () => {
		const loginCountBefore = loginCount;
		const { search } = new URL(lab.host.url);
		await request(`/${search}`);
		expect(loginCount).toBe(loginCountBefore + 1);
		expect(new URL(lab.host.url).search).not.toBe(search);
		await request(`/${search}`, withCookie());
		expect(loginCount).toBe(loginCountBefore + 1);
	});

	test.each([
		["empty", ""],
		["short", "x"],
		["NUL", "%00"],
		["long", "a".repeat(4_000)],
	])("a guessed token is rejected: %s", async (_, token) => {
		const { status, headers } = await request(`/?token=${token}`);
		expect(status).toBe(403);
		expect(headers["set-cookie"]).toBeUndefined();
	});
});

describe("an unauthorised page", () => {
	test.each(["/", "/index.html", "/assets/main.js", "/lab", "/files/aaaaaaaaaaaaaaaaaaaaaaaa"])(
		"gets nothing at %s without the cookie",
		async (path) => {
			const { status, body } = await request(path);
			expect(status).toBe(403);
			expect(body).not.toContain("<title>");
		},
	);

	test.each(["evil.example", "evil.example:80", "127.0.0.1", "127.0.0.1:1", "[::1]:80", "."])(
		"cannot use a foreign Host header (DNS rebinding): %j",
		async (host) => {
			expect((await request("/", withCookie({ host }))).status).toBe(421);
			expect(await tryUpgrade({ cookie, origin: `http://${baseUrl.host}`, host })).toBe(421);
		},
	);

	test.each(["http://evil.example", "null", "https://127.0.0.1", "http://127.0.0.1:1", "file://"])(
		"cannot open the socket or fetch files from another origin: %s",
		async (origin) => {
			expect(await tryUpgrade({ cookie, origin })).toBe(403);
			expect((await request("/", withCookie({ origin }))).status).toBe(403);
		},
	);

	test("a socket needs an origin, the cookie and the right path", async () => {
		expect(await tryUpgrade({ cookie })).toBe(403);
		expect(await tryUpgrade({ origin: `http://${baseUrl.host}` })).toBe(403);
		expect(await tryUpgrade({ cookie: `${cookie.slice(0, -1)}!`, origin: `http://${baseUrl.host}` })).toBe(403);
		expect(await tryUpgrade({ cookie, origin: `http://${baseUrl.host}` }, "/other")).toBe(404);
	});

	test.each(["POST", "PUT", "DELETE", "OPTIONS", "PATCH"])("%s is not allowed", async (method) => {
		expect((await request("/", { method, ...withCookie() })).status).toBe(405);
	});
});

describe("files", () => {
	test("the page has a strict content security policy", async () => {
		const { status, headers, body } = await request("/", withCookie());
		expect([status, body]).toEqual([200, "<!doctype html><title>Quorate</title>"]);
		expect(headers["content-security-policy"]).toContain("default-src 'none'; script-src 'self'; style-src 'self'");
		expect(headers["content-security-policy"]).not.toMatch(/unsafe|\*/);
		expect(headers).toMatchObject({
			"x-content-type-options": "nosniff",
			"x-frame-options": "DENY",
			"referrer-policy": "no-referrer",
		});
	});

	test.each([
		"/../secret.txt",
		"/assets/../../secret.txt",
		"/%2e%2e/secret.txt",
		"/..%2fsecret.txt",
		"/assets/..%5c..%5csecret.txt",
		"//secret.txt",
		"/assets/main.js/../../../secret.txt",
		"/assets/main.js%00",
		"/assets/",
		"/constructor",
		"/__proto__",
		"http://127.0.0.1/secret.txt",
	])("path traversal is rejected: %s", async (path) => {
		const { status, body } = await request(path, withCookie());
		expect([400, 404]).toContain(status);
		expect(body).not.toContain("secret\n");
	});

	test("a generated file is downloaded by its ticket", async () => {
		const { ticket } = lab.service.files.addDownloadFromBytes(new TextEncoder().encode("hello"), {
			name: '../ü".html',
			mediaType: "text/html",
		});
		const { status, headers, body } = await request(`/files/${ticket}`, withCookie());
		expect([status, body]).toEqual([200, "hello"]);
		expect(headers["content-type"]).toBe("application/octet-stream");
		expect(headers["content-disposition"]).toBe("attachment; filename*=UTF-8''-%C3%BC-.html");
		expect((await request(`/files/${ticket.slice(1)}a`, withCookie())).status).toBe(404);
	});

	test("a malformed request gets status 400, and the host keeps serving", async () => {
		const rawResponse = await new Promise<string>((resolve) => {
			const socket = connect(Number(baseUrl.port), baseUrl.hostname, () => socket.write("\0\x01\x02 / HTTP/9\r\n\r\n"));
			let text = "";
			socket.on("data", (data) => {
				text += data.toString("latin1");
			});
			socket.on("close", () => resolve(text));
		});
		expect(rawResponse).toMatch(/^HTTP\/1\.1 400/);
		expect((await request("/", withCookie())).status).toBe(200);
	});
});

describe("the socket", () => {
	test("answers the handshake and then calls", async () => {
		const socket = await openSocket();
		const welcome = nextFrame(socket);
		socket.send(writeFrame({ kind: "hello", contractVersion }));
		expect(await welcome).toMatchObject({ kind: "welcome", host: "web", hasOpenDialog: false });
		const reply = nextFrame(socket);
		socket.send(writeFrame({ kind: "call", id: 1, call: "runs.list", request: {} }));
		expect(await reply).toEqual({ kind: "reply", id: 1, reply: { runs: [] } });
		socket.terminate();
	});

	test("closes only the connection that sent an oversized frame", async () => {
		const good = await openSocket();
		const bad = await openSocket();
		const ended = waitForClose(bad);
		bad.send(new Uint8Array(windowFrameBytesMax + 1));
		expect(await ended).toBe(1009);
		const rejection = nextFrame(good);
		good.send(new Uint8Array([0xc1]));
		expect(await rejection).toMatchObject({ kind: "refusal", id: 0, error: { code: "request-invalid" } });
		good.terminate();
	});

	test("closes on a text frame", async () => {
		const socket = await openSocket();
		const ended = waitForClose(socket);
		socket.send("hello");
		expect(await ended).toBe(1003);
	});
});

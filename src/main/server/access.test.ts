import type { IncomingMessage } from "node:http";
import { describe, expect, test } from "vitest";
import { AccessControl } from "./access.ts";

/** Minimal browser cookie store for one host name, shared by all its ports. */
class CookieJar {
	readonly #cookies = new Map<string, string>();

	get size(): number {
		return this.#cookies.size;
	}

	request(headers: IncomingMessage["headers"] = {}): IncomingMessage {
		const cookie = [...this.#cookies].map(([name, value]) => `${name}=${value}`).join("; ");
		return { headers: { ...headers, ...(cookie === "" ? {} : { cookie }) } } as IncomingMessage;
	}

	store(setCookies: readonly string[] | null): void {
		for (const line of setCookies ?? []) {
			const [, name = "", value = "", attributes = ""] = /^([^=]+)=([^;]*)(.*)$/.exec(line) ?? [];
			if (/Max-Age=0/.test(attributes)) this.#cookies.delete(name);
			else this.#cookies.set(name, value);
		}
	}
}

const firstPort = 40_000;
const accessAt = (port: number): AccessControl => new AccessControl([`127.0.0.1:${port}`], port, () => port);

describe("session cookies", () => {
	test("stay bounded over many server starts, and the latest 16 remain valid", () => {
		const jar = new CookieJar();
		jar.store(["username-8888=another program's; Path=/"]);
		const servers = Array.from({ length: 300 }, (_, i) => accessAt(firstPort + i));
		for (const access of servers) {
			jar.store(access.exchange(access.token, jar.request()));
			expect(access.isAuthenticated(jar.request())).toBe(true);
			expect(jar.size).toBeLessThanOrEqual(17);
		}
		expect(servers.slice(-16).every((access) => access.isAuthenticated(jar.request()))).toBe(true);
		expect(jar.request().headers.cookie).toContain("username-8888=");
	});

	test("in the old format without a timestamp are evicted first and do not block login", () => {
		const jar = new CookieJar();
		jar.store(Array.from({ length: 170 }, (_, i) => `quorate-${i + 1}=${"x".repeat(43)}; Path=/`));
		const access = accessAt(firstPort);
		jar.store(access.exchange(access.token, jar.request()));
		expect(access.isAuthenticated(jar.request())).toBe(true);
		expect(jar.size).toBe(16);
	});

	test("authenticate two browsers with one server, but not with a later server on the same port", () => {
		const access = accessAt(firstPort);
		const jars = [new CookieJar(), new CookieJar()];
		for (const jar of jars) jar.store(access.exchange(access.token, jar.request()));
		expect(jars.map((jar) => access.isAuthenticated(jar.request()))).toEqual([true, true]);
		expect(accessAt(firstPort).isAuthenticated(jars[0]?.request() as IncomingMessage)).toBe(false);
	});
});

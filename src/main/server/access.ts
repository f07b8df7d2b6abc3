/**
 * Authentication for the web host. The printed URL contains a one-time token, which is exchanged for a session cookie.
 * The Host header is checked against DNS rebinding, and the Origin header against cross-site WebSockets.
 * Browsers send cookies to every port of a host, so the cookie name includes the port, and each server expires the
 * oldest cookies of other instances. The cookie is `SameSite=Lax`: links from other pages work, but cross-site frames,
 * scripts and forms are sent without it. Prefixes such as `__Host-` require `Secure`, which not every browser accepts
 * over plain HTTP.
 * @source RFC 6265, 8.5 (ports); RFC 6265bis, 4.1.2.7 (SameSite), 4.1.3 (prefixes)
 */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";

const tokenBytes = 32;
const sessionsMax = 64;
/** Quorate cookies per browser, including this server's. */
const cookiesMax = 16;

/** Constant-time comparison. */
function safeEqual(a: string, b: string): boolean {
	const hash = (text: string): Buffer => createHash("sha256").update(text).digest();
	return timingSafeEqual(hash(a), hash(b));
}

function newSecret(): string {
	return randomBytes(tokenBytes).toString("base64url");
}

export class AccessControl {
	readonly #cookieName: string;
	readonly #hosts: ReadonlySet<string>;
	readonly #origins: ReadonlySet<string>;
	readonly #now: () => number;
	#token = newSecret();
	/** Valid cookie values, oldest first. */
	#secrets: string[] = [];

	/** @param hosts accepted values of the Host header, such as `127.0.0.1:8080` */
	constructor(hosts: readonly string[], port: number, now: () => number = Date.now) {
		this.#hosts = new Set(hosts);
		this.#origins = new Set(hosts.map((host) => `http://${host}`));
		this.#cookieName = `${cookiePrefix}${port}`;
		this.#now = now;
	}

	/** The current one-time token; replaced after each use. */
	get token(): string {
		return this.#token;
	}

	isOurHost(request: IncomingMessage): boolean {
		return this.#hosts.has((request.headers.host ?? "").toLowerCase());
	}

	/** Cross-origin requests carry an Origin header; navigations and old clients may omit it. */
	isOurOrigin(request: IncomingMessage, { required }: { readonly required: boolean }): boolean {
		const { origin } = request.headers;
		if (origin === undefined) return !required;
		return this.#origins.has(origin.toLowerCase());
	}

	/** Exchanges the token for a cookie. @returns the `Set-Cookie` values; null if the token is invalid */
	exchange(token: string, request: IncomingMessage): readonly string[] | null {
		if (!safeEqual(token, this.#token)) return null;
		this.#token = newSecret();
		const secret = `${this.#now().toString(36)}.${newSecret()}`;
		this.#secrets = [...this.#secrets, secret].slice(-sessionsMax);
		return [
			`${this.#cookieName}=${secret}; ${cookieAttributes}`,
			...this.#excessCookies(request).map((name) => `${name}=; Max-Age=0; ${cookieAttributes}`),
		];
	}

	isAuthenticated(request: IncomingMessage): boolean {
		const cookies = parseCookies(request).filter(([name]) => name === this.#cookieName);
		// Compare with every secret, so that timing does not reveal which one matched.
		return cookies.reduce(
			(anyMatch, [, value]) =>
				this.#secrets.reduce((matches, secret) => safeEqual(value, secret) || matches, false) || anyMatch,
			false,
		);
	}

	/** Names of other instances' cookies beyond `cookiesMax`, the oldest ones. */
	#excessCookies(request: IncomingMessage): readonly string[] {
		const others = parseCookies(request).filter(([name]) => name.startsWith(cookiePrefix) && name !== this.#cookieName);
		return others
			.sort(([, a], [, b]) => issuedAtMs(b) - issuedAtMs(a))
			.slice(cookiesMax - 1)
			.map(([name]) => name);
	}
}

const cookiePrefix = "quorate-";
const cookieAttributes = "HttpOnly; SameSite=Lax; Path=/";

function parseCookies({ headers }: IncomingMessage): readonly (readonly [name: string, value: string])[] {
	return (headers.cookie ?? "").split(";").flatMap((part) => {
		const separator = part.indexOf("=");
		return separator > 0 ? [[part.slice(0, separator).trim(), part.slice(separator + 1).trim()] as const] : [];
	});
}

/** Issue time encoded in a cookie value; 0 if it has none. */
function issuedAtMs(value: string): number {
	const [time = "", secret] = value.split(".");
	return secret === undefined ? 0 : Number.parseInt(time, 36) || 0;
}

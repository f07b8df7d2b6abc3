import { describe, expect, test } from "vitest";
import { pageHeaders, securityHeaders } from "./headers.ts";

/** Parses a Content Security Policy into its directives. */
function parseDirectives(policy: string | undefined): { readonly [name: string]: string } {
	const parts = (policy ?? "").split("; ").map((part) => part.split(" "));
	return Object.fromEntries(parts.map(([name = "", ...sources]) => [name, sources.join(" ")]));
}

/** Compared in full, so that an added source or a missing directive fails the test. */
const baseDirectives = {
	"default-src": "'none'",
	"script-src": "'self'",
	"style-src": "'self'",
	"img-src": "'self' data: blob:",
	"font-src": "'self'",
	"base-uri": "'none'",
	"form-action": "'none'",
	"frame-ancestors": "'none'",
};

describe("Content Security Policy", () => {
	test("in a browser allows only the page's own files and socket, and forbids framing", () => {
		const headers = securityHeaders("127.0.0.1:8080");
		expect(parseDirectives(headers["Content-Security-Policy"])).toEqual({
			...baseDirectives,
			"connect-src": "'self' ws://127.0.0.1:8080",
		});
		expect(headers).toMatchObject({
			"Cross-Origin-Opener-Policy": "same-origin",
			"Cross-Origin-Embedder-Policy": "require-corp",
			"Cross-Origin-Resource-Policy": "same-origin",
			"Referrer-Policy": "no-referrer",
			"X-Content-Type-Options": "nosniff",
			"X-Frame-Options": "DENY",
		});
		for (const feature of ["camera", "microphone", "geolocation", "usb", "serial"])
			expect(headers["Permissions-Policy"]).toContain(`${feature}=()`);
	});

	test("in the desktop app allows only the page's own files", () => {
		expect(parseDirectives(pageHeaders()["Content-Security-Policy"])).toEqual({
			...baseDirectives,
			"connect-src": "'self'",
		});
	});
});

/** Security headers that isolate the page from all other origins. */

const policy = [
	"default-src 'none'",
	"script-src 'self'",
	"style-src 'self'",
	"img-src 'self' data: blob:",
	"font-src 'self'",
	"base-uri 'none'",
	"form-action 'none'",
	"frame-ancestors 'none'",
];

/** For the page in Electron, which communicates only through its preload script. */
export function pageHeaders(): { readonly [header: string]: string } {
	return {
		"Content-Security-Policy": [...policy, "connect-src 'self'"].join("; "),
		"Cross-Origin-Opener-Policy": "same-origin",
		"Referrer-Policy": "no-referrer",
		"X-Content-Type-Options": "nosniff",
	};
}

/**
 * For every response of the web host. @param host such as `127.0.0.1:8080`; named explicitly because `'self'` does not
 * cover WebSockets in every browser
 */
export function securityHeaders(host: string): { readonly [header: string]: string } {
	return {
		...pageHeaders(),
		"Content-Security-Policy": [...policy, `connect-src 'self' ws://${host}`].join("; "),
		"Cross-Origin-Embedder-Policy": "require-corp",
		"Cross-Origin-Resource-Policy": "same-origin",
		"Permissions-Policy": "camera=(), microphone=(), geolocation=(), usb=(), serial=()",
		"X-Frame-Options": "DENY",
	};
}

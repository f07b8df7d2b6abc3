/** Vite's configuration of the page, for the build and for `npm run dev`. */
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { pageParsers } from "./lazy-parsers.ts";
import { manual } from "./manual.ts";
import { browserCheck, buildTarget, oldestVersions } from "./supported-browsers.ts";
import { licenseListName } from "./third-party-notices.mjs";

/** The page may load its own files and nothing else: no inline script, no eval, no network. */
const contentSecurityPolicy = [
	"default-src 'none'",
	"script-src 'self'",
	"style-src 'self'",
	"img-src 'self' data:",
	"font-src 'self'",
	"connect-src 'self'",
	"base-uri 'none'",
	"form-action 'none'",
].join("; ");

/** Build only: the development server injects a script that the policy would block. */
function contentSecurity(): Plugin {
	return {
		name: "quorate:content-security",
		apply: "build",
		transformIndexHtml: () => [
			{
				tag: "meta",
				attrs: { "http-equiv": "Content-Security-Policy", content: contentSecurityPolicy },
				injectTo: "head-prepend",
			},
		],
	};
}

/** The check is a file, because the policy forbids inline scripts. */
const checkBrowser: Plugin = {
	name: "quorate:check-browser",
	apply: "build",
	buildStart() {
		this.emitFile({ type: "asset", fileName: "check-browser.js", source: browserCheck() });
	},
	transformIndexHtml: () => [{ tag: "script", attrs: { src: "./check-browser.js" }, injectTo: "body" }],
};

export const rendererConfig = {
	plugins: [react(), contentSecurity(), checkBrowser, pageParsers(), manual()],
	// msgpackr's default build may use `new Function`, which the policy forbids.
	resolve: { alias: { "msgpackr/pack": "msgpackr/index-no-eval", "msgpackr/unpack": "msgpackr/index-no-eval" } },
	build: {
		// electron-vite accepts only Chrome here. The other browsers lack none of its syntax.
		target: `chrome${oldestVersions.chrome}`,
		cssTarget: buildTarget,
		// The page is served locally, so a large chunk needs no warning.
		chunkSizeWarningLimit: 5_120,
		minify: true,
		license: { fileName: licenseListName("page") },
	},
};

/** Vite's configuration of the page, for the build and for `npm run dev`. */
import { resolve } from "node:path";
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { rootDirectory } from "./build-state.mjs";
import { pageParsers } from "./lazy-parsers.ts";
import { manual } from "./manual.ts";
import { browserCheck, buildTarget, oldestVersions } from "./supported-browsers.ts";
import { licenseListName } from "./third-party-notices.ts";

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

/** Compiles JSX for src/renderer/jsx-runtime.ts. It needs the aliases of `rendererConfig`. */
export const reactPlugin = (): Plugin[] => react({ jsxImportSource: "quorate-jsx" });

const alias = [
	{ find: /^quorate-jsx(\/.*)?$/, replacement: resolve(rootDirectory, "src/renderer/jsx-runtime.ts") },
	// msgpackr's default build may use `new Function`, which the policy forbids.
	{ find: /^msgpackr\/(un)?pack$/, replacement: "msgpackr/index-no-eval" },
];

export const rendererConfig = {
	plugins: [reactPlugin(), contentSecurity(), checkBrowser, pageParsers(), manual()],
	resolve: { alias },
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

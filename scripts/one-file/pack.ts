/** Packs the one-file page from its bundles, the resources and the files of the main build. */
import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { constants, zstdCompressSync } from "node:zlib";
import { normalizePath } from "vite";
import { type ArchiveIndex, pageEndId, renderPage } from "../../src/main/files/page-html.ts";
import { pageFiles, windowFolder } from "../../src/main/one-file/page-protocol.ts";
import { assert } from "../../src/shared/errors.ts";
import { rootDirectory } from "../build-state.mjs";
import { quickJsLicense } from "../sandbox/engine-assets.ts";
import { browserCheck } from "../supported-browsers.ts";
import { formatNotices, noticesFileName } from "../third-party-notices.ts";
import { bundleLoader, bundleWindow, bundleWorker } from "./bundles.ts";

type Files = { [path: string]: string | Uint8Array };

/** The window spans the whole archive, so the code that the scripts share is stored once. */
const compression = {
	[constants.ZSTD_c_compressionLevel]: 15,
	[constants.ZSTD_c_windowLog]: 25,
	[constants.ZSTD_c_enableLongDistanceMatching]: 1,
};

const read = (path: string): Buffer => readFileSync(join(rootDirectory, path));

function readFiles(folder: string, pattern: RegExp, readOne: (path: string) => Files[string] = read): Files {
	const paths = readdirSync(join(rootDirectory, folder), { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile())
		.map((entry) => normalizePath(relative(rootDirectory, join(entry.parentPath, entry.name))))
		.filter((path) => pattern.test(path));
	return Object.fromEntries(paths.sort().map((path) => [path, readOne(path)]));
}

function packArchive(files: Files): string {
	const index: ArchiveIndex = Object.entries(files).map(([path, content]) => [path, Buffer.byteLength(content)]);
	const contents = Buffer.concat(Object.values(files).map((content) => Buffer.from(content)));
	const zstd = read("node_modules/@bokuweb/zstd-wasm/dist/web/zstd.wasm");
	const parts = [Buffer.from(JSON.stringify(index)), zstd, zstdCompressSync(contents, { params: compression })];
	return parts.map((part) => part.toString("base64")).join(" ");
}

/** Names no address, not even the page's own. Workers inherit it. */
function createPolicy(scripts: readonly string[], styles: readonly string[]): string {
	const allow = (text: string): string => `'sha256-${hash("sha256", text, "base64")}'`;
	return [
		"default-src 'none'",
		`script-src ${scripts.map(allow).join(" ")} 'wasm-unsafe-eval'`,
		`style-src ${styles.map(allow).join(" ")}`,
		"worker-src blob:",
		"img-src data: blob:",
		"font-src data:",
		"base-uri 'none'",
		"form-action 'none'",
	].join("; ");
}

/** Runs in any browser. A file that was cut off may have no loader that could say so. */
const check = `var startMessage = document.querySelector(".page-message");
startMessage.textContent = "Quorate is starting\\u2026";
addEventListener("load", function () {
	if (!document.getElementById("${pageEndId}")) startMessage.textContent = "This file is incomplete. Download it again.";
});
${browserCheck(["WebAssembly", "Worker"])}`;

/** What the WebAssembly modules contain besides their packages' code. */
const compiledLicenses = Object.entries({
	zstd: "Zstandard",
	sqlite: "SQLite",
	emscripten: "Emscripten",
	musl: "musl",
}).map(([file, name]) => ({
	name,
	version: "in WebAssembly",
	text: read(`scripts/sandbox/python/licenses/${file}.txt`).toString().trim(),
}));

/** Needs a current out/. @returns the page's HTML */
export async function packPage(): Promise<string> {
	const [loader, window, worker] = await Promise.all([bundleLoader(), bundleWindow(), bundleWorker()]);
	assert(!/<\/script|<!--/i.test(loader.script), "the loader can be an inline script");
	const style = read("src/main/one-file/page.css").toString();
	const licenses = [...window.licenses, ...worker.licenses, quickJsLicense(), ...compiledLicenses];
	const archive = packArchive({
		"package.json": JSON.stringify({ version: JSON.parse(read("package.json").toString()).version }),
		[pageFiles.workerScript]: worker.script,
		...Object.fromEntries(Object.entries(window.scripts).map(([name, code]) => [windowFolder + name, code])),
		[pageFiles.windowStyle]: window.style,
		[pageFiles.sqlite]: read("node_modules/@sqlite.org/sqlite-wasm/dist/sqlite3.wasm"),
		[`out/renderer/${noticesFileName}`]: formatNotices(licenses),
		...readFiles("resources", /^resources\/(labs|lessons|programs)\//),
		...readFiles("out/main", /\/(quickjs-\d+\.wasm|file-summaries\.json)$/),
		// The lab service looks for its threads' files, but the page needs only their names.
		...readFiles("out/main", /(-thread\.js|\/parts\.json)$/, () => ""),
		...readFiles("out/renderer/docs", /\.(json|png)$/),
	});
	const policy = createPolicy([check, loader.script, ...Object.values(window.scripts)], [style, window.style]);
	return renderPage({ policy, style, check, loader: loader.script, archive });
}

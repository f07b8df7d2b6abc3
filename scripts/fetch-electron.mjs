/**
 * Downloads the Electron binary with Electron's own downloader, reports progress, and times out only when the transfer
 * stalls. The archive goes to the downloader's cache, where Electron's install script finds it. A failed download
 * leaves nothing behind, so the next start retries.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** Short, because a firewall may never answer and the user is waiting for the window. */
const firstByteTimeoutMs = 15_000;
const stallTimeoutMs = 60_000;
const bytesInMegabyte = 1_000_000;
/** Progress step when the output is not a terminal, where each report takes a line. */
const percentStep = 10;

/**
 * @typedef {(details: object) => Promise<string>} Download
 * @typedef {{ readonly transferred: number, readonly total: number | null }} Progress
 */

/**
 * @param {string} folder root of the `electron` package
 * @returns {Promise<Download>} the downloader that this package depends on
 */
async function loadDownloader(folder) {
	const path = createRequire(join(folder, "install.js")).resolve("@electron/get");
	return (await import(pathToFileURL(path).href)).downloadArtifact;
}

/**
 * The artifact that Electron's install script requests. Must match, or the script misses the cache.
 * @param {string} folder
 */
function artifactDetails(folder) {
	const { env, platform, arch } = process;
	const read = (/** @type {string} */ name) => JSON.parse(readFileSync(join(folder, name), "utf8"));
	return {
		version: read("package.json").version,
		artifactName: "electron",
		platform: env.ELECTRON_INSTALL_PLATFORM || env.npm_config_platform || platform,
		arch: env.ELECTRON_INSTALL_ARCH || env.npm_config_arch || arch,
		force: env.force_no_cache === "true",
		...(env.electron_config_cache ? { cacheRoot: env.electron_config_cache } : {}),
		...(env.electron_use_remote_checksums || env.npm_config_electron_use_remote_checksums
			? {}
			: { checksums: read("checksums.json") }),
	};
}

/**
 * @param {Pick<NodeJS.WriteStream, "isTTY" | "write">} out
 * @returns {(progress: Progress) => void}
 */
function progressPrinter(out) {
	let printedPercent = -percentStep;
	return ({ transferred, total }) => {
		const percent = total === null ? null : Math.floor((100 * transferred) / Math.max(1, total));
		const step = percent ?? Math.floor(transferred / (percentStep * bytesInMegabyte)) * percentStep;
		if (step === printedPercent || (!out.isTTY && step < printedPercent + percentStep && step !== 100)) return;
		printedPercent = step;
		const megabytes = (/** @type {number} */ bytes) => Math.round(bytes / bytesInMegabyte);
		const text = `quorate: ${megabytes(transferred)} MB${total === null ? "" : ` of ${megabytes(total)} MB (${percent} %)`}`;
		out.write(out.isTTY ? `\r${text}${percent === 100 ? "\n" : ""}` : `${text}\n`);
	};
}

/**
 * @param {string} folder root of the `electron` package
 * @param {{ readonly signal?: AbortSignal, readonly download?: Download, readonly out?: Pick<NodeJS.WriteStream,
 * "isTTY" | "write"> }} [options]
 * @returns {Promise<string | null>} the failure reason; null once the archive is cached
 */
export async function fetchElectron(folder, { signal, download, out = process.stderr } = {}) {
	const stalled = new AbortController();
	const onTimeout = () => stalled.abort(new Error("nothing arrives from the network"));
	let timer = setTimeout(onTimeout, firstByteTimeoutMs);
	const printProgress = progressPrinter(out);
	const onProgress = (/** @type {Progress} */ progress) => {
		clearTimeout(timer);
		timer = setTimeout(onTimeout, stallTimeoutMs);
		printProgress(progress);
	};
	try {
		const details = artifactDetails(folder);
		const signals = signal === undefined ? [stalled.signal] : [stalled.signal, signal];
		const downloadOptions = { quiet: true, getProgressCallback: onProgress, signal: AbortSignal.any(signals) };
		await (download ?? (await loadDownloader(folder)))({ ...details, downloadOptions });
		return null;
	} catch (error) {
		const { message, cause } = /** @type {Error} */ (error);
		return cause instanceof Error ? `${message}: ${cause.message}` : message;
	} finally {
		clearTimeout(timer);
	}
}

/** The built page as an allow-list of files, listed once at start-up, which rules out path traversal. */
import { readdirSync, readFileSync } from "node:fs";
import { extname, join, relative, sep } from "node:path";
import { QuorateError } from "../../shared/errors.ts";

export interface PageFile {
	readonly path: string;
	readonly mediaType: string;
	/** The name contains a content hash, so the file can be cached indefinitely. */
	readonly isHashed: boolean;
}

const mediaTypes: { readonly [extension: string]: string } = {
	".html": "text/html; charset=utf-8",
	".js": "text/javascript; charset=utf-8",
	".css": "text/css; charset=utf-8",
	".svg": "image/svg+xml",
	".png": "image/png",
	".ico": "image/x-icon",
	".json": "application/json",
	".webmanifest": "application/manifest+json",
	".woff2": "font/woff2",
	".md": "text/plain; charset=utf-8",
	".txt": "text/plain; charset=utf-8",
};

/** @returns files by URL path; `/` is an alias of `/index.html` */
export function listPageFiles(folder: string): ReadonlyMap<string, PageFile> {
	const files = new Map<string, PageFile>();
	for (const entry of listEntries(folder)) {
		if (!entry.isFile()) continue;
		const path = join(entry.parentPath, entry.name);
		const mediaType = mediaTypes[extname(entry.name)];
		if (mediaType === undefined) continue;
		const urlPath = `/${relative(folder, path).split(sep).join("/")}`;
		files.set(urlPath, { path, mediaType, isHashed: urlPath.startsWith("/assets/") });
	}
	const page = files.get("/index.html");
	if (page === undefined)
		throw new QuorateError("internal", "The window has not been built", { advice: "Build it with: npm run build" });
	files.set("/", page);
	return files;
}

function listEntries(folder: string) {
	try {
		return readdirSync(folder, { recursive: true, withFileTypes: true });
	} catch {
		return []; // the caller reports that the page is not built
	}
}

export function readPageFile({ path }: PageFile): Buffer {
	return readFileSync(path);
}

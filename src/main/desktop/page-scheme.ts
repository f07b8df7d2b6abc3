/** Serves the built page at `app://quorate/`, which gives it an origin and access only to the files that the user picks. */

import { protocol, type Session } from "electron";
import { pageHeaders } from "../server/headers.ts";
import { listPageFiles, readPageFile } from "../server/static-files.ts";
import type { PickedFiles } from "./picked-files.ts";

const scheme = "app";
const host = "quorate";
export const pageUrl = `${scheme}://${host}/`;

/** Must be called before the app is ready. */
export function registerPageScheme(): void {
	protocol.registerSchemesAsPrivileged([
		{ scheme, privileges: { standard: true, secure: true, supportFetchAPI: true, corsEnabled: false } },
	]);
}

/** @param folder the built page: `out/renderer` */
export function servePage(session: Session, folder: string, picked: PickedFiles): void {
	const files = listPageFiles(folder);
	session.protocol.handle(scheme, async (request) => {
		const url = URL.parse(request.url);
		const path = url?.host === host && request.method === "GET" ? url.pathname : "";
		const content = await picked.take(path);
		// With this type and `nosniff`, a user's file can never run as a script of the page.
		if (content !== null)
			return new Response(content, { headers: { ...pageHeaders(), "Content-Type": "application/octet-stream" } });
		const file = files.get(path);
		if (file === undefined) return new Response(null, { status: 404, headers: pageHeaders() });
		return new Response(new Uint8Array(readPageFile(file)), {
			headers: { ...pageHeaders(), "Content-Type": file.mediaType, "Cache-Control": "no-store" },
		});
	});
}

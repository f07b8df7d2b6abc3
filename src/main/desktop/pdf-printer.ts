/**
 * Prints a self-contained page to PDF, in a sandboxed view without scripts, network or storage. The view is in no
 * window, so it is never shown, and neither gets the menu's actions nor keeps the application running. Runs on
 * Electron's main thread.
 */
import { session as electronSession, type Session, type WebContents, WebContentsView } from "electron";
import { QuorateError } from "../../shared/errors.ts";
import { SerialQueue } from "../../shared/serial-queue.ts";
import { cancelledError } from "../threads/worker-protocol.ts";
import { restrictSession } from "./window.ts";

/** The page is served, because a data URL holds only 2 MB. */
const scheme = "app";
const printedUrl = `${scheme}://print/`;
const headers = {
	"Content-Type": "text/html; charset=utf-8",
	"Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'",
	"Cache-Control": "no-store",
};
const printMsMax = 120_000;

function createOfflineSession(): Session {
	// Without the prefix `persist:`, it is kept only in memory.
	const session = electronSession.fromPartition("print");
	restrictSession(session);
	session.webRequest.onBeforeRequest(({ url }, respond) => respond({ cancel: url !== printedUrl }));
	return session;
}

async function loadAndPrint(contents: WebContents, signal: AbortSignal): Promise<Uint8Array> {
	await contents.loadURL(printedUrl);
	signal.throwIfAborted();
	return contents.printToPDF({
		pageSize: "A4",
		preferCSSPageSize: true,
		printBackground: true,
		generateTaggedPDF: true,
	});
}

export class PdfPrinter {
	readonly #prints = new SerialQueue();
	#session: Session | undefined;

	/**
	 * A cancelled print that has begun finishes unseen. Electron 41 chains all prints on one promise, so closing the view
	 * would make every later print fail (see also electron/electron#29485).
	 * @throws QuorateError `cancelled` as soon as `signal` is aborted
	 */
	print(html: string, signal: AbortSignal): Promise<Uint8Array> {
		if (signal.aborted) return Promise.reject(cancelledError());
		return new Promise((resolve, reject) => {
			signal.addEventListener("abort", () => reject(cancelledError()), { once: true });
			this.#prints.add(() => this.#printNow(html, signal)).then(resolve, reject);
		});
	}

	async #printNow(html: string, signal: AbortSignal): Promise<Uint8Array> {
		signal.throwIfAborted();
		this.#session ??= createOfflineSession();
		const session = this.#session;
		const view = new WebContentsView({
			webPreferences: { session, sandbox: true, contextIsolation: true, javascript: false, spellcheck: false },
		});
		const { webContents } = view;
		const failure = Promise.withResolvers<never>();
		const timer = setTimeout(() => failure.reject(new Error("printing timed out")), printMsMax);
		webContents.once("render-process-gone", (_event, { reason }) =>
			failure.reject(new Error(`the page is gone: ${reason}`)),
		);
		session.protocol.handle(scheme, () => new Response(html, { headers }));
		try {
			return await Promise.race([loadAndPrint(webContents, signal), failure.promise]);
		} catch (cause) {
			throw new QuorateError("internal", "The PDF could not be made", {
				kept: "No file was changed.",
				advice: "Save the report as HTML, and print it from your browser.",
				cause,
			});
		} finally {
			clearTimeout(timer);
			session.protocol.unhandle(scheme);
			// This use of the view keeps it from being garbage collected during the print.
			if (!webContents.isDestroyed()) view.webContents.close();
		}
	}
}

/**
 * Entry of the one-file page. Starts the lab service on a worker and then the window, and connects them through the
 * same bridge as Electron's preload script. Its notices are outside the window, which may not have started.
 */

import { QuorateError } from "../../shared/errors.ts";
import { launch } from "../../teaching/platform/scorm.ts";
import { type FileContents, pageEndId } from "../files/page-html.ts";
import { findPlatformApi } from "./find-platform.ts";
import { type FromService, pageFiles, type ServiceStart, type StorageProblem, windowFolder } from "./page-protocol.ts";
import { createBlobUrl, startWorker } from "./start-worker.ts";
import { storageNameOf } from "./storage-name.ts";
import { renderBarePage, unpackPayload, unpackProgram } from "./unpack-page.ts";
import { addElement, createRequire } from "./window-chunks.ts";
import { isWebAssemblyAllowed } from "./zstd.ts";

const storageNotices: { readonly [Problem in StorageProblem]: string } = {
	unavailable:
		window.origin === "null" && window.self !== window.top
			? "The frame around this page does not let Quorate save your work, and may block downloads too. Before you begin, ask your teacher to let this page open in a new window."
			: "This browser does not let Quorate save your work. Download it before you close or reload this page.",
	full: "The browser's storage is full, so your latest work is not saved. Download it now, or delete some sessions and empty the trash.",
	otherTab: "Quorate is already open in another tab or window. Carry on there, or close it to continue here.",
	slow: "Quorate is waiting for the browser's storage. If you have Quorate open in other tabs, close them.",
};
/** Long enough for the browser to ask the user where to save. */
const downloadLifetimeMs = 600_000;

let hasStarted = false;

function showNotice(text: string, problem: StorageProblem | null = null): void {
	const notice = document.getElementById("page-notice");
	notice?.replaceChildren(text);
	notice?.setAttribute("data-problem", problem ?? "");
}

/** The check of the browser also removes the window's element when it fails. */
const canStart = (): boolean => document.getElementById("root") !== null;

/** Shows the text in place of the window. */
function refuseToStart(text: string): void {
	document.getElementById("root")?.remove();
	document.getElementById("page-notice")?.classList.add("page-message");
	showNotice(text);
}

function showForbidden(feature: string): void {
	refuseToStart(
		`Quorate cannot start, because this site's content security policy forbids ${feature}. Please tell your teacher or the site's administrator.`,
	);
}

function showFailure(error: Error): void {
	const { message } = error;
	if (hasStarted)
		showNotice(`Something went wrong in Quorate. Download your work, then reload this page. (${message})`);
	else if (error instanceof QuorateError) refuseToStart(`${message} ${error.advice}`);
	else if (canStart()) refuseToStart(`Quorate could not start. Download this file again. (${message})`);
}

/** A forbidden worker fails without a reason. Other violations may be those of an extension. */
function onViolation({ effectiveDirective, disposition }: SecurityPolicyViolationEvent): void {
	if (!hasStarted && effectiveDirective === "worker-src" && disposition === "enforce")
		showForbidden("workers from blob: addresses");
}

function download({ name, mediaType, bytes }: Extract<FromService, { kind: "download" }>): void {
	const href = createBlobUrl(bytes, mediaType);
	Object.assign(document.createElement("a"), { href, download: name }).click();
	setTimeout(() => URL.revokeObjectURL(href), downloadLifetimeMs);
}

function startWindow(port: MessagePort, files: FileContents, context: object): void {
	const quorate = {
		...context,
		host: "page",
		send: (frame: Uint8Array): void => port.postMessage(new Uint8Array(frame)),
		onFrame(listener: (frame: Uint8Array) => void): () => void {
			const onMessage = ({ data }: MessageEvent): void => (data instanceof Uint8Array ? listener(data) : undefined);
			port.addEventListener("message", onMessage);
			return () => port.removeEventListener("message", onMessage);
		},
		readFile: (path: string): Uint8Array | undefined => files[windowFolder + path],
	};
	Object.assign(window, { quorate });
	try {
		createRequire(files)("main.js");
		hasStarted = true;
	} catch (error) {
		showFailure(error as Error);
	}
}

/** A replay stores not even preferences. The window works without web storage, as it must in a sandboxed frame. */
function turnOffWindowStorage(): void {
	for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { value: null });
	// After a reload, the history entry may name a branch that is gone.
	history.replaceState(null, "");
}

const askBeforeLeaving = (event: Event): void => event.preventDefault();

async function start(): Promise<void> {
	// The early check has a message for a file without its end.
	if (document.getElementById(pageEndId) === null) return;
	if (!isWebAssemblyAllowed()) return showForbidden("WebAssembly");
	addEventListener("securitypolicyviolation", onViolation);
	const files = await unpackProgram();
	const { sheet } = addElement(document.createElement("style"), files[pageFiles.windowStyle]);
	if (sheet === null) return showForbidden("inline styles");
	const payload = unpackPayload();
	const course = payload?.course;
	const platform = course?.platform && launch(findPlatformApi(), { course: course.id, ...course.platform });
	const storageName = storageNameOf(course, platform?.account);
	const { port1: port, port2 } = new MessageChannel();
	const barePage = new TextEncoder().encode(renderBarePage());
	const role: ServiceStart = { kind: "service", port: port2, barePage, payload, storageName };
	if (role.payload?.kind === "replay") turnOffWindowStorage();
	const stopWorkers = startWorker({ files, role }, showFailure);
	port.onmessage = ({ data }: MessageEvent<FromService>) => {
		if (data instanceof Uint8Array || !canStart()) return;
		if (data.kind === "ready") startWindow(port, files, { platform, storageName: course && storageName });
		else if (data.kind === "webAssemblyForbidden") showForbidden("WebAssembly");
		else if (data.kind === "download") download(data);
		else {
			showNotice(data.problem === null ? "" : storageNotices[data.problem], data.problem);
			window.onbeforeunload = data.hasUnsaved ? askBeforeLeaving : null;
		}
	};
	// A page in the back-forward cache must not keep the storage from other tabs.
	addEventListener("pagehide", stopWorkers);
	addEventListener("pageshow", ({ persisted }) => (persisted ? location.reload() : undefined));
}

if (canStart()) start().catch(showFailure);

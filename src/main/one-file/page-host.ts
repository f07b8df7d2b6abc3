/** The host of the lab service in the one-file page. Runs on the worker that has the user's files. */

import { pageLacks, replayLacks } from "../../contract/capabilities.ts";
import { answersOffMarker } from "../catalog/answer-policy.ts";
import { replayPositionFile } from "../export/replay.ts";
import { type FileContents, pagePath } from "../files/page-html.ts";
import { programVersion } from "../files/program-folder.ts";
import { LabService } from "../lab-service/lab-service.ts";
import type { HostCapabilities } from "../lab-service/transfers/host-capabilities.ts";
import { disk } from "./memory-disk.ts";
import { readFileSync, writeFileSync } from "./node/fs.ts";
import { tmpdir } from "./node/os.ts";
import { basename, join } from "./node/path.ts";
import { type FromService, programRoot, type ServiceStart } from "./page-protocol.ts";
import { startSessionStore } from "./start-session-store.ts";
import { libraryFolder, StoredLibrary } from "./stored-library.ts";
import { isWebAssemblyAllowed } from "./zstd.ts";

function createHost(post: (message: FromService) => void, isReplay: boolean): HostCapabilities {
	return {
		name: "web",
		appVersion: programVersion(),
		lacks: isReplay ? replayLacks : pageLacks,
		logError(text) {
			// biome-ignore lint/suspicious/noConsole: the user cannot open a log in the page's library
			console.error(text);
			return "see the browser's console.";
		},
		async download({ path, name, mediaType }) {
			post({ kind: "download", name, mediaType, bytes: readFileSync(path) });
			// The browser may block the download, or the user may cancel it.
			return { kind: "download", url: null };
		},
	};
}

async function openReplay(service: LabService, files: FileContents): Promise<void> {
	const { [replayPositionFile]: position, ...sessions } = files;
	try {
		for (const [name, bytes] of Object.entries(sessions)) {
			const path = join(tmpdir(), basename(name));
			writeFileSync(path, bytes);
			const session = await service.documents.openPath(path, null);
			if (position !== undefined)
				service.library.writeViewFile("position", session, new TextDecoder().decode(position));
			service.pushFromHost("openFile", { session });
		}
	} catch (cause) {
		const error = service.errors.toView(cause);
		service.pushFromHost("notice", { runId: null, tone: "fault", text: error.message, error });
	}
}

export async function serveLab({ port, barePage, payload, storageName }: ServiceStart): Promise<void> {
	const post = (message: FromService): void => port.postMessage(message);
	// WebKit can refuse it here although the page was allowed to use it.
	if (!isWebAssemblyAllowed()) return post({ kind: "webAssemblyForbidden" });
	const isReplay = payload?.kind === "replay";
	const library = new StoredLibrary(disk, (state) => post({ kind: "storage", ...state }));
	await Promise.all([startSessionStore(), isReplay ? null : library.open(storageName, payload?.course)]);
	disk.create(join(programRoot, pagePath), barePage);
	// Sharing a run must not hand out the teachers' answers.
	const installed = isReplay ? { [answersOffMarker]: new Uint8Array() } : (payload?.files ?? {});
	for (const [name, bytes] of Object.entries(installed)) writeFileSync(join(programRoot, basename(name)), bytes);

	const service = new LabService({ host: createHost(post, isReplay), libraryFolder, executor: "inline" });
	if (isReplay) await openReplay(service, payload.files);
	const connection = service.connect({
		send(frame) {
			// A frame is a view of the encoder's larger buffer.
			const copy = new Uint8Array(frame);
			library.afterSaving(() => post(copy));
		},
		backlogBytes: () => 0,
		close: (reason) => reportError(new Error(reason)),
	});
	port.onmessage = ({ data }) => connection.receive(data);
	post({ kind: "ready" });
}

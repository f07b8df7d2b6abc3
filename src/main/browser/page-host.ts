/** The host of the lab service in the one-file page. Runs on the worker that has the user's files. */
import { pagePath } from "../files/page-html.ts";
import { programVersion } from "../files/program-folder.ts";
import { LabService } from "../lab-service/lab-service.ts";
import type { HostCapabilities } from "../lab-service/transfers/host-capabilities.ts";
import { disk } from "./memory-disk.ts";
import { startSqlite } from "./node/better-sqlite3.ts";
import { readFileSync, writeFileSync } from "./node/fs.ts";
import { tmpdir } from "./node/os.ts";
import { basename, join } from "./node/path.ts";
import { type FromService, pageFiles, programRoot, type ServiceStart } from "./page-protocol.ts";
import { libraryFolder, StoredLibrary } from "./stored-library.ts";
import { startZstd } from "./zstd.ts";

function createHost(post: (message: FromService) => void): HostCapabilities {
	return {
		name: "web",
		appVersion: programVersion(),
		async saveFile({ path, name, mediaType }) {
			post({ kind: "download", name, mediaType, bytes: readFileSync(path) });
			return { kind: "saved", name };
		},
	};
}

async function openReplay(service: LabService, path: string): Promise<void> {
	try {
		service.pushFromHost("openSession", { session: await service.importSession(path) });
	} catch (cause) {
		const error = service.errors.toView(cause);
		service.pushFromHost("notice", { runId: null, tone: "fault", text: error.message, error });
	}
}

export async function serveLab({ port, barePage, payload }: ServiceStart): Promise<void> {
	const post = (message: FromService): void => port.postMessage(message);
	const isReplay = payload?.kind === "replay";
	const library = new StoredLibrary(disk, (state) => post({ kind: "storage", ...state }));
	await Promise.all([
		startSqlite(readFileSync(join(programRoot, pageFiles.sqlite))),
		startZstd(readFileSync(join(programRoot, pageFiles.zstd))),
		isReplay ? null : library.open(),
	]);
	disk.create(join(programRoot, pagePath), barePage);
	const payloadPath = (name: string): string => join(isReplay ? tmpdir() : programRoot, basename(name));
	for (const [name, bytes] of Object.entries(payload?.files ?? {})) writeFileSync(payloadPath(name), bytes);

	const service = new LabService({ host: createHost(post), libraryFolder, executor: "inline" });
	if (isReplay) for (const name of Object.keys(payload.files)) await openReplay(service, payloadPath(name));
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

/** Entry of every worker of the one-file page. It becomes the lab service, or one of that service's threads. */
import { installModuleEngine, installPythonEngine } from "../../core/sandbox/sandbox-engine.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import { disk } from "./memory-disk.ts";
import { refuse } from "./node/left-out.ts";
import { tmpdir } from "./node/os.ts";
import { dirname, join } from "./node/path.ts";
import { installThreadHost } from "./node/worker-threads.ts";
import { serveLab } from "./page-host.ts";
import { programRoot, type WorkerStart } from "./page-protocol.ts";
import { startWorker } from "./start-worker.ts";
import { placeOf, serveThread } from "./threads.ts";

async function start({ files, role }: WorkerStart): Promise<void> {
	disk.makeFolders(tmpdir());
	for (const [name, bytes] of Object.entries(files)) {
		const path = join(programRoot, name);
		disk.makeFolders(dirname(path));
		disk.create(path, bytes);
	}
	installSandbox();
	installPythonEngine(() => refuse("run Python programs"));
	installModuleEngine(() => refuse("run WebAssembly programs"));
	installThreadHost({
		placeOf,
		start(place, thread, onError) {
			if (place === "thisWorker") return serveThread(thread);
			const worker = startWorker({ files, role: thread }, onError);
			return () => worker.terminate();
		},
	});
	if (role.kind === "thread") serveThread(role);
	else await serveLab(role);
}

// Only errors reach the worker's owner.
addEventListener("unhandledrejection", ({ reason }) => reportError(reason));
addEventListener("message", ({ data }) => void start(data), { once: true });

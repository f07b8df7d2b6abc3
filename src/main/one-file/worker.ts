/** Entry of every worker of the one-file page. It becomes the lab service, or one of that service's threads. */
import { installModuleEngine, installProcessEngine, installPythonEngine } from "../../core/sandbox/sandbox-engine.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import { disk } from "./memory-disk.ts";
import { refuse } from "./node/left-out.ts";
import { tmpdir } from "./node/os.ts";
import { dirname, join } from "./node/path.ts";
import { installThreadHost } from "./node/worker-threads.ts";
import { serveLab } from "./page-host.ts";
import {
	type ChildFailure,
	type ChildRequest,
	programRoot,
	type ThreadStart,
	type WorkerStart,
} from "./page-protocol.ts";
import { startSessionStore } from "./start-session-store.ts";
import { routeMessage, serveThread } from "./threads.ts";

const errorListeners = new Map<number, (error: Error) => void>();
let lastChildId = 0;

function startChild(thread: ThreadStart, onError: (error: Error) => void): () => void {
	const id = ++lastChildId;
	errorListeners.set(id, onError);
	postMessage({ id, thread } satisfies ChildRequest, { transfer: [thread.port] });
	return () => {
		errorListeners.delete(id);
		postMessage({ id, thread: null } satisfies ChildRequest);
	};
}

async function start({ files, role }: WorkerStart): Promise<void> {
	// Keeps the port from being collected while the worker only listens to it.
	Object.assign(globalThis, { ownerPort: role.port });
	disk.makeFolders(tmpdir());
	for (const [name, bytes] of Object.entries(files)) {
		const path = join(programRoot, name);
		disk.makeFolders(dirname(path));
		disk.create(path, bytes);
	}
	installSandbox();
	installPythonEngine(() => refuse("run Python programs"));
	installProcessEngine(() => refuse("run Python programs"));
	installModuleEngine(() => refuse("run WebAssembly programs"));
	installThreadHost({
		route: routeMessage,
		start: (place, thread, onError) => (place === "thisWorker" ? serveThread(thread) : startChild(thread, onError)),
	});
	if (role.kind === "service") return serveLab(role);
	// A task may record sessions of its own, as that of a hand-in does. Its message waits in the port meanwhile.
	await startSessionStore();
	serveThread(role);
}

// Only errors reach the worker's owner.
addEventListener("unhandledrejection", ({ reason }) => reportError(reason));
addEventListener("message", ({ data }: MessageEvent<WorkerStart | ChildFailure>) => {
	if ("role" in data) void start(data);
	else errorListeners.get(data.id)?.(new Error(data.message));
});

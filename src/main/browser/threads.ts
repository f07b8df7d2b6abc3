/** What each thread of the lab service runs in the page, and on which worker. */
import { registry } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { workerTasks } from "../assignment/worker-tasks.ts";
import { batchTasks } from "../batch/batch-tasks.ts";
import { serveQueries } from "../log-queries/serve-queries.ts";
import type { ProgressThreadData } from "../progress/progress-protocol.ts";
import { ProgressStore } from "../progress/progress-store.ts";
import { ProgressTransfer } from "../progress/progress-transfer.ts";
import { DirectRecorder } from "../session-store/direct-recorder.ts";
import { executeJob } from "../simulation/cluster-job.ts";
import type { ClusterJob } from "../simulation/cluster-protocol.ts";
import { HandlerProgress } from "../threads/handler-progress.ts";
import { serveMethods, serveTasks } from "../threads/serve-requests.ts";
import type { ThreadPort } from "../threads/thread-port.ts";
import { WatchedExecutor } from "../threads/watched-executor.ts";
import { Emitter } from "./emitter.ts";
import { refuse } from "./node/left-out.ts";
import type { Place, RoutedMessage } from "./node/worker-threads.ts";
import type { ThreadStart } from "./page-protocol.ts";

type Port = ThreadPort & Emitter<{ message: never; close: never }>;

interface PageThread {
	serve(port: Port, data: unknown): void;
	/** True for long work that needs none of the user's files. */
	needsOwnWorker(message: RoutedMessage): boolean;
}

const refuseNodeThreads = (): never => refuse("give each node a thread of its own, which this lab needs");

/** A node that hangs would stop its worker, which may be that of the lab service. */
function createExecutor({ nodes }: Plan): WatchedExecutor {
	const services = nodes.flatMap((node) => node.services);
	if (services.some(({ service }) => registry.get(service)?.needsOwnThread === true)) refuseNodeThreads();
	return new WatchedExecutor(registry, new HandlerProgress());
}

function serveCluster(port: Port): void {
	port.once("message", ({ job }: { readonly job: ClusterJob }) =>
		executeJob(job, {
			port,
			makeExecutor: () => createExecutor(job.kind === "run" ? job.task.plan : job.recorded.plan),
			openRecorder: (target) => new DirectRecorder(target),
		}),
	);
}

function serveProgress(port: Port, { libraryFolder, target }: ProgressThreadData): void {
	serveMethods(target === "store" ? new ProgressStore(libraryFolder) : new ProgressTransfer(libraryFolder), port);
}

const tasksWithoutFiles: readonly (keyof typeof workerTasks)[] = [
	"simulate",
	"testSeed",
	"checkExercises",
	"testCode",
	"testLesson",
];

const threads: { readonly [name: string]: PageThread } = {
	batch: { serve: (port) => serveTasks(batchTasks, port), needsOwnWorker: () => true },
	work: {
		serve: (port) => serveTasks(workerTasks, port),
		needsOwnWorker: ({ name }) => tasksWithoutFiles.some((task) => task === name),
	},
	cluster: { serve: serveCluster, needsOwnWorker: ({ job }) => job?.kind === "verify" },
	reader: {
		serve: serveQueries,
		needsOwnWorker: ({ name, params }) => name === "causes" || (name === "checkLab" && params?.folder === undefined),
	},
	progress: { serve: serveProgress, needsOwnWorker: () => false },
};

const threadNamed = (name: string): PageThread => threads[name] ?? refuseNodeThreads();

export const placeOf = (name: string, message: RoutedMessage): Place =>
	threadNamed(name).needsOwnWorker(message) ? "ownWorker" : "thisWorker";

/** Runs a thread on this worker. @returns a function that asks it to end */
export function serveThread({ name, data, port: channel }: ThreadStart): () => void {
	const port: Port = Object.assign(new Emitter<{ message: never; close: never }>(), {
		postMessage: (message: unknown) => channel.postMessage(message),
		close: () => channel.postMessage(null),
	});
	threadNamed(name).serve(port, data);
	channel.onmessage = (event) => port.emit("message", event.data as never);
	return () => {
		channel.onmessage = null;
		port.emit("close", undefined as never);
	};
}

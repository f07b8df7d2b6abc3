/** What each thread of the lab service runs in the page. */
import { registry } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { batchTasks } from "../batch/batch-tasks.ts";
import { serveQueries } from "../log-queries/serve-queries.ts";
import { DirectRecorder } from "../session-store/direct-recorder.ts";
import { executeJob } from "../simulation/cluster-job.ts";
import type { ClusterJob } from "../simulation/cluster-protocol.ts";
import { workerTasks } from "../teaching/assignment/worker-tasks.ts";
import type { ProgressThreadData } from "../teaching/progress/progress-protocol.ts";
import { ProgressStore } from "../teaching/progress/progress-store.ts";
import { ProgressTransfer } from "../teaching/progress/progress-transfer.ts";
import { HandlerProgress } from "../threads/handler-progress.ts";
import { serveMethods, serveTasks } from "../threads/serve-requests.ts";
import type { ThreadPort } from "../threads/thread-port.ts";
import { WatchedExecutor } from "../threads/watched-executor.ts";
import { Emitter } from "./emitter.ts";
import { refuse } from "./node/left-out.ts";
import type { Route } from "./node/worker-threads.ts";
import type { ThreadStart } from "./page-protocol.ts";
import { type PageThread, routers } from "./routing.ts";

type Port = ThreadPort & Emitter<{ message: never; close: never }>;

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

const servers: { readonly [Name in PageThread]: (port: Port, data: never) => void } = {
	batch: (port) => serveTasks(batchTasks, port),
	work: (port) => serveTasks(workerTasks, port),
	reader: serveQueries,
	cluster: serveCluster,
	progress: serveProgress,
};

const threadNamed = (name: string): PageThread => (name in servers ? (name as PageThread) : refuseNodeThreads());

export const routeMessage = (thread: string, message: unknown): Route | null =>
	routers[threadNamed(thread)](message as never);

/** Runs a thread on this worker. @returns a function that asks it to end */
export function serveThread({ name, data, port: channel }: ThreadStart): () => void {
	const port: Port = Object.assign(new Emitter<{ message: never; close: never }>(), {
		postMessage: (message: unknown) => channel.postMessage(message),
		close: () => channel.postMessage(null),
	});
	servers[threadNamed(name)](port, data as never);
	channel.onmessage = (event) => port.emit("message", event.data as never);
	return () => {
		channel.onmessage = null;
		port.emit("close", undefined as never);
	};
}

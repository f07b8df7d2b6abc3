/** Decides on which worker a thread handles a message, from the declarations of its tasks. */
import { required } from "../../shared/errors.ts";
import { batchTaskNeeds } from "../batch/batch-tasks.ts";
import { queryNeedsOf } from "../log-queries/query-needs.ts";
import { type ClusterJob, clusterJobNeeds, type ToCluster } from "../simulation/cluster-protocol.ts";
import { workerTaskNeeds } from "../teaching/assignment/worker-tasks.ts";
import { type TaskDeclaration, type TaskNeeds, withFiles, withoutFiles } from "../threads/task-needs.ts";
import { type ToWorker, warmUpTask } from "../threads/worker-protocol.ts";
import type { Route } from "./node/worker-threads.ts";

/** @returns null for a message about work that has already begun */
type Router = (message: never) => Route | null;

type Declarations = { readonly [task: string]: TaskDeclaration<never> };

function routeOf(needs: TaskNeeds): Route {
	return { place: needs.needsFiles || needs.isBrief === true ? "thisWorker" : "ownWorker" };
}

/** For a thread that answers a `WorkerClient`. */
function routeRequests(declarationOf: (task: string) => TaskDeclaration<never>): Router {
	return (message: ToWorker) => {
		if (message.kind === "cancel") return null;
		const declaration = declarationOf(message.name);
		const needs = typeof declaration === "function" ? declaration(message.params as never) : declaration;
		if (needs.needsFiles || needs.cancelFlag === undefined) return routeOf(needs);
		return { ...routeOf(needs), cancellation: { requestId: message.id, flag: needs.cancelFlag } };
	};
}

function routeTasks(declarations: Declarations): Router {
	return routeRequests((task) => required(declarations[task], `the declaration of the task ${task}`));
}

function routeCluster(message: { readonly job: ClusterJob } | ToCluster): Route | null {
	return "job" in message ? routeOf(clusterJobNeeds[message.job.kind]) : null;
}

/** A pool warms up in order to start its workers. */
const warmUpNeeds: Declarations = { [warmUpTask]: withoutFiles };

/** The threads that the page can run. */
export const routers = {
	batch: routeTasks({ ...warmUpNeeds, ...batchTaskNeeds }),
	work: routeTasks({ ...warmUpNeeds, ...workerTaskNeeds }),
	reader: routeRequests((query) => required(queryNeedsOf(query), `the declaration of the query ${query}`)),
	cluster: routeCluster,
	// Each request calls a method of an object that has the library's database open.
	progress: routeRequests(() => withFiles),
} as const;

export type PageThread = keyof typeof routers;

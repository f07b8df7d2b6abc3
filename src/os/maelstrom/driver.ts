/** The interface between a client, which paces and records requests, and the part that decides what to send. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { Outcome, Phase, RequestBody } from "./fact-names.ts";
import type { RequestContext } from "./workloads.ts";

/** A client, as its driver sees it. */
export interface DriverContext extends RequestContext {
	readonly node: NodeContext;
	readonly servers: readonly string[];
	/** The servers that this client sets up and finally checks. Each server has exactly one such client. */
	readonly assigned: readonly string[];
	readonly isFirstClient: boolean;
	pickServer(): string;
	send(server: string, phase: Phase, request: RequestBody): Task<Outcome>;
	/** Makes a few attempts to get an answer, and returns the last outcome. */
	sendWithRetries(server: string, phase: Phase, requestOf: (attempt: number) => RequestBody): Task<Outcome>;
	sleep(durationUs: number): Task;
}

export interface Driver {
	/** One operation of the load. */
	step(): Task;
	/** The final requests. The tasks run at the same time. */
	finish(): readonly Task[];
}

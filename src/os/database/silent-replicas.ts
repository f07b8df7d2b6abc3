/** The servers that have let a client's request run out of time. Reads from replicas avoid each until it answers. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { backoffTimer } from "../store/connection.ts";
import { origin } from "./fact-names.ts";
import { type ReadRequest, readMessage } from "./protocol.ts";

const probePeriodUs = 1_000_000;

export class SilentReplicas {
	readonly #ctx: NodeContext;
	readonly #timeoutUs: number;
	readonly #names = new Set<string>();

	constructor(ctx: NodeContext, timeoutUs: number) {
		this.#ctx = ctx;
		this.#timeoutUs = timeoutUs;
	}

	has(server: string): boolean {
		return this.#names.has(server);
	}

	add(server: string, mapVersion: number): void {
		if (this.#names.has(server)) return;
		this.#names.add(server);
		this.#ctx.spawn(this.#probe(server, mapVersion));
	}

	/** The probe is a read, because a slow server or a replaced primary may still answer anything else. */
	*#probe(server: string, mapVersion: number): Task {
		const ctx = this.#ctx;
		const read: ReadRequest = { operations: [], mapVersion, isForReplica: true, after: origin };
		do yield* ctx.sleep(probePeriodUs, backoffTimer);
		while (!(yield* ctx.call(server, readMessage, read, { timeoutUs: this.#timeoutUs })).ok);
		this.#names.delete(server);
	}
}

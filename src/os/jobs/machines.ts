/** The nodes that can run assigned jobs, according to the steward's list. It learns of a crash a few seconds late. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { StoreClient } from "../database/store-client.ts";
import type { Candidate } from "../files/placement.ts";
import { afterPrefix, keys, type MachineRecord } from "../files/records.ts";
import { rangeLimitMax } from "../store/contract.ts";
import { workerServiceName } from "./contract.ts";

/** @returns null if the store does not answer */
export function* readMachines(store: StoreClient): Task<readonly Candidate[] | null> {
	const read = yield* store.range(keys.machines, afterPrefix(keys.machines), rangeLimitMax);
	if (!read.ok) return null;
	return read.value.map(({ key, value }) => ({ name: key.slice(keys.machines.length), ...(value as MachineRecord) }));
}

/** The number of cores of each worker that sends heartbeats and offers its cores, in the order of the lab. */
export function liveCores(ctx: NodeContext, machines: readonly Candidate[]): ReadonlyMap<string, number> {
	const byName = new Map(machines.map((machine) => [machine.name, machine]));
	const cores = new Map<string, number>();
	for (const { name, services } of ctx.nodes) {
		const machine = byName.get(name);
		if (machine?.cores !== undefined && machine.state !== "silent" && services.includes(workerServiceName))
			cores.set(name, machine.cores);
	}
	return cores;
}

/** Long histories from small simulated databases whose guarantees are known by their construction. */
import { Choices } from "../../../src/engine/faults/choices.ts";
import type { Element, MicroOperation } from "../../../src/os/maelstrom/fact-names.ts";
import type { Operation } from "../../../src/os/maelstrom/history.ts";

/**
 * - `serial` runs each transaction at one instant.
 * - `snapshots` reads the state at the call, and aborts the second of two concurrent writers of a key.
 * - `replicas` are two registers that accept every transaction and exchange its final writes later; the latest wins.
 * - `steps` lets the steps of concurrent transactions interleave on one copy.
 */
export type Design = "serial" | "snapshots" | "replicas" | "steps";

export interface DatabaseOptions {
	readonly design: Design;
	readonly writeKind: "w" | "append";
	readonly count: number;
	readonly seed: number;
}

interface Version {
	readonly values: readonly Element[];
	readonly atUs: number;
	readonly server: string;
}

interface Running {
	readonly operation: Operation;
	readonly done: MicroOperation[];
	readonly written: Map<number, readonly Element[]>;
}

const clientCount = 6;
const keyCount = 10;
const writesPerKey = 16;
const replicationDelayUs = 200;

class Database {
	readonly #design: Design;
	readonly #versions = new Map<number, Version[]>();

	constructor(design: Design) {
		this.#design = design;
	}

	#read(key: number, { calledUs, server }: Operation, nowUs: number): readonly Element[] {
		const isVisible = (version: Version): boolean => {
			if (this.#design === "snapshots") return version.atUs < calledUs;
			return this.#design !== "replicas" || version.server === server || version.atUs + replicationDelayUs < nowUs;
		};
		return this.#versions.get(key)?.findLast(isVisible)?.values ?? [];
	}

	step(running: Running, nowUs: number): void {
		const { operation, done, written } = running;
		const step = operation.request.txn?.[done.length] as MicroOperation;
		const [kind, key, value] = step;
		const values = written.get(key) ?? this.#read(key, operation, nowUs);
		done.push(kind === "r" ? [kind, key, values] : step);
		if (kind !== "r") written.set(key, [...(kind === "w" ? [] : values), value as Element]);
		if (this.#design === "steps") this.commit(running, nowUs);
	}

	/** @returns false if the transaction is aborted */
	commit({ operation: { calledUs, server }, written }: Running, atUs: number): boolean {
		const hasConflict = [...written.keys()].some((key) => (this.#versions.get(key)?.at(-1)?.atUs ?? 0) > calledUs);
		if (this.#design === "snapshots" && hasConflict) return false;
		for (const [key, values] of written)
			this.#versions.set(key, [...(this.#versions.get(key) ?? []), { values, atUs, server }]);
		written.clear();
		return true;
	}
}

/** About one transaction in 50 times out, and half of those take effect. */
export function simulateDatabase({ design, writeKind, count, seed }: DatabaseOptions): readonly Operation[] {
	const choices = new Choices(seed);
	const database = new Database(design);
	const writeCounts = new Array<number>(keyCount).fill(0);
	const operations: Operation[] = [];
	const clients = new Map<number, Running>();

	function nextStep(): MicroOperation {
		const slot = Math.min(choices.below(keyCount), choices.below(keyCount));
		const writeCount = writeCounts[slot] as number;
		const key = slot + keyCount * Math.floor(writeCount / writesPerKey);
		if (choices.oneIn(2)) return ["r", key, null];
		writeCounts[slot] = writeCount + 1;
		return [writeKind, key, 1 + (writeCount % writesPerKey)];
	}

	function call(client: number, calledUs: number): void {
		const request = { type: "txn", txn: Array.from({ length: 1 + choices.below(4) }, nextStep) };
		const route = { client: `c${client}`, server: `n${client % 2}` };
		const operation: Operation = { ...route, phase: "load", request, calledUs, completedUs: 0, outcome: null };
		operations.push(operation);
		clients.set(client, { operation, done: [], written: new Map() });
	}

	function complete(running: Running, nowUs: number): void {
		const { operation, done } = running;
		const isTimeout = choices.oneIn(50);
		const isCommitted = !(isTimeout && choices.oneIn(2)) && database.commit(running, nowUs);
		const asReply = ([kind, key, value]: MicroOperation): MicroOperation =>
			Array.isArray(value) && writeKind === "w" ? [kind, key, value[0] ?? null] : [kind, key, value];
		operation.completedUs = nowUs;
		if (isTimeout) operation.outcome = { kind: "unknown", code: null, problem: "got no reply" };
		else if (isCommitted) operation.outcome = { kind: "ok", value: { txn: done.map(asReply) } };
		else operation.outcome = { kind: "failed", code: 30, problem: "got error 30" };
	}

	for (let nowUs = 1; operations.length < count || clients.size > 0; nowUs++) {
		const client = choices.below(clientCount);
		const running = clients.get(client);
		if (running === undefined) {
			if (operations.length < count) call(client, nowUs);
			continue;
		}
		const length = running.operation.request.txn?.length ?? 0;
		do database.step(running, nowUs);
		while (design !== "steps" && running.done.length < length);
		if (running.done.length < length) continue;
		complete(running, nowUs);
		clients.delete(client);
	}
	return operations;
}

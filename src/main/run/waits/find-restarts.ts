/** Repeats a failed run to find what its programs read from their disks after a restart. Events have no values. */
import type { EventObserver } from "../../../core/log-sink.ts";
import { type OpenSandbox, SandboxFailure } from "../../../core/sandbox/sandbox-engine.ts";
import { parseEffect, tryParseJson } from "../../../os/program/effects.ts";
import type { GuestInput } from "../../../os/program/protocol.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { decodeRecord, kindId } from "../../../shared/events/event-record.ts";
import type { Clause } from "../../../shared/failure-text/followed-lines.ts";
import { describeRestart, type Restart, restartsMax } from "../../../shared/failure-text/restart-text.ts";
import { programNodesOf } from "../../../shared/projection/program-nodes.ts";
import { canProbe, type FailedRun, type Probe, runProbed } from "./probed-run.ts";

/** One start of a program. */
interface Start {
	hasApi: boolean;
	/** The first read of each key that this start had not written. Undefined if the key was missing. */
	readonly reads: Map<string, PlainValue | undefined>;
}

/** @param startsByNode gets the start, under the name of its node */
function recordingReads(sandbox: OpenSandbox, startsByNode: Map<string, Start[]>): OpenSandbox {
	const start: Start = { hasApi: false, reads: new Map() };
	const touchedKeys = new Set<string>();
	const keysById = new Map<number, string>();
	return {
		call(input) {
			const [, , event] = JSON.parse(input) as GuestInput;
			if (event[0] === "start") startsByNode.set(event[1].id, [...(startsByNode.get(event[1].id) ?? []), start]);
			const key = event[0] === "result" ? keysById.get(event[1]) : undefined;
			if (key !== undefined)
				start.reads.set(key, typeof event[2] === "string" ? (tryParseJson(event[2]) as PlainValue) : undefined);
			const result = sandbox.call(input);
			for (const effect of result.output.map(parseEffect)) {
				if (effect[0] === "mode") start.hasApi = effect[1] === "api";
				if (effect[0] === "get" && !touchedKeys.has(effect[2])) keysById.set(effect[1], effect[2]);
				if (effect[0] === "get" || effect[0] === "put" || effect[0] === "remove") touchedKeys.add(effect[2]);
			}
			return result;
		},
		peek: (input) => sandbox.peek(input),
		close: () => sandbox.close(),
	};
}

interface Boot extends Omit<Restart, "reads"> {
	/** 0 for the node's first boot. */
	readonly ordinal: number;
}

class Boots implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set([kindId("nodeBooted"), kindId("diskLost")]);
	readonly list: Boot[] = [];
	readonly #counts = new Map<number, number>();
	/** Since each node's latest boot. */
	readonly #lostWrites = new Map<number, number>();

	onEvent(words: Int32Array, start: number, index: number): void {
		const event = decodeRecord(words, start);
		if (typeof event === "string") return;
		const { kind, node, atUs, fields } = event;
		const lostWrites = this.#lostWrites.get(node) ?? 0;
		if (kind === "diskLost") this.#lostWrites.set(node, lostWrites + Number(fields.lost) + Number(fields.torn));
		if (kind !== "nodeBooted") return;
		const ordinal = this.#counts.get(node) ?? 0;
		this.list.push({ index, atUs, node, lostWrites, ordinal });
		this.#counts.set(node, ordinal + 1);
		this.#lostWrites.delete(node);
	}
}

/**
 * The last restarts before a violation, in order of time. Empty if the run cannot be repeated.
 * @param violationUs null for the end of the run
 * @param onEnd sees the cluster at the violation, which saves its caller another rerun
 */
export async function findRestarts(
	failed: FailedRun,
	violationUs: number | null,
	onEnd?: Probe["onEnd"],
): Promise<readonly Clause[]> {
	const { plan } = failed;
	if (!canProbe(plan)) return [];
	const startsByNode = new Map<string, Start[]>();
	const boots = new Boots();
	const endUs = Math.min(failed.endUs, (violationUs ?? failed.endUs) + 1);
	try {
		await runProbed(
			{ ...failed, endUs },
			{ wrap: (sandbox) => recordingReads(sandbox, startsByNode), observer: boots, onEnd },
		);
	} catch (error) {
		if (error instanceof SandboxFailure) return [];
		throw error;
	}
	const programNodes = programNodesOf(plan);
	return boots.list
		.flatMap((boot): Restart[] => {
			const start = startsByNode.get(plan.nodes[boot.node]?.name ?? "")?.[boot.ordinal];
			const isShown = boot.ordinal > 0 && programNodes.includes(boot.node) && start?.hasApi === true;
			return isShown ? [{ ...boot, reads: start.reads }] : [];
		})
		.slice(-restartsMax)
		.map((restart) => ({ index: restart.index, atUs: restart.atUs, text: describeRestart(restart, plan) }));
}

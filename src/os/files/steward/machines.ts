/** What a steward knows about the block servers, on its own clock: availability, free space, copies. */

import type { NodeContext, PeerInfo } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import type { Candidate } from "../placement.ts";
import type { Heartbeat, Report } from "../protocol.ts";
import type { MachineState } from "../records.ts";

/** `unknown`: no heartbeat since this steward started, which was only a short time ago. */
export type Liveness = "live" | "silent" | "dead" | "unknown";

export interface KnownReport {
	readonly next: number;
	readonly copies: ReadonlyMap<string, { readonly copy: number; readonly drive: number; readonly isPartial: boolean }>;
	readonly losses: ReadonlyMap<string, string>;
}

export interface KnownMachine {
	readonly name: string;
	readonly region: string;
	readonly rack: string;
	readonly incarnation: number;
	readonly cores?: number | undefined;
	readonly liveness: Liveness;
	readonly isDraining: boolean;
	readonly drives: readonly { readonly used: number; readonly capacity: number }[];
	/** Since the last start of the node; null: none yet. */
	readonly report: KnownReport | null;
}

interface KnownHeartbeat {
	readonly beat: Heartbeat;
	readonly report: KnownReport | null;
	readonly heardUs: number;
}

export function lossKey(part: string, copy: number): string {
	return `${part}@${copy}`;
}

function read({ next, copies, losses }: Report): KnownReport {
	return {
		next,
		copies: new Map(
			copies.map(([part, copy, drive, isPartial]) => [part, { copy, drive, isPartial: isPartial === 1 }]),
		),
		losses: new Map(losses.map(([part, copy, why]) => [lossKey(part, copy), why])),
	};
}

export class BlockServerDirectory {
	readonly #ctx: NodeContext;
	readonly #servers: readonly PeerInfo[];
	readonly #heartbeats = new Map<string, KnownHeartbeat>();
	readonly #startedUs: number;

	constructor(ctx: NodeContext, service: string) {
		this.#ctx = ctx;
		this.#servers = ctx.nodes.filter(({ services }) => services.includes(service));
		this.#startedUs = ctx.monoUs();
	}

	get names(): ReadonlySet<string> {
		return new Set(this.#servers.map(({ name }) => name));
	}

	/** @returns whether a complete report is needed */
	receive(machine: string, beat: Heartbeat): boolean {
		const before = this.#heartbeats.get(machine);
		const isOld =
			before !== undefined &&
			(beat.incarnation < before.beat.incarnation ||
				(beat.incarnation === before.beat.incarnation && beat.number <= before.beat.number));
		// A delayed heartbeat would replace a newer report, and copies that were lost since would count as confirmed.
		if (isOld) return false;
		const known = before?.beat.incarnation === beat.incarnation ? before.report : null;
		const report = beat.report === null ? known : read(beat.report);
		this.#heartbeats.set(machine, { beat, report, heardUs: this.#ctx.monoUs() });
		return report === null;
	}

	/** The state of all nodes now. */
	all(
		drains: ReadonlySet<string>,
		{ silentUs, deadUs }: { readonly silentUs: number; readonly deadUs: number },
	): ReadonlyMap<string, KnownMachine> {
		const nowUs = this.#ctx.monoUs();
		return new Map(
			this.#servers.map(({ name, region }) => {
				const known = this.#heartbeats.get(name);
				const silenceUs = nowUs - (known?.heardUs ?? this.#startedUs);
				const liveness =
					silenceUs >= deadUs ? "dead" : silenceUs >= silentUs ? "silent" : known === undefined ? "unknown" : "live";
				const machine: KnownMachine = {
					name,
					region,
					rack: known?.beat.rack ?? "",
					incarnation: known?.beat.incarnation ?? 0,
					cores: known?.beat.cores,
					liveness,
					isDraining: drains.has(name),
					drives: known?.beat.drives ?? [],
					report: known?.report ?? null,
				};
				return [name, machine];
			}),
		);
	}
}

/** For a name that was taken from `machines`. */
export function machineNamed(machines: ReadonlyMap<string, KnownMachine>, name: string): KnownMachine {
	return required(machines.get(name), "a known block server");
}

export function stateOf({ liveness, isDraining }: KnownMachine): MachineState {
	if (liveness !== "live") return "silent";
	return isDraining ? "draining" : "live";
}

/** For placement: nodes that can get copies. */
export function candidateOf(machine: KnownMachine): Candidate {
	const { name, region, rack, cores, drives } = machine;
	return {
		name,
		region,
		rack,
		state: stateOf(machine),
		...(cores === undefined ? {} : { cores }),
		drives: drives.map(({ used, capacity }) => ({ free: Math.max(0, capacity - used), capacity })),
	};
}

/** Used share of all its drives, 0 to 1. */
export function fullness({ drives }: Pick<KnownMachine, "drives">): number {
	const capacity = drives.reduce((sum, drive) => sum + drive.capacity, 0);
	return capacity === 0 ? 0 : drives.reduce((sum, { used }) => sum + used, 0) / capacity;
}

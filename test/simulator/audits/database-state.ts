/** Runs a lab with a database under random faults, and follows its real state in the servers' memories and disks. */
import { Cluster } from "../../../src/core/kernel/cluster.ts";
import type { Layout } from "../../../src/os/database/config.ts";
import { origin, type Position } from "../../../src/os/database/fact-names.ts";
import { Primary } from "../../../src/os/database/primary.ts";
import type { Entry, Snapshot } from "../../../src/os/database/protocol.ts";
import { Server } from "../../../src/os/database/server.ts";
import { ShardLog } from "../../../src/os/database/shard-log.ts";
import type { ShardState } from "../../../src/os/database/shard-state.ts";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { type DatabaseSetup, databasePlan } from "../../support/services/database-run.ts";
import { AuditedRun, afterEachCall } from "./audit.ts";
import { aimsAt, allKinds, type Dice, type FaultTargets, randomFaults } from "./random-faults.ts";

export type Data = ReadonlyMap<string, PlainValue>;

/**
 * What the shards' newest primaries have committed, as far as a server still has it in memory or on disk. A new
 * primary's whole log counts, because it never drops an entry.
 */
export interface Moment {
	readonly atUs: number;
	readonly data: Data;
	readonly isNewLog: boolean;
}

/** A whole log. The runs are too short for a log to be trimmed. */
type Sample = { readonly atUs: number; readonly shard: string; readonly entries: readonly Entry[] } & (
	| { readonly kind: "copy"; readonly server: string }
	| { readonly kind: "commit" | "newLog" }
);

type JournalRecord = { readonly snapshot?: Snapshot; readonly log?: { after: Position; entries: readonly Entry[] } };

function readJournal(run: AuditedRun, { ctx, config, layout }: Server): readonly Entry[] {
	const replay = new ShardLog(config.shard, layout);
	for (const record of run.files(ctx.self.name, "db/").flatMap(({ records }) => records)) {
		const { snapshot, log } = record as JournalRecord;
		if (snapshot !== undefined) replay.install(snapshot);
		if (log !== undefined) replay.merge(log.after, log.entries);
	}
	return replay.entriesAfter(0);
}

/** An entry on its way to a replica is a copy too, so a log counts from this long before the server has it. */
const transitUs = 5_000;

/** Samples the log of a server that has loaded its journal, and otherwise the journal. */
function sampleCopies(run: AuditedRun, servers: ReadonlyMap<string, Server>, samples: Sample[]): void {
	const loaded = new Map<string, unknown>();
	afterEachCall(Server.prototype, "settle", ({ config: { shard }, copy: { log } }) => {
		const { node } = run.now;
		if (loaded.get(node) === log.history) return;
		const previous = samples.findLast((sample) => sample.kind === "copy" && sample.server === node);
		const atUs = Math.max(previous?.atUs ?? 0, run.now.atUs - transitUs);
		loaded.set(node, log.history);
		samples.push({ kind: "copy", atUs, shard, server: node, entries: log.entriesAfter(0) });
	});
	for (const fault of ["crash", "wipe", "failDrive"] as const)
		afterEachCall(Cluster.prototype, fault, (_cluster, _result, ...[atUs, index]) => {
			const { name } = run.kernel.plan.nodes[index]!;
			const server = servers.get(name);
			if (fault === "crash") loaded.delete(name);
			if (server === undefined || loaded.has(name)) return;
			samples.push({ kind: "copy", atUs, shard: server.config.shard, server: name, entries: readJournal(run, server) });
		});
}

function sampleCommits(run: AuditedRun, servers: ReadonlyMap<string, Server>, samples: Sample[]): void {
	const newest = new Map<string, { readonly server: Server; readonly epoch: number; readonly length: number }>();
	afterEachCall(Primary.prototype, "advance", ({ committed, isActive }) => {
		const server = servers.get(run.now.node)!;
		const { view, log } = server.copy;
		const { shard } = server.config;
		const known = newest.get(shard) ?? { server: null, epoch: 0, length: 0 };
		// A restart can have lost the last entries.
		const isNewLog = view.epoch > known.epoch || server !== known.server;
		if (!isActive || view.epoch < known.epoch || (!isNewLog && committed <= known.length)) return;
		const length = isNewLog ? log.last.index : committed;
		newest.set(shard, { server, epoch: view.epoch, length });
		const entries = log.entriesAfter(0).slice(0, length);
		samples.push({ kind: isNewLog ? "newLog" : "commit", atUs: run.now.atUs, shard, entries });
	});
}

const texts = new WeakMap<Entry, string>();
function textOf(entry: Entry): string {
	if (!texts.has(entry)) texts.set(entry, JSON.stringify(entry));
	return texts.get(entry)!;
}

/** The committed entries of one shard, and its servers' copies. */
class Shard {
	readonly #createLog: () => ShardLog;
	#log: ShardLog;
	readonly #copies = new Map<string, readonly Entry[]>();
	#committed: readonly Entry[] = [];

	constructor(name: string, layout: Layout) {
		this.#createLog = () => new ShardLog(name, layout);
		this.#log = this.#createLog();
	}

	get state(): ShardState {
		return this.#log.state;
	}

	/** @returns whether the state may have changed */
	add(sample: Sample): boolean {
		if (sample.kind === "copy") this.#copies.set(sample.server, sample.entries);
		else this.#committed = sample.entries;
		const lengths = [...this.#copies.values()].map((copy) => {
			const missing = this.#committed.findIndex(
				(entry, at) => at >= copy.length || textOf(entry) !== textOf(copy[at]!),
			);
			return missing < 0 ? this.#committed.length : missing;
		});
		const length = Math.max(0, ...lengths);
		if (sample.kind === "copy" && length === this.#log.applied) return false;
		if (sample.kind === "newLog") this.#log = this.#createLog();
		this.#log.merge(origin, this.#committed);
		if (length < this.#log.applied) this.#log.rewind(length);
		this.#log.applyUpTo(length);
		return true;
	}
}

/** A key is where the newest map serves it. While it moves, no shard serves it, and the old one still has it. */
function dataOf(shards: readonly Shard[]): Data {
	const states = shards.map(({ state }) => state).sort((a, b) => b.map.version - a.map.version);
	const keys = new Set(states.flatMap(({ data }) => data.keys));
	const found = [...keys].flatMap((key) => {
		const home = states.find((state) => state.serves(key));
		return (home === undefined ? states : [home]).flatMap(({ data }) => data.read({ do: "get", key }));
	});
	return new Map(found.map(({ key, value }) => [key, value]));
}

function momentsOf(samples: readonly Sample[], layout: Layout): readonly Moment[] {
	const shards = new Map(layout.shards.map((name) => [name, new Shard(name, layout)]));
	const moments: Moment[] = [];
	for (const sample of samples.toSorted((a, b) => a.atUs - b.atUs))
		if (shards.get(sample.shard)!.add(sample))
			moments.push({ atUs: sample.atUs, data: dataOf([...shards.values()]), isNewLog: sample.kind === "newLog" });
	return moments;
}

export interface AuditedDatabase {
	readonly run: AuditedRun;
	/** In order of time. */
	readonly moments: readonly Moment[];
}

interface Options extends Pick<FaultTargets, "aims" | "nodes"> {
	/** Runs before the first event. */
	readonly watch?: (run: AuditedRun) => void;
}

const faultPeriod = { fromUs: 500_000, untilUs: 3_000_000 };

/** One shard, or two, of which one may join or leave among the faults. Temporary faults end by 6 s. */
function randomDatabase(dice: Dice, options: Options): DatabaseSetup {
	const sharding = dice.pick(["none", "none", "fixed", "add", "remove"]);
	const [a, b] = [["a1", "a2", "a3"].slice(0, dice.pick([1, 2, 3, 3])), ["b1", "b2"].slice(0, dice.pick([1, 2]))];
	const groups = sharding === "none" ? [a] : [a, b];
	const primaries = groups.map(([first]) => first!);
	const faults = randomFaults(dice, {
		nodes: [...groups.flat(), ...primaries, "monitor", ...options.nodes],
		copies: dice.pick([...groups, groups.flat()]),
		aims: [...aimsAt(primaries, "facts db.entry"), ...(options.aims ?? [])],
		kinds: [...allKinds, "crash", "isolate", "isolate"],
		...faultPeriod,
		durationUsMax: 3_000_000,
	});
	const change = [dice.between(faultPeriod.fromUs, faultPeriod.untilUs), `ask monitor ${sharding} B`] as const;
	const story = sharding === "add" || sharding === "remove" ? [...faults, change] : faults;
	return {
		shards: sharding === "none" ? { A: a.length } : { A: a.length, B: b.length },
		server: { acknowledge: dice.pick(["primary", "one-replica", "in-sync"]) },
		monitor: { promote: dice.pick(["first", "most-advanced", "in-sync"]), ...(sharding === "add" && { spare: "B" }) },
		scenario: story.toSorted(([first], [second]) => first - second).map(([atUs, line]) => `${atUs}us ${line}`),
		seconds: 12,
	};
}

export function auditDatabase(
	dice: Dice,
	seed: number,
	setup: Partial<DatabaseSetup>,
	options: Options,
): AuditedDatabase {
	const run = new AuditedRun(databasePlan({ ...randomDatabase(dice, options), ...setup }), registry, seed);
	const servers = new Map<string, Server>();
	const samples: Sample[] = [];
	afterEachCall(Server.prototype, "service", (server) => servers.set(server.ctx.self.name, server));
	sampleCopies(run, servers, samples);
	sampleCommits(run, servers, samples);
	options.watch?.(run);
	run.finish();
	return { run, moments: momentsOf(samples, servers.get("a1")!.layout) };
}

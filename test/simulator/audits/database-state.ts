/** Runs a lab with a database under random faults, and follows its real state in the servers' own objects. */
import { Primary } from "../../../src/os/database/primary.ts";
import { Server } from "../../../src/os/database/server.ts";
import { ShardLog } from "../../../src/os/database/shard-log.ts";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { type DatabaseSetup, databasePlan } from "../../support/database-run.ts";
import { AuditedRun, afterEachCall } from "./audit.ts";
import { aimsAt, type Dice, type FaultTargets, harmlessToDisks, randomFaults } from "./random-faults.ts";

export type Data = ReadonlyMap<string, PlainValue>;

/** What a shard's newest primary has committed. A new primary's whole log counts, because it never drops an entry. */
export interface Moment {
	readonly atUs: number;
	readonly data: Data;
	readonly isNewLog: boolean;
}

function dataUpTo({ copy: { log }, config, layout }: Server, length: number): Data {
	const replay = new ShardLog(config.shard, layout);
	replay.install(log.snapshot());
	replay.merge(log.positionAt(log.start), log.entriesAfter(log.start));
	replay.applyUpTo(length);
	const { data } = replay.state;
	return new Map(data.keys.map((key) => [key, data.read({ do: "get", key })[0]!.value]));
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

/** One shard, with random settings. Faults end by 6 s, and the run after 12 s. */
export function auditDatabase(
	dice: Dice,
	seed: number,
	setup: Partial<DatabaseSetup>,
	options: Options,
): AuditedDatabase {
	const copies = ["a1", "a2", "a3"].slice(0, dice.pick([1, 2, 3, 3]));
	const story = randomFaults(dice, {
		nodes: [...copies, "a1", "monitor", ...options.nodes],
		copies,
		aims: [...aimsAt(["a1"], "facts db.entry"), ...(options.aims ?? [])],
		kinds: [...harmlessToDisks, "crash", "isolate", "isolate", "wipe", "wipeAll"],
		fromUs: 500_000,
		untilUs: 3_000_000,
		durationUsMax: 3_000_000,
	});
	const plan = databasePlan({
		shards: { A: copies.length },
		server: { acknowledge: dice.pick(["primary", "one-replica", "in-sync"]) },
		monitor: { promote: dice.pick(["first", "most-advanced", "in-sync"]) },
		scenario: story.map(([atUs, line]) => `${atUs}us ${line}`),
		seconds: 12,
		...setup,
	});
	const run = new AuditedRun(plan, registry, seed);
	const servers = new Map<string, Server>();
	const moments: Moment[] = [];
	const newest = { epoch: 0, length: 0, server: null as Server | null };
	afterEachCall(Server.prototype, "service", (server) => servers.set(server.ctx.self.name, server));
	afterEachCall(Primary.prototype, "advance", ({ committed, isActive }) => {
		const server = servers.get(run.now.node)!;
		const { view, log } = server.copy;
		// A restart can have lost the last entries.
		const isNewLog = view.epoch > newest.epoch || server !== newest.server;
		if (!isActive || view.epoch < newest.epoch || (!isNewLog && committed <= newest.length)) return;
		Object.assign(newest, { server, epoch: view.epoch, length: isNewLog ? log.last.index : committed });
		moments.push({ atUs: run.now.atUs, data: dataUpTo(server, newest.length), isNewLog });
	});
	options.watch?.(run);
	run.finish();
	const wipesAt = (atUs: number): number => story.filter((fault) => fault[0] === atUs && /^wipe/.test(fault[1])).length;
	const erasures = story.filter(([atUs]) => wipesAt(atUs) === copies.length);
	const erased = erasures.map(([atUs]) => ({ atUs, data: new Map(), isNewLog: true }));
	return { run, moments: [...moments, ...erased].sort((a, b) => a.atUs - b.atUs) };
}

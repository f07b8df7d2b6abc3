import { test } from "vitest";
import { Raft } from "../../../src/os/raft/raft.ts";
import type { Entry } from "../../../src/os/raft/types.ts";
import {
	type ReadRequest,
	type RunRequest,
	readMessage,
	runMessage,
	type StoreReply,
	type Versioned,
} from "../../../src/os/store/contract.ts";
import { KeyValue } from "../../../src/os/store/key-value.ts";
import { firstSeeds } from "../../support/depth.ts";
import type { Config } from "../../support/runs/cluster-run.ts";
import { type StoreLab, serverNames, storePlan, storeRegistry } from "../../support/services/store-run.ts";
import { type Audit, AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, allKinds, randomFaults } from "./random-faults.ts";

const servers = serverNames(3);

const nameOf = (entry: Pick<Versioned, "value"> | undefined): string =>
	(entry?.value as { number: string } | undefined)?.number ?? "nothing";

/** Compares the entries that the servers apply, and the log of each new leader, with the entries applied before. */
function watchLogs(run: AuditedRun): { readonly conflicts: string[]; readonly incomplete: string[] } {
	const applied = new Map<number, string>();
	const ledTerms = new Map<Raft, number>();
	const lastBatches = new Map<Raft, readonly Entry[]>();
	const evidence = { conflicts: [] as string[], incomplete: [] as string[] };
	// A server asks for the next batch when it has saved and applied the last one.
	afterEachCall(Raft.prototype, "ready", (raft, ready) => {
		if (ready === null && raft.role === "leader" && ledTerms.get(raft) !== raft.term) {
			ledTerms.set(raft, raft.term);
			for (const [index, entry] of applied)
				if (index > raft.log.snapshotIndex && JSON.stringify(raft.log.slice(index, index + 1)[0]) !== entry)
					evidence.incomplete.push(`${run.now.node} leads term ${raft.term} without entry ${index}`);
		}
		for (const entry of lastBatches.get(raft) ?? []) {
			const first = applied.get(entry.index) ?? JSON.stringify(entry);
			applied.set(entry.index, first);
			if (first !== JSON.stringify(entry))
				evidence.conflicts.push(`${run.now.node} applied another entry ${entry.index}`);
		}
		lastBatches.set(raft, ready?.committed ?? []);
	});
	return evidence;
}

/** For each value, the values that it has replaced on a server, directly or not, and itself. */
function watchLineages(): ReadonlyMap<string, readonly string[]> {
	const lineages = new Map([["nothing", ["nothing"]]]);
	afterEachCall(KeyValue.prototype, "transact", (_, result, { run: [put] }) => {
		if (result.kind !== "ran" || !result.held || put?.do !== "put") return;
		const replaced = lineages.get(nameOf(result.results[0]?.[0])) ?? [];
		if (!lineages.has(nameOf(put))) lineages.set(nameOf(put), [...replaced, nameOf(put)]);
	});
	return lineages;
}

const sameWrite = (a: RunRequest | ReadRequest, b: RunRequest | ReadRequest): boolean =>
	"transaction" in a && "transaction" in b && a.transaction === b.transaction;

/** The value that each reply shows for its key. */
function observations(
	run: AuditedRun,
): readonly { key: string; value: string; calledUs: number; returnedUs: number }[] {
	const calls = [runMessage, readMessage].flatMap((name) => run.exchanges<RunRequest | ReadRequest, StoreReply>(name));
	return calls.flatMap(({ node, request, reply, calledUs, returnedUs }) => {
		if (servers.includes(node)) return [];
		const [operation] = "operations" in request ? request.operations : request.transaction.run;
		if (operation === undefined || operation.do === "range") return [];
		const { key } = operation;
		if (reply?.kind === "read") return [{ key, value: nameOf(reply.results[0]?.[0]), calledUs, returnedUs }];
		if (reply?.kind !== "ran" || reply.result?.kind !== "ran" || operation.do !== "put") return [];
		const value = nameOf(reply.result.held ? operation : reply.result.results[0]?.[0]);
		// A repeated write may have taken effect at its first try.
		const tries = calls.filter((call) => sameWrite(call.request, request));
		return [{ key, value, calledUs: Math.min(...tries.map((call) => call.calledUs)), returnedUs }];
	});
}

/** A single copy has one lineage for each key, and never goes back in it. */
function anomalies(run: AuditedRun, lineages: ReadonlyMap<string, readonly string[]>): readonly string[] {
	const seen = observations(run);
	const follows = (later: string, earlier: string): boolean => lineages.get(later)?.includes(earlier) === true;
	return seen.flatMap((a) =>
		seen
			.filter((b) => a.key === b.key && !follows(b.value, a.value))
			.filter((b) => a.returnedUs < b.calledUs || !follows(a.value, b.value))
			.map((b) => `${a.key} was ${a.value} at ${a.returnedUs}us and ${b.value} at ${b.returnedUs}us`),
	);
}

/** Values that clients saw, and that are in no running server's memory and on no disk. */
function vanished(run: AuditedRun): readonly string[] {
	const hasData = (node: string): boolean =>
		Number(run.inspect(node)?.store?.keys ?? 0) > 0 || JSON.stringify(run.files(node, "raft/")).includes('"key-');
	if (servers.some(hasData)) return [];
	return observations(run).flatMap(({ value }) => (value === "nothing" ? [] : [`no server has ${value}`]));
}

function audit(lab: StoreLab, seed: number): Audit {
	const run = new AuditedRun(storePlan({ ...lab, loads: 2, untilUs: 3_500_000 }), storeRegistry, seed);
	const { conflicts, incomplete } = watchLogs(run);
	const lineages = watchLineages();
	run.finish();
	const evidence = {
		"store.linearizable": [...anomalies(run, lineages), ...vanished(run)],
		"raft.stateMachineSafety": conflicts,
		"raft.leaderCompleteness": incomplete,
	};
	return { run, evidence };
}

test("the checks of Raft and its store agree with the servers' logs and values", () => {
	expectAgreement(firstSeeds(30, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: [...servers, "c1"],
			copies: servers,
			aims: aimsAt(servers, "facts raft.committed", "count diskSynced"),
			kinds: [...allKinds, "isolate", "pause"],
			fromUs: 400_000,
			untilUs: 2_200_000,
			durationUsMax: 900_000,
		});
		const unsafe = [{ sync: "off" }, { quorum: 1 }, { reads: "unchecked", checkQuorum: "off" }];
		const store = { electionTimeout: "150ms", heartbeat: "50ms", ...dice.pick<Config>([{}, ...unsafe]) };
		const load = { clients: 1, keys: 2, think: "40ms", patience: "500ms", lasts: dice.pick(["1500ms", "3s"]) };
		return audit({ story, store, load }, seed);
	});
});

/** Compares the picture of the database's logs, and its captions, with the servers' memory under random faults. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { writeAcknowledged } from "../../../src/os/database/fact-names.ts";
import { captionLogs, listNotes } from "../../../src/os/database/view/log-captions.ts";
import {
	epochAt,
	readShardLogs,
	type ServerRow,
	type ShardLogs,
	selectIndexes,
} from "../../../src/os/database/view/log-model.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import type { CaptionProps } from "../../../src/shared/view/view.ts";
import { seedCount } from "../../support/depth.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { type DatabaseSetup, databasePlan } from "../../support/services/database-run.ts";
import { advance } from "./kernel-truth.ts";
import { probeRoundTrip } from "./link-probe.ts";

const seconds = 4;
const stepUs = 97_001;
/** A server publishes a change once it is synced. Only a state that has lasted this long is compared. */
const settleUs = 10_000;

function faultLines(servers: readonly string[], hasMonitor: boolean): fc.Arbitrary<readonly string[]> {
	const server = fc.constantFrom(...servers);
	const duration = fc.constantFrom("", " for 300ms", " for 1200ms");
	const fault = fc.oneof(
		fc.tuple(fc.constantFrom("crash", "pause"), fc.constantFrom(...servers, ...(hasMonitor ? ["monitor"] : []))),
		server.map((name) => ["partition", `{${name} ann} {*}`]),
		fc.constant(["partition", `{${servers[0]} ann} {*}`]),
	);
	const timed = fc.tuple(fc.integer({ min: 200, max: 2_500 }), fault, duration, fc.integer({ min: 0, max: 3 }));
	return fc
		.array(timed, { minLength: 1, maxLength: 4 })
		.map((faults) =>
			faults
				.flatMap(([atMs, [verb, target], end, luck]) => [
					`${atMs}ms ${verb} ${target}${end}`,
					...(verb === "crash" && luck < 2 ? [`${atMs + 50}ms wipe ${target}`] : []),
				])
				.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)),
		);
}

const setups: fc.Arbitrary<DatabaseSetup> = fc
	.record({
		shards: fc.constantFrom<{ [shard: string]: number }>({ A: 3 }, { A: 3 }, { A: 1 }, { A: 7 }, { A: 2, B: 2 }),
		acknowledge: fc.constantFrom("primary", "one-replica", "in-sync"),
		replicasMin: fc.constantFrom(0, 0, 1),
		logKept: fc.constantFrom(3, 1_000),
		promote: fc.constantFrom("most-advanced", "in-sync", "first", null),
	})
	.chain(({ shards, promote, ...server }) => {
		const servers = Object.entries(shards).flatMap(([shard, count]) =>
			Array.from({ length: count }, (_, index) => `${shard.toLowerCase()}${index + 1}`),
		);
		const client = { period: "130ms", readRatio: 0, timeout: "600ms" };
		return faultLines(servers, promote !== null).map((scenario) => ({
			shards,
			server: { ...server, replicaTimeout: "300ms", copyWork: "10ms" },
			monitor: promote === null ? null : { promote, period: "100ms", timeout: "300ms" },
			clients: { ann: client, bob: client },
			scenario,
			seconds,
		}));
	});

/** One of the observed moments falls in the start of the only server, after a wipe. */
const wipedOnlyServer: DatabaseSetup = {
	shards: { A: 1 },
	monitor: null,
	scenario: ["2092ms crash a1 for 1200ms", "2142ms wipe a1"],
	seconds,
};

interface Memory {
	readonly role: string;
	readonly epoch: number;
	readonly entries: number;
}

interface Moment {
	readonly props: CaptionProps;
	readonly events: EventList;
	/** By node. Undefined while it is down. */
	readonly memories: readonly (Memory | undefined)[];
	canTalk(a: number, b: number): boolean;
}

function* observe(setup: DatabaseSetup): Generator<Moment> {
	const plan = databasePlan(setup);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const [facts, events] = [new LatestFacts(), new EventList(plan)];
	const projection = new Projection(plan, serviceProfiles);
	for (const observer of [facts, events]) kernel.log.observe(observer);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	const inspect = () => plan.nodes.map((_, node) => kernel.inspect(node)?.["db-server"] as Memory | undefined);
	const commands: Command[] = [];
	for (let atUs = stepUs; atUs < plan.untilUs; atUs += stepUs) {
		commands.push(...advance(kernel, atUs - settleUs));
		const before = JSON.stringify(inspect());
		commands.push(...advance(kernel, atUs));
		const memories = inspect();
		if (JSON.stringify(memories) !== before) continue;
		const cluster = projection.snapshot();
		const props: CaptionProps = {
			plan,
			atUs,
			cluster,
			facts: facts.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }) => plan.names[name] ?? "",
		};
		yield { props, events, memories, canTalk: (a, b) => probeRoundTrip(plan, commands, a, b) };
	}
	kernel.close();
}

const epochsOf = ({ history, length }: ServerRow): readonly (number | undefined)[] =>
	Array.from({ length }, (_, offset) => epochAt(history, offset + 1));

/** @returns the texts that it has checked */
function checkShard(shard: ShardLogs, { props, events, memories, canTalk }: Moment): readonly string[] {
	const { rows, name } = shard;
	const { byNode, conclusion } = captionLogs(props, rows);
	const primaries = rows.filter(({ node }) => memories[node]?.role === "primary");
	const leader = primaries.find(({ isOutdated }) => !isOutdated);
	const newest = epochsOf(rows.find(({ node }) => node === shard.newest.node) as ServerRow);
	const acknowledged = events.facts(writeAcknowledged).filter(({ body }) => body.shard === name);
	const indexes = selectIndexes(shard, 10);
	if (conclusion?.text.endsWith("is the primary")) expect(primaries).toEqual([leader]);
	expect(conclusion?.text === "no primary is running").toBe(primaries.length === 0);
	const texts = rows.flatMap((row) => {
		const memory = memories[row.node];
		const epochs = epochsOf(row);
		expect(row.role).toBe(memory?.role ?? null);
		if (memory !== undefined) {
			expect(row.standing?.value.epoch).toBe(memory.epoch);
			// A pause can come between an append and its sync, and then lasts longer than `settleUs`.
			if (row.status === "paused") expect(row.length).toBeLessThanOrEqual(memory.entries);
			else expect(row.length).toBe(memory.entries);
		}
		const isOvertaken = rows.some(({ node }) => Number(memories[node]?.epoch) > Number(memory?.epoch));
		if (memory?.role === "primary" && isOvertaken) expect(row.isOutdated).toBe(true);
		expect(row.cutOffFrom).toBe(leader === undefined || canTalk(leader.node, row.node) ? null : leader.name);
		const sameCount = epochs.filter((epoch, offset) => epoch === newest[offset]).length;
		expect([row.behindCount, row.divergedCount]).toEqual([newest.length - sameCount, epochs.length - sameCount]);
		for (const { body } of acknowledged.filter(({ body }) => epochs[body.index - 1] === body.epoch))
			expect(row.acknowledgedLength).toBeGreaterThanOrEqual(body.index);
		// Such a primary acknowledges nothing without all members of its set. Its successor can commit those entries.
		if (row.awaited.length > 0 && !row.isOutdated) expect(row.acknowledgedLength).toBeLessThan(row.length);
		if (row.length > 0) expect(indexes).toContain(row.length);
		expect(byNode.get(row.node)?.text.length ?? 0).toBeLessThanOrEqual(22);
		return listNotes(row, shard.newest.name);
	});
	return [...texts, conclusion?.text ?? ""];
}

test("the roles, logs, lag and acknowledged entries are those of the servers", async () => {
	const texts = new Set<string>();
	await fc.assert(
		fc.property(fc.noBias(setups), (setup) => {
			for (const moment of observe(setup))
				for (const shard of readShardLogs(moment.props)) for (const text of checkShard(shard, moment)) texts.add(text);
		}),
		{ seed: 1, numRuns: seedCount(25, 400), examples: [[wipedOnlyServer]], endOnFailure: true },
	);
	const situations = [/behind/, /lacks/, /cut off/, /wiped/, /full copy/, /refuses/, /waits for/, /not in sync/];
	const conclusions = [/is the primary/, /2 servers act/, /no primary/, /paused/];
	for (const pattern of [...situations, ...conclusions])
		expect([...texts]).toContainEqual(expect.stringMatching(pattern));
});

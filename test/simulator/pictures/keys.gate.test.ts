/** Compares the picture of keys with the servers' own state and with the answers to reads, under random faults. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { keysAudited, requestEnded } from "../../../src/os/database/fact-names.ts";
import { type KeyMap, readKeyMap } from "../../../src/os/database/view/shard-model.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { required } from "../../../src/shared/errors.ts";
import { LatestFacts, queryEntriesMax } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { selectFacts } from "../../../src/shared/view/members.ts";
import type { CaptionProps } from "../../../src/shared/view/view.ts";
import { seedCount } from "../../support/depth.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";

const second = 1_000_000;
const keyCount = 20;

/** The shop fills the database, and then sends only what it is asked to. */
function startCluster(seed: number, parameters: { readonly [name: string]: string }) {
	const text = labText("shards").replace("period: 50ms", "period: 0us");
	const plan = labPlan("shards", { variant: "no-faults", parameters, untilUs: 600 * second }, text);
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const facts = new LatestFacts();
	const projection = new Projection(plan, serviceProfiles);
	kernel.log.observe(facts);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	const run = (durationUs: number, ...lines: readonly string[]): CaptionProps => {
		for (const line of lines) kernel.command(line);
		kernel.advance({ untilUs: kernel.nowUs + durationUs });
		const cluster = projection.snapshot();
		return {
			plan,
			cluster,
			atUs: kernel.nowUs,
			facts: facts.entries(new Set(plan.names.keys()), queryEntriesMax),
			statusOf: (node) => required(cluster.nodes[node], "a node").status,
			nameOf: ({ name }) => required(plan.names[name], "a name"),
		};
	};
	return { kernel, run };
}

const pictureOf = (props: CaptionProps): KeyMap => required(readKeyMap(props), "the picture");
const keysOf = (picture: KeyMap) => required(picture.keys, "the keys");

/** A fact waits for the disk, so the memory of a server can be a few milliseconds ahead of the picture. */
const syncDurationUs = 10_000;

const server = fc.constantFrom("a-1", "b-1", "b-*", "c-1", "e-1", "e-*");
const commands = fc.oneof(
	fc.constantFrom("add", "remove", "remove B").map((request) => [`ask monitor ${request}`]),
	fc.tuple(fc.constantFrom("crash", "restart", "pause", "resume"), server).map((words) => [words.join(" ")]),
	fc.constantFrom("b-*", "e-*", "monitor").map((nodes) => [`crash ${nodes}`, `wipe ${nodes}`]),
	fc.constantFrom("cut network a-1", "cut network monitor", "heal all", "restart *").map((line) => [line]),
);
const cases = fc.record({
	seed: fc.nat(1_000),
	parameters: fc.record({
		placement: fc.constantFrom("consistent", "modulo"),
		points: fc.constantFrom("1", "8", "128"),
		copies: fc.constantFrom("1", "2"),
	}),
	steps: fc.array(fc.tuple(commands, fc.constantFrom(20_000, 45_000, 70_000, 1_500_000)), {
		minLength: 5,
		maxLength: 9,
	}),
});

test("the picture has every key where the servers have it, and calls exactly the missing keys lost", async () => {
	const seen = new Set<string>();
	const property = fc.property(cases, ({ seed, parameters, steps }) => {
		const { kernel, run } = startCluster(seed, parameters);
		const inspectAll = (picture: KeyMap) =>
			new Map(
				picture.shards.flatMap(({ servers }) => servers.map(({ node }) => [node, kernel.inspect(node)?.["db-server"]])),
			);
		let picture = pictureOf(run(second));
		for (const [lines, durationUs] of steps) {
			run(durationUs, ...lines);
			const earlier = inspectAll(picture);
			picture = pictureOf(run(syncDurationUs));
			const states = inspectAll(picture);
			for (const { servers, state, count } of picture.shards) {
				seen.add(state);
				expect(state === "down").toBe(servers.every(({ status }) => status !== "up"));
				for (const { node, status, held, isPrimary } of servers) {
					const truth = states.get(node);
					if (status !== "up" || JSON.stringify(truth) !== JSON.stringify(earlier.get(node))) continue;
					// A replica can have keys on its disk that it has not applied yet.
					if (truth?.applied === truth?.entries) expect(held?.value.count).toBe(truth?.keys);
					if (isPrimary) expect(truth).toMatchObject({ role: "primary", keys: count });
				}
			}
			for (const { state } of keysOf(picture)) seen.add(state);
			expect(new Set(keysOf(picture).map(({ key }) => key)).size).toBe(keyCount);
		}
		const lostEarlier = keysOf(picture).filter(({ state }) => state === "lost");
		const healed = keysOf(pictureOf(run(5 * second, "heal all", "resume *", "restart *")));
		expect(healed).toHaveLength(keyCount);
		for (const { key, state } of healed) {
			const [outcome] = selectFacts(run(150_000, `ask shop "read ${key}"`), requestEnded).slice(-1);
			const read = outcome?.value.about === key ? outcome : selectFacts(run(3 * second), requestEnded).at(-1);
			expect(read?.value, key).toMatchObject({ about: key, isOk: true });
			expect(read?.value.value === null, key).toBe(state === "lost");
			if (lostEarlier.some((lost) => lost.key === key)) expect(state, key).toBe("lost");
		}
		kernel.close();
	});
	await fc.assert(property, { seed: 1, numRuns: seedCount(12, 120) });
	expect([...seen].sort()).toEqual(["arrived", "down", "leaving", "lost", "noPrimary", "stays", "up"]);
});

test("the keys of a replica that has restarted, and has not applied its log yet, are still shown", () => {
	const { run } = startCluster(1, {});
	run(second);
	run(1, "crash b-1", "wipe b-1");
	const restarted = pictureOf(run(200_000, "restart b-2"));
	expect(restarted.shards[1]).toMatchObject({ state: "noPrimary", count: 5 });
	const wiped = pictureOf(run(1, "crash b-2", "wipe b-2"));
	expect(keysOf(wiped).filter(({ state }) => state === "lost")).toHaveLength(5);
});

test("keys that are on their way to a crashed shard count as unavailable, as an audit finds them", () => {
	const { run } = startCluster(1, { points: "1" });
	run(second);
	const picture = pictureOf(run(second, "crash a-*", "ask monitor remove D"));
	const [audit] = selectFacts(run(8 * second, "ask shop audit"), keysAudited);
	expect(picture.unavailableCount).toBeGreaterThan(picture.shards[0]?.count as number);
	expect(picture.unavailableCount).toBe(audit?.value.unreadable);
});

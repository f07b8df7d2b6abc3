/** Members on the real kernel: who enters, number of messages, published facts, and why each rule is needed. */
import { describe, expect, test } from "vitest";
import { runService, type ServiceRun } from "../../../test/support/services/service-run.ts";
import type { PlainValue } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import type { LinkModel } from "../../shared/plan/plan.ts";
import { mutexAlgorithms } from "./algorithm.ts";
import { readMutexConfig } from "./config.ts";
import { consentChanged, entryWanted, sectionEntered } from "./fact-names.ts";
import { entryCost } from "./formulas.ts";
import { mutualExclusionDefinition } from "./mutual-exclusion.ts";
import { quorumOf } from "./quorums.ts";

type Config = { readonly [key: string]: PlainValue };
interface Options {
	readonly physics?: Partial<LinkModel>;
	readonly seed?: number;
	readonly configs?: { readonly [node: string]: Config };
	readonly untilUs?: number;
}

const seeds = [1, 2, 3, 4, 5];
const jitter = { jitter: { kind: "uniform", maxUs: 3_000 }, fifo: true } as const;

function run(
	count: number,
	config: Config,
	{ physics = jitter, seed = 1, configs = {}, untilUs = 5_000_000 }: Options = {},
): ServiceRun {
	return runService({ definition: mutualExclusionDefinition, count, config, configs, physics, seed, untilUs });
}

/** Only one member wants to enter, five times. */
function alone(algorithm: string, count: number): ServiceRun {
	return run(count, { algorithm, entries: 0 }, { configs: { [`n${count}`]: { entries: 5, think: "300ms" } } });
}

const busy = { think: "1ms", hold: "5ms", entries: 10 };
const invariants = mutualExclusionDefinition.invariants?.map(({ name }) => name) ?? [];

describe.each(mutexAlgorithms)("%s", (algorithm) => {
	test.each([1, 2, 5, 7, 10])("%i members all enter, one at a time, with the expected number of messages", (count) => {
		for (const seed of seeds) {
			const result = run(count, { ...busy, algorithm }, { seed });
			expect(result.exceptions).toEqual([]);
			for (const name of invariants) expect(`${name}: ${result.violationOf(name)}`).toBe(`${name}: null`);
			expect(result.facts(sectionEntered)).toHaveLength(10 * count);
		}
	});
});

function sentBy(result: ServiceRun, ...kinds: readonly string[]): number {
	return kinds.reduce((sum, kind) => sum + result.sent(`mutex.${kind}`).length, 0);
}

describe("message counts", () => {
	test.each([2, 5, 10])("central: 3 messages per entry with %i members", (count) => {
		expect(sentBy(alone("central", count), "request", "grant", "release")).toBe(5 * 3);
	});

	test.each([2, 5, 10, 32])("Ricart-Agrawala: 2(N-1) messages per entry, with any load and %i members", (count) => {
		const cost = 2 * (count - 1);
		expect(entryCost("ricart-agrawala", count)).toMatchObject({ least: cost, most: cost });
		expect(sentBy(alone("ricart-agrawala", count), "request", "reply")).toBe(5 * cost);
		const crowded = run(count, { ...busy, entries: 3, algorithm: "ricart-agrawala" });
		expect(sentBy(crowded, "request", "reply")).toBe(3 * count * cost);
		expect(new Set(crowded.measured("mutex.messages"))).toEqual(new Set([cost]));
	});

	test.each([3, 7, 13, 21, 31])("Maekawa: 3(K-1) messages per entry without competition, with %i members", (count) => {
		const quorum = quorumOf(0, count).length;
		expect(sentBy(alone("maekawa", count), "request", "grant", "release", "failed", "inquire", "yield")).toBe(
			5 * 3 * (quorum - 1),
		);
	});

	test.each([7, 13, 21, 31])(
		"Maekawa: on average at most 5 sqrt(N) messages per entry if all compete, with %i members",
		(count) => {
			for (const seed of seeds) {
				const result = run(count, { ...busy, entries: 4, algorithm: "maekawa" }, { seed });
				const mean = sentBy(result, "request", "grant", "release", "failed", "inquire", "yield") / (4 * count);
				expect(mean).toBeGreaterThan(3 * (quorumOf(0, count).length - 1));
				expect(mean).toBeLessThanOrEqual(5 * Math.sqrt(count));
			}
		},
	);

	test("token ring: one hop per entry if all members want to enter, whole rounds if only one does", () => {
		const crowded = run(5, { ...busy, think: "0us", algorithm: "token-ring" });
		const hops = crowded.measured("mutex.messages");
		expect(hops.slice(1, 45).every((count) => count === 1)).toBe(true);
		const single = alone("token-ring", 5).measured("mutex.messages");
		expect(single.slice(1).every((count) => count % 5 === 0 && count > 0)).toBe(true);
	});
});

describe("the permissions that a member publishes", () => {
	test.each(["central", "ricart-agrawala", "maekawa"])(
		"%s: when it enters, all members that it asked have agreed",
		(algorithm) => {
			for (const seed of seeds) {
				const result = run(7, { ...busy, algorithm }, { seed });
				const latest = new Map<string, FactValue<typeof consentChanged>>();
				const wanted = new Map<string, FactValue<typeof entryWanted>>();
				for (const { node, fields, body } of result.list.of("factStated")) {
					const fact = { node, name: String(fields.name), value: body };
					if (isFact(fact, entryWanted)) wanted.set(node, fact.value);
					else if (isFact(fact, consentChanged)) latest.set(`${node} ${fact.value.key}`, fact.value);
					else if (isFact(fact, sectionEntered)) {
						const { asks, request } = wanted.get(node) as FactValue<typeof entryWanted>;
						const said = asks.map((name) => latest.get(`${node} ${name}`));
						// A vote that is asked back is still valid.
						expect(said).toEqual(
							asks.map((key) => ({ key, consent: expect.stringMatching(/^(given|asked-back)$/), request })),
						);
					}
				}
				expect(latest.size).toBeGreaterThan(5);
			}
		},
	);

	test("Maekawa's refusals, inquiries and yields are published too, one for each message", () => {
		const result = run(13, { ...busy, entries: 4, algorithm: "maekawa" });
		const told = (consent: string): number =>
			result.facts(consentChanged).filter(({ body }) => body.consent === consent).length;
		for (const [consent, kind] of [
			["given", "grant"],
			["given-back", "yield"],
		] as const) {
			expect(told(consent)).toBeGreaterThan(0);
			expect(told(consent)).toBe(sentBy(result, kind));
		}
		expect(told("refused")).toBeGreaterThan(0);
		// An inquiry is not published if the vote was already returned, or if its member is in the critical section.
		expect(told("asked-back")).toBeLessThanOrEqual(sentBy(result, "inquire"));
	});
});

describe("each rule is needed", () => {
	test("Ricart-Agrawala admits two members if none defers its answer", () => {
		for (const seed of seeds)
			expect(
				run(5, { ...busy, algorithm: "ricart-agrawala", mistake: "never-defer" }, { seed }).violationOf(
					"mutex.oneAtATime",
				),
			).not.toBeNull();
	});

	test("Maekawa admits two members if quorums do not share a member", () => {
		for (const seed of seeds)
			expect(
				run(7, { ...busy, algorithm: "maekawa", mistake: "split-quorums" }, { seed }).violationOf("mutex.oneAtATime"),
			).not.toBeNull();
	});

	test("Maekawa has a deadlock without inquiries", () => {
		for (const seed of seeds)
			expect(
				run(7, { ...busy, algorithm: "maekawa", mistake: "no-inquiry" }, { seed }).violationOf("mutex.everyoneEnters"),
			).not.toBeNull();
	});

	test("two tokens admit two members", () => {
		for (const seed of seeds)
			expect(
				run(5, { ...busy, algorithm: "token-ring", mistake: "two-tokens" }, { seed }).violationOf("mutex.oneAtATime"),
			).not.toBeNull();
	});

	test("a link that duplicates messages creates a second token, unless tokens are numbered", () => {
		// The number of tokens grows quickly, so the run is short.
		const options = { physics: { ...jitter, duplicateRatio: 0.05 }, untilUs: 800_000 };
		const broken = (seed: number, mistake: string): string | null =>
			run(
				5,
				{ algorithm: "token-ring", entries: 1_000, think: "20ms", hold: "5ms", mistake },
				{ ...options, seed },
			).violationOf("mutex.oneAtATime");
		expect(seeds.filter((seed) => broken(seed, "none") !== null)).toEqual([]);
		expect(seeds.filter((seed) => broken(seed, "unnumbered-token") !== null).length).toBeGreaterThanOrEqual(2);
	});

	test.each(["central", "ricart-agrawala", "maekawa"])(
		"%s: duplicated messages do not admit a second member",
		(algorithm) => {
			for (const seed of seeds)
				expect(
					run(5, { ...busy, algorithm }, { physics: { ...jitter, duplicateRatio: 0.2 }, seed }).violationOf(
						"mutex.oneAtATime",
					),
				).toBeNull();
		},
	);
});

test.each(["central", "token-ring", "ricart-agrawala"])(
	"%s: every member enters although messages are duplicated",
	(algorithm) => {
		const result = run(4, { ...busy, algorithm }, { physics: { ...jitter, duplicateRatio: 0.3 }, untilUs: 600_000 });
		expect(result.facts(sectionEntered)).toHaveLength(4 * busy.entries);
	},
);

test("a member shows its number of messages and the expected one", () => {
	expect(alone("ricart-agrawala", 4).inspect("n4")).toMatchObject({
		entries: 5,
		messagesOfLastEntry: 6,
		messagesExpected: "2(N-1)",
		state: "thinking",
	});
});

test.each([
	[{ algorithm: "token" }, "mutual-exclusion: algorithm must be one of central, token-ring, ricart-agrawala, maekawa"],
	[{ hold: "0us" }, "mutual-exclusion: hold must be a duration from 1us to 1h"],
	[{ entires: 3 }, 'mutual-exclusion: unknown key "entires"; did you mean entries?'],
])("the configuration %o is refused", (config, message) => {
	expect(() => readMutexConfig(config)).toThrow(message);
});

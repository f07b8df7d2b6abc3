import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import type { PlainMap } from "../../shared/encoding/plain-value.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { registry } from "../registry.ts";
import { Choices } from "./choices.ts";
import { readProposerConfig } from "./config.ts";
import { proposerState, valueLearned } from "./fact-names.ts";

function run(plan: Plan, seed = 1) {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const events = new EventList(plan);
	kernel.log.observe(events);
	kernel.advance({ untilUs: plan.untilUs });
	const facts = (name: string): readonly PlainMap[] =>
		events.of("factStated").flatMap(({ fields, body }) => (fields.name === name ? [body as PlainMap] : []));
	return { events, facts, learned: facts(valueLearned).map(({ ballot, value }) => `${ballot} ${value}`) };
}

const onRequest = (story: readonly string[], parameters: { readonly [name: string]: string } = {}) =>
	run(labPlan("paxos", { variant: "no-faults", parameters: { proposes: "on-request", ...parameters }, story }));

const annReachesTwo = ["100ms cut ann acceptor-3", '1s ask ann "propose"'];
const bobReachesTwo = ["100ms cut bob acceptor-1", '3s ask bob "propose"'];

test("a proposer that hears of no value proposes its own, or the one that the user gives", () => {
	expect(onRequest(['1s ask bob "propose"']).learned).toEqual(["2 sushi"]);
	expect(onRequest(['1s ask ann "propose green tea"']).learned).toEqual(["1 green tea"]);
});

test("a proposer adopts a value that a single promise reports", () => {
	expect(onRequest([...annReachesTwo, ...bobReachesTwo]).learned).toEqual(["1 pizza", "2 pizza"]);
});

test("an acceptor keeps its acceptance through a crash, but not through a wipe", () => {
	const story = [...annReachesTwo, ...bobReachesTwo, "2s crash acceptor-2", "2200ms restart acceptor-2"];
	expect(onRequest(story).learned).toEqual(["1 pizza", "2 pizza"]);
	expect(onRequest([...story, "2100ms wipe acceptor-2"]).learned).toEqual(["1 pizza", "2 sushi"]);
});

test("an acceptor keeps its promise through a crash only if it is on disk", () => {
	const learnedWith = (promises: string) =>
		run(labPlan("paxos", { variant: "forgotten-promise", parameters: { promises } })).facts(valueLearned);
	expect(learnedWith("memory").map(({ value }) => value)).toEqual(["pizza", "sushi"]);
	expect(new Set(learnedWith("disk").map(({ value }) => value)).size).toBe(1);
});

test("a restarted proposer gets no second majority for the same ballot", () => {
	const story = ['1s ask ann "propose"', "2s crash ann", "2100ms restart ann", '3s ask ann "propose tea"'];
	expect(onRequest(story).learned).toEqual(["1 pizza", "3 pizza"]);
});

test("a minority of acceptors accepts nothing, and the proposer finishes when a majority is back", () => {
	const story = ["500ms crash acceptor-1", "500ms crash acceptor-2", '1s ask ann "propose"'];
	expect(onRequest(story).facts("paxos.accepted")).toEqual([]);
	expect(onRequest([...story, "6s restart acceptor-1"]).learned).toEqual([expect.stringMatching(/ pizza$/)]);
});

test("a random backoff ends the duel with every seed", () => {
	expect(run(labPlan("paxos", { variant: "duel" })).facts("paxos.accepted")).toEqual([]);
	const plan = labPlan("paxos", { variant: "duel", parameters: { backoff: "3s" } });
	for (let seed = 1; seed <= 20; seed++) expect(run(plan, seed).learned, `seed ${seed}`).not.toEqual([]);
});

test("nodes that have both roles agree, and no two of them use the same ballot", () => {
	const node = {
		services: ["paxos-acceptor", { service: "paxos-proposer", config: { start: "10ms", period: "50ms" } }],
	};
	const { facts } = run(tinyPlan({ nodes: { a: node, b: node, c: node } }, registry));
	expect(new Set(facts(valueLearned).map(({ value }) => value)).size).toBe(1);
	const ballots = facts(proposerState).flatMap(({ phase, ballot }) => (phase === "prepare" ? [ballot] : []));
	expect(ballots.length).toBeGreaterThan(5);
	expect(new Set(ballots).size).toBe(ballots.length);
});

test("a value is chosen by a majority in one ballot, and not by acceptances of several ballots", () => {
	const choices = new Choices(3);
	expect(choices.add("a", { ballot: 1, value: "x" })).toBe(false);
	expect(choices.add("a", { ballot: 1, value: "x" })).toBe(false);
	expect(choices.add("b", { ballot: 3, value: "x" })).toBe(false);
	expect(choices.add("c", { ballot: 3, value: "x" })).toBe(true);
	expect(choices.add("a", { ballot: 3, value: "x" })).toBe(false);
	expect(choices.chosen).toEqual([{ ballot: 3, value: "x" }]);
});

test("a value that is empty or too long is refused", () => {
	for (const value of ["", "x".repeat(21)]) expect(() => readProposerConfig({ value })).toThrow(/value/);
	expect(onRequest([`1s ask ann "propose ${"x".repeat(21)}"`]).learned).toEqual([]);
});

/** The ticks and conclusions of service views in real runs, while nodes are down, paused or cut off. */
import { createElement, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { type Props, separate, start } from "../../../test/browser/window/view-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { readCaptions } from "../../drawing/run-captions.ts";
import { captionsByName } from "../../os/profiles.ts";
import { required } from "../../shared/errors.ts";
import { SelectionContext } from "./parts/FactLink.tsx";
import { OutageContext } from "./parts/outage-context.ts";
import { viewsByName } from "./registry.ts";

vi.mock("uplot", () => ({ default: {} }));
vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));

const second = 1_000_000;
const freePlay = (lab: string) => start(labPlan(lab, { freePlay: true }));
const conclusionOf = (props: Props): string | undefined => readCaptions(props, captionsByName).conclusion?.text;

function viewOf(name: string, props: Props): ReactElement {
	const { Component } = required(viewsByName.get(name), name);
	const view = createElement(Component, { ...props, command: () => {} });
	return createElement(SelectionContext, { value: { causality: null, select: () => {} } }, view);
}

/** Each badge as "tone: text". */
function badgesIn(markup: string): readonly string[] {
	const badges = markup.matchAll(/class="view-badge tone-(\w+)".*?<\/svg>([^<]*)/g);
	return [...badges].map(([, tone, text]) => `${tone}: ${text}`);
}

function summaryOf(view: ReactElement): readonly string[] {
	return badgesIn(/<p class="view-verdicts".*?<\/p>/.exec(renderToStaticMarkup(view))?.[0] ?? "");
}

const summary = (name: string, props: Props): readonly string[] => summaryOf(viewOf(name, props));

test("a database is not called well while its primary waits, is outdated or is missing", () => {
	const run = freePlay("primary-replicas");
	expect(conclusionOf(run(3 * second))).toBe("db-1 is the primary");
	const waiting = run(3 * second, "crash monitor db-3");
	expect(conclusionOf(waiting)).toBe("the primary waits for db-3");
	const replica = waiting.plan.nodes.findIndex(({ name }) => name === "db-3");
	expect(readCaptions(waiting, captionsByName).detailsOf?.(replica)[0]?.text).toContain("still counts as in sync");
	const split = run(4 * second, "restart monitor db-3", separate(waiting, "db-1"));
	expect(conclusionOf(split)).toBe("2 servers act as the primary");
	expect(conclusionOf(run(1, "crash db-2"))).toBe("db-1 is an outdated primary");
	expect(conclusionOf(run(1, "crash db-1"))).toBe("no primary is running");
});

test("atomic commit has no tick while a member cannot vote, and names that member", () => {
	const run = freePlay("two-phase-commit");
	const props = run(3 * second);
	const muted = "quiet: All transactions are atomic so far";
	expect(summary("commit", props)).toEqual(["good: All transactions are atomic so far"]);
	expect(summaryOf(createElement(OutageContext, { value: true }, viewOf("commit", props)))).toEqual([muted]);
	expect(summary("commit", run(second, separate(props, "participant-3")))).toEqual([
		"warning: participant-3 is cut off from the coordinator",
		muted,
	]);
	expect(summary("commit", run(second, "crash participant-2"))).toEqual([
		"warning: participant-2 is down, and 1 other node cannot take part either",
		muted,
	]);
});

test("the absence of a deadlock is no comfort while nodes wait for a crashed one", () => {
	const run = freePlay("deadlock");
	run(3 * second);
	const props = run(5 * second, "crash node-1");
	expect(conclusionOf(props)).toMatch(/^\d nodes wait for a node that is not up$/);
	expect(conclusionOf(run(1, "crash node-2 node-3 node-4 node-5"))).toBeUndefined();
});

test("failure detectors conclude nothing once all nodes are down", () => {
	const run = freePlay("failure-detectors");
	expect(conclusionOf(run(3 * second))).toBe("no running node is suspected");
	expect(conclusionOf(run(1, "crash node-*"))).toBeUndefined();
});

test("a laptop gets no film from a crashed server, and plays none while it is paused", () => {
	const run = freePlay("movie-night");
	expect(conclusionOf(run(6 * second))).toBe("laptop gets the film from chicago-door");
	expect(conclusionOf(run(1, "crash chicago-door"))).toBe("laptop plays from its buffer");
	expect(conclusionOf(run(1, "pause laptop"))).toBeUndefined();
});

test("the keys of a crashed shard are unavailable, and lost only once its last copy is wiped", () => {
	const run = start(labPlan("shards", { variant: "no-faults" }));
	const inUse = "quiet: 4 shards are in use";
	expect(conclusionOf(run(second))).toBe("4 shards are in use");
	const failing = run(1, "crash b-1", "wipe b-1");
	expect([summary("keys", failing), conclusionOf(failing)]).toEqual([[inUse], "shard B has no primary"]);
	const down = run(1, "crash b-2");
	expect(summary("keys", down)).toEqual(["bad: 5 keys are unavailable", inUse]);
	expect(conclusionOf(down)).toBe("5 keys are out of reach");
	expect(summary("keys", run(1, "wipe b-2"))).toEqual(["bad: 5 keys are lost", inUse]);
	const empty = run(3 * second, "restart b-*");
	expect([summary("keys", empty)[0], conclusionOf(empty)]).toEqual(["bad: 5 keys are lost", "shard B lost its data"]);
	expect(summary("keys", run(second, 'ask shop "write jam"'))[0]).toBe("bad: 4 keys are lost");
});

test("keys count as moved when they arrive, and only for the last change of the shards", () => {
	const run = start(labPlan("shards", { variant: "no-faults", parameters: { placement: "modulo" } }));
	run(second);
	expect(summary("keys", run(4_000, "ask monitor add")).slice(1)).toEqual(["warning: Keys are moving"]);
	expect(summary("keys", run(second))).toEqual(["quiet: 5 shards are in use", "quiet: Last change: 16 keys moved"]);
	expect(summary("keys", run(4_000, "ask monitor remove")).slice(1)).toEqual(["warning: Keys are moving"]);
});

test("with more keys than a server lists, the shards have counts, also of wiped keys", () => {
	const run = start(labPlan("shards", { variant: "no-faults", parameters: { copies: "1", points: "1" } }));
	run(second);
	for (let key = 0; key < 160; key++) run(10_000, `ask shop "write item-${key}"`);
	const markup = renderToStaticMarkup(viewOf("keys", run(second)));
	const counts = [...markup.matchAll(/(\d+) keys?, \d+% of the ring/g)].map(([, count]) => Number(count));
	expect([counts.reduce((sum, count) => sum + count), markup.includes("keys-key")]).toEqual([180, false]);
	expect(summary("keys", run(1, "crash d-1", "wipe d-1"))[0]).toBe(`bad: ${counts[3]} keys were wiped`);
});

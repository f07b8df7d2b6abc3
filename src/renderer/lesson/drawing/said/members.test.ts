import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../../test/support/fact-table.ts";
import { rumourLearned, spreadExpected } from "../../../../os/gossip/fact-names.ts";
import { clockCaptions } from "./clocks.ts";
import { gossipCaptions } from "./gossip.ts";
import { membershipCaptions } from "./membership.ts";

const names = ["node-1", "node-2", "node-3"] as const;

test("a caption counts the live nodes that consider the node crashed", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["membership"]])));
	const dead = (key: string) => ({ key, state: "dead", life: 1, incarnation: 0 });
	const facts = [
		["node-1", "membership.state", dead("node-3")],
		["node-2", "membership.state", dead("node-3")],
	] as const;
	expect([...membershipCaptions.read(propsFor(facts)).lines]).toEqual([[2, { text: "“crashed”, say 2 nodes", tone: "bad" }]]);
	expect([...membershipCaptions.read(propsFor(facts, { down: ["node-2"] })).lines]).toEqual([[2, { text: "“crashed”, says 1 node", tone: "bad" }]]);
});

test("nodes that have not received the rumour are dimmed", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["gossip"]])));
	const expected = { mode: "push", roundUs: 100_000, interest: 0, members: 3, knowing: [1, 2, 3], pushRounds: 3 };
	const { lines, dimmed } = gossipCaptions.read(
		propsFor([
			["node-1", spreadExpected, expected],
			["node-1", rumourLearned, 0],
		]),
	);
	expect([...lines]).toEqual([[0, { text: "knows it", tone: "good" }]]);
	expect([...(dimmed ?? [])]).toEqual([1, 2]);
});

test("a clock's caption shows its error against simulation time", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["time-sync"]])));
	const set = (timeUs: number) => ({ timeUs, boundUs: 20_000, limitUs: 0, isSettled: false, correctionUs: 0, roundTripUs: 40_000, minDelayUs: 0 });
	const { lines } = clockCaptions.read(
		propsFor([
			["node-1", "time.served", 1_000_000, 1_000_000],
			["node-2", "time.set", set(1_023_000), 1_000_000],
			["node-3", "time.set", set(993_000), 1_000_000],
		]),
	);
	expect([...lines.values()].map(({ text }) => text)).toEqual(["exact", "23 ms ahead", "7 ms behind"]);
});

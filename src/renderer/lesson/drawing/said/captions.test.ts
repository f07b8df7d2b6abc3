import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../../test/support/fact-table.ts";
import { transactionBegun, transactionDecided, transactionVoted } from "../../../../os/commit/fact-names.ts";
import { leaderFollowed } from "../../../../os/elections/fact-names.ts";
import type { Captions } from "../caption-types.ts";
import { commitCaptions } from "./commit.ts";
import { electionCaptions } from "./elections.ts";
import { quorumStoreCaptions } from "./quorum-store.ts";
import { ticketCaptions } from "./tickets.ts";

const textsOf = ({ lines }: Captions): readonly string[] => [...lines.values()].map(({ text, tone }) => `${text} ${tone}`);

test("each node names its leader, and two leaders are marked as wrong", () => {
	const propsFor = factTableBuilder({ "node-1": ["elections"], "node-2": ["elections"], "node-3": ["elections"] });
	const member = (leader: string, isElecting = false) => ({ round: 1, isElecting, leader });
	const oneLeader = electionCaptions.read(
		propsFor([
			["node-1", leaderFollowed, member("node-3")],
			["node-2", leaderFollowed, member("", true)],
			["node-3", leaderFollowed, member("node-3")],
		]),
	);
	expect(textsOf(oneLeader)).toEqual(["follows node-3 plain", "in an election plain", "“I am the leader” good"]);
	const twoLeaders = electionCaptions.read(
		propsFor([
			["node-2", leaderFollowed, member("node-2")],
			["node-3", leaderFollowed, member("node-3")],
		]),
	);
	expect(textsOf(twoLeaders)).toEqual(["“I am the leader” bad", "“I am the leader” bad"]);
	expect([...(twoLeaders.leaders ?? [])]).toEqual([1, 2]);
});

test("shows each participant's vote or outcome, and how long it has waited for the decision", () => {
	const propsFor = factTableBuilder({ coordinator: ["commit"], a: ["commit"], b: ["commit"], c: ["commit"] });
	const transaction = { key: "1", transaction: 1 };
	const begun = ["coordinator", transactionBegun, { ...transaction, protocol: "two-phase" }] as const;
	const yes = (node: string) => [node, transactionVoted, { ...transaction, yes: true }] as const;
	const waiting = { ...propsFor([begun, yes("a"), yes("b")]), atUs: 2_500_000 };
	expect(textsOf(commitCaptions.read(waiting))).toEqual(["“Can you book?” plain", "flight: yes, waits 2.5 s bad", "hotel: yes, waits 2.5 s bad", "car plain"]);
	const decided = (node: string, outcome: string) => [node, transactionDecided, { ...transaction, outcome }] as const;
	const finished = propsFor([begun, yes("a"), yes("b"), decided("coordinator", "commit"), decided("a", "commit"), decided("b", "abort")]);
	expect(textsOf(commitCaptions.read(finished))).toEqual(["decided: book good", "flight: booked good", "hotel: cancelled bad", "car plain"]);
});

test("clients show their last tickets, in red if another client has one of them", () => {
	const propsFor = factTableBuilder({ a: ["ticket-client"], b: ["ticket-client"], server: ["ticket-server"] });
	const received = (node: string, count: number, ticket: string) => [node, "tickets.received", { key: String(count), ticket }] as const;
	const tickets = [received("a", 1, "1-1"), received("a", 2, "1-2"), received("a", 3, "1-3"), received("a", 4, "1-4"), received("b", 1, "1-5")];
	expect(textsOf(ticketCaptions.read(propsFor(tickets)))).toEqual(["1-2, 1-3, 1-4 plain", "1-5 plain"]);
	expect(textsOf(ticketCaptions.read(propsFor([...tickets, received("b", 2, "1-4")])))).toEqual(["1-2, 1-3, 1-4 bad", "1-5, 1-4 bad"]);
});

test("each replica of a cart shows its item count and missing items", () => {
	const propsFor = factTableBuilder({ a: ["quorum-store"], b: ["quorum-store"] });
	const holds = (node: string, ...items: readonly string[]) =>
		[node, "quorum.holds", { key: "cart-1", versions: [{ by: "ann", items: [...items], vector: { ann: items.length } }] }] as const;
	expect(textsOf(quorumStoreCaptions.read(propsFor([holds("a", "book", "pen"), holds("b", "book")])))).toEqual(["2 items good", "1 item, 1 missing bad"]);
});

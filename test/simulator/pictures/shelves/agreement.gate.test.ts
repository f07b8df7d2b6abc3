/** The drawings of the labs whose nodes keep promises on disk, against their memory and the raw events. */
import { expect, test } from "vitest";
import { inspectAll } from "../service-truth.ts";
import { compareShelves, textsOf } from "./algorithm-truth.ts";

test("clients show their latest tickets, with the duplicates red, and the server shows its count", async () => {
	const faults = [[3, "crash server for 1s"]] as const;
	const cases = ["disk", "memory"].map((storage) => ({
		lab: "tickets",
		untilSeconds: 12,
		parameters: { storage },
		faults,
	}));
	const seen = await compareShelves(cases, (moment) => {
		const { tokensOf, context } = moment;
		const received = moment.published<{ ticket: string }>("tickets.received").map(({ value }) => value.ticket);
		const clients = inspectAll(moment, "ticket-client");
		const kept = clients.flatMap(({ state }) => state.tickets as string[]);
		const isTwiceIn = (list: readonly string[], text: string): boolean => list.indexOf(text) !== list.lastIndexOf(text);
		for (const node of [0, 1, 2]) {
			const own = (clients.find((client) => client.node === node)?.state.tickets ?? []) as string[];
			const tokens = tokensOf(node).map((token) => ({ ...token, text: token.text.replace("#", "1-") }));
			expect(textsOf(tokens), context).toEqual(own.slice(-8));
			// A restarted client's facts replace its earlier ones.
			for (const { text, state } of tokens)
				expect(isTwiceIn(state === "bad" ? received : kept, text), context).toBe(state === "bad");
		}
		for (const { node, state } of inspectAll(moment, "ticket-server").filter((each) => moment.isSettled(each.node)))
			expect(tokensOf(node)[0]?.text, context).toMatch(new RegExp(`: ${state.count}$`));
	});
	expect(seen).toEqual(["bad", "held", "missing"]);
});

test("acceptors show their promise and proposal, and a value is chosen once two have accepted one ballot", async () => {
	const wipe = [
		[1.4, "crash acceptor-* for 100ms"],
		[1.45, "wipe acceptor-*"],
	] as const;
	const seen = await compareShelves(
		[[], wipe].map((faults) => ({ lab: "paxos", untilSeconds: 8, faults })),
		(moment) => {
			for (const { node, state } of inspectAll(moment, "paxos-acceptor").filter((each) =>
				moment.isSettled(each.node),
			)) {
				const expected = [
					state.promised && `ballot ${state.promised}`,
					state.value && `${state.value}, ballot ${state.ballot}`,
				];
				expect(textsOf(moment.tokensOf(node)), moment.context).toEqual(expected.filter(Boolean));
			}
			const votes = moment.published<{ ballot: number; value: string }>("paxos.accepted");
			const seconded = votes.filter((a) => votes.some((b) => a.node !== b.node && a.value.ballot === b.value.ballot));
			const chosen = new Set(seconded.map(({ value }) => value.value));
			expect(new Set(textsOf(moment.tokensOf(), chosen.size > 1 ? "bad" : "new")), moment.context).toEqual(chosen);
		},
	);
	expect(seen).toEqual(["bad", "held", "new"]);
});

test("a participant shows its decisions, and points at the coordinator while it is in doubt", async () => {
	const cases = [
		{ lab: "two-phase-commit", untilSeconds: 4, freePlay: false },
		{ lab: "two-phase-commit", untilSeconds: 10, parameters: { mistake: "ignore-votes", yesRatio: "0.7" } },
	];
	const seen = await compareShelves(cases, (moment) => {
		const { tokensOf, context } = moment;
		const decisions = moment.published<{ transaction: number; outcome: string }>("commit.decided");
		for (const { node, state } of inspectAll(moment, "commit").filter(
			(each) => each.node > 0 && moment.isSettled(each.node),
		)) {
			const inDoubt = (state.inDoubt as number[]).map((number) => `T${number}`);
			const isHeard = moment.kernel.nodes[0]?.status === "up" && moment.canTalk(0, node);
			expect(moment.arrowsFrom(node), context).toEqual(
				inDoubt.length === 0 ? [] : [`${isHeard ? "wait" : "stuck"} coordinator`],
			);
			const stateOf = (text: string): string | undefined => {
				if (inDoubt.includes(text)) return isHeard ? "pending" : "missing";
				const all = decisions.filter(({ value }) => `T${value.transaction}` === text);
				const outcome = all.find((decision) => decision.node === node)?.value.outcome;
				if (outcome !== "abort") return outcome && "held";
				return all.some(({ value }) => value.outcome === "commit") ? "bad" : "moved";
			};
			for (const text of new Set(textsOf(moment.shelves.flatMap(({ tokens }) => tokens))))
				expect(tokensOf(node).find((token) => token.text === text)?.state, `${text} ${context}`).toBe(stateOf(text));
			if (!isHeard) expect(textsOf(tokensOf(node), "missing"), context).toEqual(inDoubt);
		}
	});
	expect(seen).toEqual(["bad", "held", "missing", "moved", "pending", "stuck", "wait"]);
});

test("a store has a row for each of its carts, whose items are held if it has stored them", async () => {
	const faults = [[2, "partition {bob store-5} {*} for 3s"]] as const;
	const cases = ["vector", "clock"].map((versions) => ({
		lab: "leaderless",
		untilSeconds: 10,
		faults,
		parameters: { versions, read: "1", write: "1" },
	}));
	const seen = await compareShelves(cases, (moment) => {
		const { shelves, tokensOf, context } = moment;
		const stored = moment.published<{ key: string; versions: { items: string[] }[] }>("quorum.holds");
		const itemsAt = (node: number, key: unknown): readonly string[] =>
			stored
				.findLast((fact) => fact.node === node && fact.value.key === key)
				?.value.versions.flatMap(({ items }) => items) ?? [];
		const stores = [0, 1, 2, 3, 4];
		for (const { node, state } of inspectAll(moment, "quorum-store"))
			for (const key of Object.keys(state.keys as object)) {
				expect(shelves.find(({ nodes }) => nodes[0] === node)?.rowNames, context).toContain(key);
				const row = tokensOf(node).filter(({ description }) => description.endsWith(key));
				expect(row.length, context).toBeGreaterThanOrEqual(Math.min(4, new Set(itemsAt(node, key)).size));
			}
		for (const node of [...stores, undefined])
			for (const { description, state } of tokensOf(node)) {
				const [, item = "", key] = /item (\S+) of (cart-\d)/.exec(description) ?? [];
				const holders = stores.filter((store) => itemsAt(store, key).includes(item));
				const onReplica = holders.some((store) => store === node) ? "held" : "missing";
				expect(state, `${description} ${context}`).toBe(holders.length === 0 ? "bad" : onReplica);
			}
	});
	expect(seen).toEqual(["bad", "held", "missing"]);
});

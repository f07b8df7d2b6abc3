/** Compares the shelves of the failover pair and of the shop with the nodes' memory and the raw log. */
import { expect, test } from "vitest";
import { cartAnswered, cartKept } from "../../../../src/os/carts/fact-names.ts";
import { recordWritten } from "../../../../src/os/pair/fact-names.ts";
import { findWorkingLeader, inspectAll } from "../service-truth.ts";
import { checkMoments, type LoggedMoment } from "./logged-shelves.ts";

function checkRecords({ log, tokensOf, shelves, context }: LoggedMoment): void {
	const writes = Map.groupBy(log.facts(recordWritten), ({ body }) => body.key.replace("record-", "#"));
	const tokens = tokensOf("pair.records");
	const drawn = Map.groupBy(tokens, ({ text }) => text);
	expect(drawn.size, context).toBe(Math.min(4, writes.size));
	for (const [record, own] of drawn) {
		const [last, earlier] = writes.get(record)?.toReversed() ?? [];
		const expected = [`held ${last?.body.by}`, ...(earlier === undefined ? [] : [`missing ${earlier.body.by}`])];
		expect(own.map(({ state, slot }) => `${state} server-${slot < 4 ? 1 : 2}`).sort(), context).toEqual(expected);
	}
	const highest = Math.max(...[...writes.keys()].map((record) => Number(record.slice(1))));
	expect(drawn.has(`#${highest}`), context).toBe(writes.size > 0);
	const lostCount = [...writes.values()].filter(({ length }) => length > 1).length;
	const note = shelves.find(({ id }) => id === "pair.records")?.note;
	expect(note?.tone === "bad" ? Number.parseInt(String(note.texts[0]), 10) : 0, context).toBe(lostCount);
	expect(
		tokens.some(({ state }) => state === "missing"),
		context,
	).toBe(lostCount > 0);
}

const split = [[2, "cut server-1 server-2 for 5s"]] as const;

test("each order is in its writer's row, and overwritten ones stay in view", async () => {
	const parameters = { tokens: "ignored", think: "500ms" };
	const states = await checkMoments({ lab: "split-brain", parameters, untilSeconds: 12, faults: split }, checkRecords);
	expect(states).toEqual(["held", "missing"]);
});

test("a wiped database is drawn with only the records that it has written since", async () => {
	const states = await checkMoments(
		{ lab: "split-brain", untilSeconds: 8, faults: [[3, "wipe database"]] },
		(moment) => {
			const held = moment.tokensOf("pair.records").filter(({ state }) => state === "held");
			for (const { state } of inspectAll(moment, "pair-database"))
				expect(held.length, moment.context).toBeLessThanOrEqual(Number(state.records));
		},
	);
	expect(states).toContain("missing");
});

test("a server shows the fencing token in its memory, as outdated only if the database has a newer one", async () => {
	const states = await checkMoments({ lab: "split-brain", untilSeconds: 12, faults: split }, (moment) => {
		checkRecords(moment);
		const [database] = inspectAll(moment, "pair-database");
		for (const node of [0, 1]) {
			const own = Number(moment.kernel.inspect(node)?.pair?.token ?? 0);
			const [token] = moment.tokensOf(`pair.token:${node}`);
			expect(token?.text, moment.context).toBe(own === 0 ? undefined : `token ${own}`);
			if (token?.state === "moved" && database) expect(database.state.newestToken, moment.context).toBeGreaterThan(own);
		}
	});
	expect(states).toEqual(["held", "moved", "new"]);
});

test("a vote is drawn once, and the elected server has those of all voters in reach", async () => {
	const counts = new Set<number>();
	const faults = [...split, [4, "cut server-1 witness for 3s"]] as const;
	await checkMoments({ lab: "quorum-of-three", untilSeconds: 12, faults }, (moment) => {
		const servers = inspectAll(moment, "pair");
		const voters = [...servers, ...inspectAll(moment, "pair-witness")].filter(({ isUp }) => isUp);
		const votes = [0, 1].map((node) => moment.tokensOf(`pair.votes:${node}`).map(({ text }) => text));
		expect(new Set(votes.flat()).size, moment.context).toBe(votes.flat().length);
		for (const [node, own] of votes.entries()) {
			counts.add(own.length);
			const isActive = servers.some((each) => each.node === node && each.isUp && each.state.role === "active");
			const inReach = voters.filter((voter) => moment.canTalk(node, voter.node)).map(({ name }) => name);
			if (isActive) expect(own, moment.context).toEqual(inReach);
			else expect([[], [`server-${node + 1}`]], moment.context).toContainEqual(own);
		}
	});
	expect([...counts].sort()).toEqual([0, 1, 2, 3]);
});

/** The last write of each cart, as in "cart 4: 3". */
function listCarts({ log, isRemembered }: LoggedMoment, server?: string) {
	const latest = new Map(
		log.facts(cartKept, server).map((fact) => [fact.body.key.replace("shoppers-", "cart "), fact]),
	);
	return [...latest].flatMap(([cart, fact]) =>
		"items" in fact.body ? { text: `${cart}: ${fact.body.items.length}`, isErased: !isRemembered(fact) } : [],
	);
}

const countsOf = (tokens: readonly { readonly text: string }[]): readonly string[] =>
	tokens.map(({ text }) => text.replace(/ (?:[a-z]+|of \d+)$/, "")).sort();
const shop = { lab: "shopping-cart", freePlay: false, variant: "no-faults", untilSeconds: 8 };

test("a server shows the carts in its memory and those that it lost, and shoppers the items that they miss", async () => {
	const parameters = { carts: "memory", shoppers: "5" };
	const states = await checkMoments({ ...shop, parameters, faults: [[3, "crash web-2 for 2s"]] }, (moment) => {
		const { plan, kernel, log, tokensOf, context } = moment;
		for (const [node, { name }] of plan.nodes.entries()) {
			const drawn = Object.groupBy(tokensOf(`carts.memory:${node}`), ({ state }) => String(state === "missing"));
			const written = Object.groupBy(listCarts(moment, name), ({ isErased }) => String(isErased));
			expect(drawn.false?.length ?? 0, context).toBe(kernel.inspect(node)?.["cart-server"]?.cartsInMemory ?? 0);
			for (const isLost of ["true", "false"])
				expect(countsOf(drawn[isLost] ?? []), context).toEqual(countsOf(written[isLost] ?? []));
		}
		const missed = moment.shelves.find(({ id }) => id === "carts.missed:0");
		for (const { text, event = -1 } of missed?.tokens ?? [])
			expect(log.events[event], context).toMatchObject({
				fields: { name: cartAnswered },
				body: { lost: expect.arrayContaining([text]) },
			});
		if (log.of("nodeCrashed", "shoppers").length === 0)
			expect(Number(missed?.tokens.length) + (missed?.unlistedCount ?? 0), context).toBe(
				kernel.inspect(0)?.shoppers?.lost,
			);
	});
	expect(states).toEqual(["bad", "held", "missing"]);
});

test("the database shows each cart as last written, and in reach only while it has a working leader", async () => {
	const labCase = { ...shop, parameters: { shoppers: "5" }, faults: [[5, "crash db-1 db-2"]] } as const;
	const states = await checkMoments(labCase, (moment) => {
		const tokens = moment.tokensOf("carts.database");
		expect(countsOf(tokens), moment.context).toEqual(countsOf(listCarts(moment)));
		const leader = findWorkingLeader(inspectAll(moment, "store"), moment);
		for (const { state } of tokens) expect(state, moment.context).toBe(leader ? "held" : "unreachable");
	});
	expect(states).toEqual(["held", "unreachable"]);
});

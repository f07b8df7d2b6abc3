/** Compares the shelves of Raft and of the database with the servers' memory and with the messages of the run. */
import { expect, test } from "vitest";
import {
	entryAppended,
	includes,
	logChanged,
	type Position,
	writeAcknowledged,
} from "../../../../src/os/database/fact-names.ts";
import { type PullReply, pullMessage, type WriteReply } from "../../../../src/os/database/protocol.ts";
import { required } from "../../../../src/shared/errors.ts";
import { observeSettled, type SettledMoment } from "./observe-settled.ts";

interface RaftMemory {
	readonly lastIndex: number;
	readonly commit: number;
	readonly recent?: readonly (readonly [index: number, term: number])[];
}

test("each Raft server shows the terms of its last entries, in the same slots as the others", async () => {
	const seen = new Set<string>();
	const faults = [[6, "crash server-3 for 4s"]] as const;
	for await (const { shelves, kernel, context } of observeSettled({
		lab: "leader-election",
		untilSeconds: 20,
		faults,
	})) {
		const memories = shelves.map(({ nodes: [node = -1] }) => kernel.inspect(node)?.store as RaftMemory | undefined);
		const firstIndexes = shelves.flatMap(({ tokens }) =>
			tokens.map(({ description, slot }) => Number(/\d+/.exec(description)) - slot),
		);
		const [firstIndex = 1, ...others] = new Set(firstIndexes);
		expect(others, context).toEqual([]);
		for (const [position, { tokens, slots }] of shelves.entries()) {
			const memory = memories[position];
			if (memory?.recent === undefined) {
				if (tokens.length > 0) seen.add("on disk");
				continue;
			}
			const expected = memory.recent.filter(([index]) => index >= firstIndex);
			expect(
				tokens.map(({ slot, text }) => [firstIndex + slot, Number(text)]),
				context,
			).toEqual(expected);
			expect(tokens.length, context).toBeLessThanOrEqual(slots);
			for (const { slot, state, text } of tokens) {
				const index = firstIndex + slot;
				const mayKnowCommit = (other: RaftMemory | undefined): boolean => (other?.commit ?? index) >= index;
				if (index <= memory.commit) expect(state, context).toBe("held");
				if (!memories.some(mayKnowCommit)) expect(state, context).toBe("pending");
				seen.add(state).add(`term ${text}`);
			}
		}
	}
	expect([...seen]).toEqual(expect.arrayContaining(["held", "pending", "on disk", "term 1", "term 2"]));
});

/** The writes whose acknowledgement a primary has sent. */
function listAcknowledged({ events }: SettledMoment) {
	return events
		.of("messageSent")
		.filter(({ fields }) => fields.name === "db.write" && fields.inReplyTo !== 0)
		.map(({ body }) => body as WriteReply)
		.flatMap((reply) => (reply.kind === "written" ? [reply.answer] : []));
}

test.each([
	{ lab: "github-2018", faults: [[3, "cut east west for 4s"]], states: ["held", "bad", "missing"] },
	{ lab: "primary-replicas", faults: [[4, "crash db-1 for 4s"]], states: ["held", "pending"] },
] as const)("$lab shows the end of each log, and counts the lost writes", async ({ lab, faults, states }) => {
	const seen = new Set<string>();
	for await (const moment of observeSettled({ lab, untilSeconds: 12, faults })) {
		const { shelves, kernel, events, context } = moment;
		// The log with which the latest primary began decides which entries of earlier epochs survive.
		const start = events.facts(entryAppended).findLast(({ body }) => body.kind === "epoch");
		const kept = events.facts(logChanged, start?.node).at(-1)?.body.history ?? [];
		const isReplaced = (entry: Position): boolean => entry.epoch < (start?.body.epoch ?? 1) && !includes(kept, entry);
		const sent = listAcknowledged(moment).map(({ entry }) => entry);
		for (const { owner, nodes, tokens, unlistedCount = 0 } of shelves) {
			const entries = tokens.map(({ description, state, text }) => {
				const [index = 0, epoch = 0] = description.match(/\d+/g)?.map(Number) ?? [];
				expect([String(index), "…"], context).toContain(text);
				if (state === "pending") expect(sent, context).not.toContainEqual({ index, epoch });
				else expect(state !== "held", context).toBe(isReplaced({ index, epoch }));
				seen.add(state);
				return index;
			});
			if (owner === "lab") {
				const received = events.facts(writeAcknowledged).filter(({ body }) => isReplaced(body));
				expect(tokens.length + unlistedCount, context).toBeGreaterThanOrEqual(received.length);
				expect(tokens.length + unlistedCount, context).toBeLessThanOrEqual(sent.filter(isReplaced).length);
			}
			const [memory] = nodes.map((node) => kernel.inspect(node)?.["db-server"]);
			if (memory !== undefined) expect(entries.at(-1) ?? 0, context).toBe(memory.entries);
		}
	}
	expect([...seen]).toEqual(expect.arrayContaining([...states]));
});

test("each shard shows the keys that it has stored or pulled, and arrows follow the pulled keys", async () => {
	const seen = new Set<string>();
	const faults = [
		[2, "ask monitor add"],
		[2, "pause e-* for 500ms"],
		[7, "crash c-*"],
		[7.001, "wipe c-*"],
	] as const;
	for await (const moment of observeSettled({ lab: "shards", untilSeconds: 8, faults })) {
		const { shelves, kernel, events, captions, atUs, context } = moment;
		const pulled = events.of("messageSent").flatMap(({ node, fields, body }) => {
			const reply = fields.name === pullMessage ? (body as PullReply) : undefined;
			const [from, to] = [node, String(fields.to)].map((name) => `keys:${name.charAt(0).toUpperCase()}`);
			return reply?.kind === "batch" ? reply.keys.map(({ key }) => ({ key, from, to })) : [];
		});
		const written = listAcknowledged(moment);
		for (const { id, nodes, tokens } of shelves) {
			const keys = tokens.map(({ text }) => text.split(" ")[0]);
			const own = written.filter(({ shard }) => id === `keys:${shard}`).map(({ key }) => key);
			expect(keys, context).toEqual(expect.arrayContaining(own));
			for (const { slot, state, text } of tokens) {
				const move = pulled.find(({ key }) => key === keys[slot]);
				if (state === "new") expect(move, context).toMatchObject({ from: `keys:${text.at(-1)}`, to: id });
				if (state === "moved") expect(move?.from, context).toBe(id);
				else expect(state === "missing", context).toBe(id === "keys:C" && atUs > 7_001_000);
				seen.add(state);
			}
			const memories = nodes.map((node) => kernel.inspect(node)?.["db-server"]);
			const primary = memories.find((memory) => memory?.role === "primary");
			if (primary === undefined || memories.some((memory) => memory?.epoch !== primary.epoch)) continue;
			expect(tokens.filter(({ state }) => state !== "moved").length, context).toBe(primary.keys);
		}
		const sources = shelves.filter(({ tokens }) => tokens.some(({ state }) => state === "moved"));
		expect(required(captions.arrows, "the arrows"), context).toMatchObject(
			sources.map(({ id }) => ({ from: { place: id }, to: { place: "keys:E" } })),
		);
	}
	expect([...seen].sort()).toEqual(["held", "missing", "moved", "new", "pending"]);
});

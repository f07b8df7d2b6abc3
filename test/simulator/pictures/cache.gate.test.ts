/** Compares the picture of look-aside caches with the messages that they and the database have exchanged. */
import { expect, test } from "vitest";
import { captions } from "../../../src/os/cache/captions.ts";
import type { Lookup, SetRequest } from "../../../src/os/cache/client.ts";
import { readCaches } from "../../../src/os/cache/view/model.ts";
import type { WriteReply } from "../../../src/os/database/protocol.ts";
import { required } from "../../../src/shared/errors.ts";
import { start } from "../../browser/window/view-run.ts";
import { EventList, type ListedEvent } from "../../support/kernel/event-list.ts";
import { type Config, databasePlan, nodeWith } from "../../support/services/database-run.ts";

const ttlUs = 900_000;
const stepUs = 37_003;

function startShop({ app, cache, visitors }: Record<"app" | "cache" | "visitors", Config>) {
	const server = nodeWith("web-server", { meanWork: "100us", database: "primary", cache: "cache-*", ...app });
	const store = nodeWith("cache", { work: "1us", ...cache });
	const plan = databasePlan({
		shards: { A: 1 },
		monitor: null,
		otherNodes: {
			readers: nodeWith("crowd", { target: "app", endless: "on", ...visitors }),
			writers: nodeWith("crowd", { target: "admin", ratePerSecond: 8, idempotentRatio: 0 }),
			app: server,
			admin: server,
			"cache-1": store,
			"cache-2": store,
		},
		seconds: 20,
	});
	const list = new EventList(plan);
	return { run: start(plan, [list]), events: list.events };
}

/** What a cache must hold after these events. */
function replayCache(events: readonly ListedEvent[], { name, hasLeases }: { name: string; hasLeases: boolean }) {
	const own = events.filter(({ node }) => node === name);
	const copies = new Map<string, { version: number; expiresUs: number }>();
	const missTimesUs = new Map<string, number>();
	const invalidatedUs = new Map<string, number>();
	const counts = { hits: 0, misses: 0, refused: 0 };
	const sinceCrash = own.slice(own.findLastIndex(({ kind }) => kind === "nodeCrashed") + 1);
	for (const { kind, fields, body, atUs } of sinceCrash) {
		if (kind === "messageSent" && fields.name === "cache.get") {
			const lookup = body as Lookup;
			counts[lookup.kind === "hit" ? "hits" : "misses"]++;
			if (lookup.kind === "miss") missTimesUs.set(JSON.stringify(lookup.miss), atUs);
		}
		if (kind !== "messageDelivered" || fields.name === "cache.get") continue;
		const sent = events.find(
			(event) =>
				event.kind === "messageSent" && event.node === fields.from && event.fields.sequence === fields.sequence,
		);
		const { item, version, miss } = required(sent, "the sent message").body as SetRequest;
		if (fields.name === "cache.invalidate") {
			copies.delete(item);
			invalidatedUs.set(item, atUs);
			continue;
		}
		const missedUs = missTimesUs.get(JSON.stringify(miss));
		if (missedUs === undefined || (hasLeases && missedUs <= (invalidatedUs.get(item) ?? 0))) counts.refused++;
		else copies.set(item, { version, expiresUs: missedUs + ttlUs });
	}
	return { counts, copies };
}

function versionInDatabase(events: readonly ListedEvent[], item: string): number {
	const replies = events
		.filter(({ kind, node, fields }) => kind === "messageSent" && node === "a1" && fields.name === "db.write")
		.map(({ body }) => body as WriteReply);
	return (
		1 +
		replies.filter(
			(reply) =>
				reply.kind === "written" &&
				reply.answer.key === item &&
				reply.answer.result.kind === "ran" &&
				reply.answer.result.held,
		).length
	);
}

const faults = new Map([
	[20, ["hold a1 -> app for 300ms"]],
	[40, ["cut admin cache-1 for 600ms", "cut admin cache-2 for 600ms"]],
	[75, ["hold a1 -> app for 300ms"]],
	[80, ["crash cache-1 for 100ms"]],
]);

test.each(["on", "off"])("with leases %s, the counts, copies and stale marks are those of the messages", (leases) => {
	const { run, events } = startShop({
		app: { items: 5 },
		cache: { ttl: "900ms", leases },
		visitors: { ratePerSecond: 30 },
	});
	const seen = new Set<string>();
	for (let step = 0; step < 110; step++) {
		const props = run(stepUs, ...(faults.get(step) ?? []));
		// The picture learns of a write when its confirmation arrives.
		const isWriting = events.some(({ fields, atUs }) => fields.name === "db.write" && atUs > props.atUs - 3_000);
		for (const { name, node, isAlive, contents } of readCaches(props)) {
			expect(contents !== null, `step ${step}`).toBe(isAlive);
			if (contents === null) {
				seen.add("down");
				continue;
			}
			const { counts, copies } = replayCache(events, { name, hasLeases: leases === "on" });
			const usable = [...copies].filter(([, { expiresUs }]) => expiresUs > props.atUs);
			expect(contents, `step ${step}`).toMatchObject({ ...counts, size: usable.length });
			expect(
				new Map(contents.rows.flatMap(({ item, copy }) => (copy === null ? [] : [[item, copy] as const]))),
			).toEqual(
				new Map(usable.map(([item, { version, expiresUs }]) => [item, { version, leftUs: expiresUs - props.atUs }])),
			);
			if (usable.length < copies.size) seen.add("expired");
			if (counts.refused > 0 && step < 75) seen.add("refused");
			if (isWriting) continue;
			const stale = usable.filter(([item, { version }]) => version < versionInDatabase(events, item));
			for (const { item, databaseVersion, isStale } of contents.rows)
				expect([databaseVersion, isStale], `${item} in step ${step}`).toEqual([
					versionInDatabase(events, item),
					stale.some(([staleItem]) => staleItem === item),
				]);
			expect(captions.read(props).byNode.get(node)?.tone === "bad").toBe(stale.length > 0);
			const drawn = (place: string) =>
				captions
					.read(props)
					.shelves?.find((shelf) => shelf.place.startsWith(place))
					?.tokens.map(({ text, state }) => `${text} ${state}`);
			expect(drawn(`copies:${node}`)).toEqual(
				usable.map((copy) => `${copy[0]} v${copy[1].version} ${stale.includes(copy) ? "bad" : "held"}`).sort(),
			);
			expect(drawn("originals")).toEqual(
				[1, 2, 3, 4, 5].map((number) => `item-${number} v${versionInDatabase(events, `item-${number}`)} held`),
			);
			if (stale.length > 0) seen.add("stale");
		}
	}
	expect([...seen].sort()).toEqual(["down", "expired", ...(leases === "on" ? ["refused"] : []), "stale"]);
});

test("a cache with 100,000 items has counts but no rows, and is empty after a restart", () => {
	const { run, events } = startShop({
		app: { items: 100_000, invalidation: "off" },
		cache: { size: 100_000, warm: 100_000, ttl: "1d" },
		visitors: { ratePerSecond: 50 },
	});
	const props = run(1_000_000);
	const [first] = readCaches(props);
	const { counts } = replayCache(events, { name: "cache-1", hasLeases: true });
	expect(counts.hits).toBeGreaterThan(10);
	expect(first?.contents).toMatchObject({ ...counts, size: 100_000, rows: [] });
	const captionOf = (shown: typeof props) => captions.read(shown).byNode.get(required(first, "a cache").node)?.text;
	expect(captionOf(props)).toBe("100,000 items, 100%\u00a0hits");
	expect(captionOf(run(1, "crash cache-1", "crash readers"))).toBeUndefined();
	expect(captionOf(run(1_000_000, "restart cache-1"))).toBe("empty");
});

import { test } from "vitest";
import { type HttpRequest, type HttpResponse, requestMessage } from "../../../src/os/common/http/contract.ts";
import { type WriteReply, type WriteRequest, writeMessage } from "../../../src/os/database/protocol.ts";
import { Cache } from "../../../src/os/edge/cache.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { firstSeeds } from "../../support/depth.ts";
import { nodeWith } from "../../support/services/database-run.ts";
import { type AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { auditDatabase, type Data } from "./database-state.ts";

const isQueued = (data: Data, id: string): boolean => [...data.values()].some((value) => asMap(value).id === id);

test("the queue's checks fail exactly if the database has neither a message nor its effect, or has the effect twice", () => {
	expectAgreement(firstSeeds(12, 600), (dice, seed) => {
		const settings = { acknowledge: dice.pick(["before", "after"]), idempotent: dice.pick(["on", "off"]) };
		const worker = nodeWith("queue-worker", { queue: "q", work: "200ms", ...settings });
		const buyers = { target: "shop", visitors: 20, ratePerSecond: 6, shape: "uniform", idempotentRatio: 0 };
		const otherNodes = {
			buyers: nodeWith("crowd", buyers),
			shop: nodeWith("web-server", { queue: "q" }),
			q: nodeWith("queue", { visibility: "1s", capacity: 24 }),
			w1: worker,
			w2: worker,
		};
		const aims = ["q", "w1", "w2"].map((node) => ["facts db.entry with value=1 >= 1", node] as const);
		const { run, moments } = auditDatabase(dice, seed, { otherNodes, seconds: 16 }, { nodes: ["q", "w1", "w2"], aims });
		const stored = run.exchanges<WriteRequest, WriteReply>(writeMessage).flatMap(({ node, request, reply }) => {
			const [put] = request.transaction.run;
			const isHeld = reply?.kind === "written" && reply.answer.result.kind === "ran" && reply.answer.result.held;
			return node === "q" && isHeld && put?.do === "put" ? [String(asMap(put.value).id)] : [];
		});
		const { data } = moments.at(-1)!;
		const lost = stored.filter((id) => !data.has(`done ${id}`) && !isQueued(data, id));
		const repeated = moments.flatMap((moment) => [...moment.data].filter(([, times]) => Number(times) > 1));
		const evidence = {
			"queue.noLostMessage": lost.map((id) => `${id} is neither done nor queued`),
			"queue.noDuplicate": repeated.map(([key]) => `${key} counts more than one effect`),
		};
		return { run, evidence };
	});
});

test("the cache's checks fail exactly if a hit was stale for too long, or older than an answered write", () => {
	const [limitUs, latencyUs] = [1_000_000, 2_000];
	expectAgreement(firstSeeds(12, 600), (dice, seed) => {
		const web = { database: "primary", items: 1, cache: "cache", invalidation: dice.pick(["on", "on", "on", "off"]) };
		const orders = { target: "web2", visitors: 3, ratePerSecond: 1, shape: "uniform", idempotentRatio: 0 };
		const otherNodes = {
			readers: nodeWith("crowd", { target: "web1", visitors: 45, ratePerSecond: 4, shape: "uniform" }),
			writers: nodeWith("crowd", { ...orders, start: `${dice.between(600, 1_500)}ms` }),
			web1: nodeWith("web-server", web),
			web2: nodeWith("web-server", web),
			cache: nodeWith("cache", { ttl: "1min", staleLimit: "1s" }),
		};
		const aims = [["facts db.entry >= 1", "web2"] as const];
		const hits: { readonly version: number; readonly atUs: number }[] = [];
		const watch = (run: AuditedRun): void =>
			afterEachCall(Cache.prototype, "get", (_cache, data) => {
				if (data !== undefined) hits.push({ version: new DataView(data.buffer).getUint32(0), atUs: run.now.atUs });
			});
		const { run, moments } = auditDatabase(dice, seed, { otherNodes }, { nodes: ["web2", "cache"], aims, watch });
		const versionOf = (data: Data | undefined): number => Number(data?.get("item-1") ?? 1);
		const stale = hits.filter(({ version, atUs }) => {
			const first = moments.findLastIndex((moment) => moment.atUs <= atUs - limitUs);
			const during = moments.slice(first).filter((moment) => moment.atUs <= atUs);
			return first >= 0 && during.every(({ data }) => versionOf(data) > version);
		});
		const written = run.exchanges<WriteRequest, WriteReply>(writeMessage).flatMap(({ request, reply, returnedUs }) => {
			const [put] = request.transaction.run;
			const isHeld = reply?.kind === "written" && reply.answer.result.kind === "ran" && reply.answer.result.held;
			return isHeld && put?.do === "put" ? [{ version: Number(put.value), returnedUs }] : [];
		});
		const answered = run
			.exchanges<HttpRequest, HttpResponse>(requestMessage)
			.filter(({ node, reply }) => node === "writers" && reply?.status === 200)
			.map(({ returnedUs }) => ({ ...written.findLast((write) => write.returnedUs < returnedUs)!, returnedUs }));
		const old = hits.filter((hit) =>
			answered.some(({ version, returnedUs }) => returnedUs - latencyUs < hit.atUs && version > hit.version),
		);
		const describe = ({ version, atUs }: (typeof hits)[number]): string => `version ${version} at ${atUs}us`;
		return { run, evidence: { "cache.boundedStaleness": stale.map(describe), "cache.freshReads": old.map(describe) } };
	});
});

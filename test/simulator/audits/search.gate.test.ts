import { test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import { OpenQuery } from "../../../src/os/search/open-query.ts";
import { type PartRequest, partMessage } from "../../../src/os/search/protocol.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const servers = ["s1", "s2", "s3"];
const server = { services: [{ service: "search-server", config: { slowRatio: 0.05, slow: "50ms" } }] };

test("search.complete fails exactly if an answer is not the sum of one reply for each part", () => {
	expectAgreement(firstSeeds(16, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["front", ...servers],
			copies: servers,
			aims: aimsAt(servers, "count messageDelivered"),
			fromUs: 100_000,
			untilUs: 1_000_000,
		});
		const config = { servers: "s*", period: "25ms", timeout: "200ms", repeatAfter: dice.pick(["off", "p50", "p90"]) };
		const front = { services: [{ service: "search", config }] };
		const nodes = { front, s1: server, s2: server, s3: server };
		const plan = tinyPlan({ nodes, story, physics: { duplicateRatio: 0.02 }, untilUs: 1_500_000 }, registry);
		const run = new AuditedRun(plan, registry, seed);
		// No setting violates the check, so some runs get a front end that also counts the reply to a hedged request.
		const countsTwice = dice.pick([false, true]);
		const repliesByQuery = new Map<OpenQuery, Set<number>>();
		const answers = new Map<OpenQuery, number>();
		afterEachCall(OpenQuery.prototype, "answer", (query, _, part, { pages }) => {
			const parts = repliesByQuery.get(query) ?? new Set();
			if (countsTwice && parts.has(part)) query.pages += pages;
			repliesByQuery.set(query, parts.add(part));
			if (query.isOver && !query.isFailed && !answers.has(query)) answers.set(query, query.pages);
		});
		const replies = run.finish().exchanges<PartRequest, number>(partMessage);
		const wrong = [...answers].flatMap(([{ number }, pages]) => {
			const own = replies.filter(({ request, reply }) => request.query === number && reply !== undefined);
			const pagesByPart = new Map(own.map(({ request, reply = 0 }) => [request.part, reply]));
			const expected = [...pagesByPart.values()].reduce((sum, count) => sum + count, 0);
			return pages === expected && pagesByPart.size === servers.length ? [] : [`query ${number} has ${pages} pages`];
		});
		return { run, evidence: { "search.complete": wrong } };
	});
});

import { test } from "vitest";
import { type GetAnswer, getMessage, type PutRequest, putMessage } from "../../../src/os/quorum-store/contract.ts";
import { reconcile } from "../../../src/os/quorum-store/versions.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const stores = ["s1", "s2", "s3"];

/**
 * With unique values, a history is linearizable unless two values must each come before the other: a call with the one
 * returned before a call with the other began. The store cannot return a value before its write, so that is not tested.
 */
function conflicts(run: AuditedRun): readonly string[] {
	const writes = run.exchanges<PutRequest, boolean>(putMessage).map(({ request, reply, calledUs, returnedUs }) => ({
		value: request.value,
		calledUs,
		returnedUs: reply === true ? returnedUs : Number.POSITIVE_INFINITY,
	}));
	const reads = run
		.exchanges<string, GetAnswer>(getMessage)
		.flatMap(({ reply, calledUs, returnedUs }) =>
			reply?.isEnough ? [{ value: reconcile(reply.versions, "clock")[0]?.value, calledUs, returnedUs }] : [],
		);
	const calls = [{ value: undefined, calledUs: -1, returnedUs: -1 }, ...writes, ...reads];
	const zones = [...Map.groupBy(calls, ({ value }) => value)].map(([value, own]) => ({
		value,
		firstReturnUs: Math.min(...own.map(({ returnedUs }) => returnedUs)),
		lastCallUs: Math.max(...own.map(({ calledUs }) => calledUs)),
	}));
	return zones.flatMap((a) =>
		zones
			.filter((b) => a !== b && a.firstReturnUs < b.lastCallUs && b.firstReturnUs < a.lastCallUs)
			.map((b) => `${a.value} came both before and after ${b.value}`),
	);
}

test("history.linearizable fails exactly if no order of the values fits the replies that the clients received", () => {
	expectAgreement(firstSeeds(20, 400), (dice, seed) => {
		// The writer never crashes, so its values are unique.
		const story = randomFaults(dice, {
			nodes: [...stores, "r1"],
			copies: stores,
			aims: aimsAt(stores, "count diskWritten", "count diskSynced"),
			fromUs: 100_000,
			untilUs: 1_000_000,
		});
		const config = { timeout: "30ms", ...dice.pick([{}, { read: 1, write: 1 }, { sync: "off" }]) };
		const store = { services: [{ service: "quorum-store", config }] };
		const client = (server: string, think: string, readRatio: number) => ({
			services: [{ service: "register-client", config: { server, think, readRatio, timeout: "100ms" } }],
		});
		const clients = { writer: client("s1", "70ms", 0), r1: client("s2", "30ms", 1), r2: client("s3", "45ms", 1) };
		const nodes = { s1: store, s2: store, s3: store, ...clients };
		const physics = { jitter: { kind: "uniform", maxUs: 2_000 } } as const;
		const plan = tinyPlan({ nodes, story, physics, untilUs: 2_000_000 }, registry);
		const run = new AuditedRun(plan, registry, seed).finish();
		return { run, evidence: { "history.linearizable": conflicts(run) } };
	});
});

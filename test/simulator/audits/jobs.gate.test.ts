import { test } from "vitest";
import { programs } from "../../../src/os/jobs/programs.ts";
import type { JobRecord } from "../../../src/os/jobs/records.ts";
import { JobTable } from "../../../src/os/jobs/table.ts";
import { KeyValue } from "../../../src/os/store/key-value.ts";
import { required } from "../../../src/shared/errors.ts";
import { firstSeeds } from "../../support/depth.ts";
import { type JobsFaultLab, jobsPlan, jobsRegistry, workerNodes } from "../../support/services/jobs-faults.ts";
import { type Audit, AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const stores = ["k1", "k2", "k3"];

/** Checks each write of an effect counter as a server of the store applies it. */
function audit(lab: Pick<JobsFaultLab, "story" | "jobs">, seed: number): Audit {
	const lines = [[600_000, "run primes 400000"]] as const;
	const run = new AuditedRun(jobsPlan({ ...lab, lines, hasFiles: false, untilUs: 4_000_000 }), jobsRegistry, seed);
	const wrong: string[] = [];
	const stepsByWorker = new Map<string, number>();
	const stepsByCount = new Map<unknown, number | undefined>();
	afterEachCall(required(programs.get("primes"), "the program"), "run", (_, __, done) => {
		stepsByWorker.set(run.now.node, done + 1);
	});
	afterEachCall(JobTable.prototype, "applyEffect", (_, __, _id, count) => {
		stepsByCount.set(count, stepsByWorker.get(run.now.node));
	});
	afterEachCall(KeyValue.prototype, "transact", (_, result, { run: operations }) => {
		const [first, effect = first] = operations;
		if (result.kind !== "ran" || !result.held || effect?.do !== "put" || !effect.key.startsWith("effect/")) return;
		const before = Number(result.results.at(-1)?.[0]?.value ?? 0);
		const isAtomic = first !== effect && first?.do === "put";
		const step = isAtomic ? (first.value as JobRecord).done : stepsByCount.get(effect.value);
		if (effect.value !== before + 1 || effect.value !== step)
			wrong.push(`${effect.key} went from ${before} to ${effect.value} in step ${step} at ${run.now.atUs}us`);
	});
	return { run: run.finish(), evidence: { "jobs.effectsOnce": wrong } };
}

test("jobs.effectsOnce fails exactly if the store applies an effect twice or out of order", () => {
	expectAgreement(firstSeeds(10, 200), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: [...stores, ...workerNodes, ...workerNodes],
			copies: stores,
			aims: [
				...workerNodes.map((worker) => ["facts raft.committed >= 1", worker] as const),
				...aimsAt(workerNodes, "facts jobs.effect"),
			],
			fromUs: 600_000,
			untilUs: 1_800_000,
			durationUsMax: 1_000_000,
		});
		return audit({ story, jobs: dice.pick([{}, { fencing: "off" }, { atomicEffects: "off" }]) }, seed);
	});
});

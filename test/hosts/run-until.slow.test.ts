/** Running until a leader is elected. */

import { expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { roleResolver } from "../../src/os/profiles.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { shareLab } from "../support/hosts/shared-lab.ts";

let client: LabClient;

shareLab((testClient) => {
	client = testClient;
});

test.each(["elections", "leader-election"])(
	"in %s, the run pauses at the first leader, and at the next one after a crash",
	async (labId) => {
		const { run } = await client.call("runs.start", startRequest(labId, { startPaused: true }));
		const { plan } = await client.call("runs.describe", { runId: run.id });
		await client.call("runs.watch", { runId: run.id });
		const runUntilLeader = async (): Promise<{ readonly atUs: number; readonly leaders: readonly number[] }> => {
			const paused = nextPush(client, "paused", ({ reason }) => reason === "predicate");
			await client.call("runs.runUntil", { runId: run.id, untilUs: null, waitFor: { kind: "leader" } });
			const { virtualUs } = await paused;
			const { now } = await nextPush(client, "status", ({ run: { mode } }) => mode === "paused");
			const nameIndexes = roleResolver.factNameIndexes(plan as never);
			const { entries } = await client.call("log.facts", { runId: run.id, atUs: null, names: nameIndexes });
			return { atUs: virtualUs, leaders: [...roleResolver.resolve(plan as never, entries, now.view.nodes).leaders] };
		};
		const first = await runUntilLeader();
		expect(first.leaders).toHaveLength(1);
		const leader = first.leaders[0] as number;
		await client.call("runs.command", { runId: run.id, line: `crash ${plan.nodes[leader]?.name}`, atUs: null });
		const second = await runUntilLeader();
		expect(second.atUs).toBeGreaterThan(first.atUs);
		expect(second.leaders).toHaveLength(1);
		expect(second.leaders).not.toEqual(first.leaders);
	},
);

/** Plays one lab freely in a lab service of its own, with a window's calls, and prints a `FreePlayCost`. */
import { setTimeout } from "node:timers/promises";
import { nextPush, startRequest, testLab } from "../../test/support/hosts/lab-window.ts";
import { median } from "./result.ts";

export interface FreePlayCost {
	readonly undoMs: number;
	/** Resident memory after one and after five simulated minutes. */
	readonly earlyBytes: number;
	readonly lateBytes: number;
	/** At the end; a run that cannot keep up changes to `inline`. */
	readonly executor: string;
}

const minuteUs = 60_000_000;
/** Slow enough for a thread per node. */
const speed = 5;
const pollMs = 250;
/** The memory is the median of the last samples, because it rises and falls with each collection. */
const sampleCount = 9;
/** How long a user looks at a fault before undoing it. */
const lookingMs = 3_000;

const lab = testLab(undefined, {}, {});
const client = lab.connectClient();
const request = startRequest(process.argv[2] ?? "", { freePlay: true, speed, startPaused: true });
const runId = (await client.call("runs.start", request)).run.id;
let { run, plan } = await client.call("runs.describe", { runId });
client.on("status", (status) => {
	run = status.run;
});
await client.call("runs.watch", { runId });

/** Reads the account meanwhile, as the status sentence does. @returns the resident memory at that time */
async function playUntil(untilUs: number): Promise<number> {
	const samples: number[] = [];
	while (run.virtualUs < untilUs) {
		if (run.mode !== "running") await client.call("runs.play", { runId });
		await setTimeout(pollMs);
		await client.call("log.turningPoints", { runId, fromUs: 0, toUs: run.virtualUs });
		samples.push(process.memoryUsage.rss());
	}
	return median(samples.slice(-sampleCount));
}

const earlyBytes = await playUntil(minuteUs);
const lateBytes = await playUntil(5 * minuteUs);
const { executor } = run;
await client.call("runs.command", { runId, line: `crash ${plan.nodes[0]?.name}`, atUs: null });
await setTimeout(lookingMs);

const startMs = performance.now();
const { commands } = await client.call("log.commands", { runId });
const fork = { runId, atUs: commands.at(-1)?.atUs ?? 0, commands: [], untilUs: null, separate: false };
const branchId = (await client.call("runs.fork", { ...fork, speed, startPaused: true })).run.id;
await client.call("runs.describe", { runId: branchId });
const shown = nextPush(client, "status", (status) => status.run.id === branchId);
await client.call("runs.watch", { runId: branchId });
await shown;
const cost: FreePlayCost = { undoMs: performance.now() - startMs, earlyBytes, lateBytes, executor };
await lab.close();
process.stdout.write(`${JSON.stringify(cost)}\n`);

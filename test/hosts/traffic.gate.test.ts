/** Flows and backlogs through the lab service: live, rewound and from a saved session. */
import { expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import type { Traffic } from "../../src/shared/events/traffic.ts";
import type { Plan } from "../../src/shared/plan/plan.ts";
import { countTraffic, listRequests, watchGivingUp } from "../simulator/pictures/traffic-truth.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { shareLab } from "../support/hosts/shared-lab.ts";
import { EventList } from "../support/kernel/event-list.ts";
import { runPlan } from "../support/runs/lab-run.ts";

let client: LabClient;
shareLab((given) => {
	client = given;
});

const timesUs = [900_001, 4_000_001, 9_000_001];
const factsAt = (runId: string, atUs: number | null) =>
	client.call("log.facts", { runId, atUs, names: [], withTraffic: true });

async function playSlack(detail: "full" | "messages" | "summary") {
	const request = startRequest("slack-2022", { detail, startPaused: true, story: ["1s crash cache for 100ms"] });
	const { run } = await client.call("runs.start", request);
	await client.call("runs.watch", { runId: run.id });
	const live: (Traffic | undefined)[] = [];
	// An answer from the file is for the time of its last event.
	const liveTimesUs: number[] = [];
	for (const untilUs of timesUs) {
		const paused = nextPush(client, "paused", ({ virtualUs }) => virtualUs === untilUs);
		await client.call("runs.runUntil", { runId: run.id, untilUs, waitFor: null, isFullSpeed: true });
		await paused;
		const { atUs, traffic } = await factsAt(run.id, null);
		live.push(traffic);
		liveTimesUs.push(atUs);
	}
	return { run, live, liveTimesUs };
}

async function rewind(runId: string, stopsUs = timesUs): Promise<readonly (Traffic | undefined)[]> {
	const found: (Traffic | undefined)[] = [];
	for (const atUs of stopsUs.toReversed()) found.unshift((await factsAt(runId, atUs)).traffic);
	return found;
}

test("live, rewound and saved runs agree with an independent count", async () => {
	const { run, live } = await playSlack("full");
	const plan = (await client.call("runs.describe", { runId: run.id })).plan as unknown as Plan;
	const log = new EventList(plan);
	const gaveUpUs = watchGivingUp(() => runPlan(plan, run.seed, { untilUs: 10_000_000, observers: [log] }));
	const requests = listRequests(plan, log, gaveUpUs);
	expect(live).toEqual(timesUs.map((atUs) => countTraffic(requests, atUs)));
	expect(await rewind(run.id)).toEqual(live);
	await client.call("runs.stop", { runId: run.id });
	const saved = await client.call("runs.open", { session: run.session, branch: 0, salvage: true });
	expect(await rewind(saved.run.id)).toEqual(live);
});

test("a recording without timers finds timeouts by their spans, the same live and rewound", async () => {
	const { run, live, liveTimesUs } = await playSlack("messages");
	expect(live.at(-1)?.flows.map(({ failure }) => failure)).toContain("timeout");
	expect(await rewind(run.id, liveTimesUs)).toEqual(live);
});

test("a summary has no traffic", async () => {
	const { run, live } = await playSlack("summary");
	expect(new Set([...live, ...(await rewind(run.id))])).toEqual(new Set([undefined]));
});

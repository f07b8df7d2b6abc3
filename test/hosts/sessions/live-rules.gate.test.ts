/** Lines with a leader, a duration, a repetition or a trigger in sessions, through the lab service. */
import { afterAll, expect, test } from "vitest";
import { readEventPage } from "../../../src/contract/event-page.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";

const lab = testLab();
afterAll(() => lab.close());

test("pending repetitions, triggers and endings survive continuing, branching and verifying", async () => {
	const client = lab.connectClient();
	await client.welcome;
	const story = ["every 1s from 1s to 2s cut clients-1 server-* for 700ms"];
	const { run: first } = await client.call(
		"runs.start",
		startRequest("leader-election", { startPaused: true, untilUs: 3_000_000, story, parameters: { think: "1s" } }),
	);
	const { id: runId, session } = first;
	const untilEnded = () => nextPush(client, "run", (push) => push.run.mode === "ended");
	const commandsOf = async (id: string, text: string): Promise<string[]> => {
		const filter = {
			fromIndex: null,
			toIndex: null,
			fromUs: null,
			toUs: null,
			nodes: null,
			text,
			limit: 100,
			backwards: false,
		};
		const page = await client.call("log.events", { runId: id, kinds: ["commandApplied"], ...filter });
		return readEventPage(page).map(({ atUs, body }) => `${atUs} ${decodeOrNull(body)}`);
	};
	await client.call("runs.watch", { runId });
	expect(await client.call("runs.command", { runId, line: "crash leader of server-*", atUs: null })).toMatchObject({
		refusal: "there is no leader among server-*",
	});
	const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
	await client.call("runs.runUntil", { runId, untilUs: 1_200_000, waitFor: null });
	await paused;
	const lines = [
		"when facts raft.leader >= 1 then pause leader of server-* for 100ms",
		"crash leader of role:server for 1s",
		"at 2.9s fill disk server-1",
	];
	for (const line of lines)
		expect(await client.call("runs.command", { runId, line, atUs: null })).toMatchObject({ line, refusal: "" });
	const stopped = untilEnded();
	await client.call("runs.stop", { runId });
	await stopped;

	const finished = untilEnded();
	await client.call("runs.continue", { session, branch: 0, speed: "max", startPaused: false });
	const continued = (await finished).run;
	expect(await commandsOf(continued.id, "user: ")).toEqual([
		"1000000 every 1s from 1s to 2s cut clients-1 server-* for 700ms",
		...lines.map((line) => `1200000 ${line}`),
	]);
	const derived = await commandsOf(continued.id, "rule: ");
	expect(derived.filter((line) => !line.includes("clients-1")).map((line) => line.split(" ")[1])).toEqual([
		"crash",
		"pause",
		"resume",
		"restart",
		"fill",
	]);
	expect(derived).toHaveLength(5 + 2 * 2 * 5);

	const forkEnded = untilEnded();
	await client.call("runs.fork", {
		runId: continued.id,
		atUs: 1_200_001,
		commands: [],
		untilUs: null,
		separate: false,
		speed: "max",
		startPaused: false,
	});
	const fork = (await forkEnded).run;
	expect((await client.call("log.compare", { runId: continued.id, otherRunId: fork.id })).sameEvents).toBe(
		continued.events,
	);

	const verified = nextPush(client, "job", ({ job }) => job.kind === "verify" && job.state !== "running");
	await client.call("jobs.verify", { session, branch: null });
	expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
});

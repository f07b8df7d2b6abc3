/** The timeline's automatic zoom shows single messages in every lab. Uses the lab service without a browser. */
import { afterAll, expect, test } from "vitest";
import {
	cursorRatio,
	labelledSpanUs,
	messagesMaxFor,
	readableSpanUs,
} from "../../../src/renderer/features/run/timeline/readable-span.ts";
import { sampleTraffic } from "../../../src/renderer/features/run/timeline/traffic-sample.ts";
import { sample } from "../../support/depth.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { labIds } from "../../support/runs/lab-run.ts";

const lab = testLab();
const client = lab.connectClient();
afterAll(() => lab.close());

/** The timeline in a window of 1024 by 768. */
const widthPx = 470;
/** From a few messages to thousands per second, steady and in bursts. */
const labs = sample(labIds, ["fifty-servers", "front-door", "leader-election", "ping", "two-phase-commit"]);
/** Short for the busy labs, to save time. */
const durationsUs: { readonly [lab: string]: number } = {
	"fifty-servers": 200_000,
	"slowest-answer": 300_000,
	"front-door": 500_000,
};

test.each(labs)("the timeline of %s shows some messages, but not too many to tell apart", async (id) => {
	const untilUs = durationsUs[id] ?? 2_500_000;
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	const { id: runId } = (await client.call("runs.start", startRequest(id, { untilUs }))).run;
	await ended;
	const traffic = await sampleTraffic(client, { runId, atUs: untilUs, widthPx }, new AbortController().signal);
	const spanUs = readableSpanUs(traffic, widthPx);
	const fromUs = Math.max(0, Math.floor(traffic.anchorUs - spanUs * cursorRatio));
	const { messages } = await client.call("log.messages", { runId, fromUs, toUs: untilUs, nodes: null, limit: 5_000 });
	const sentCount = messages.filter(({ sentUs }) => sentUs >= fromUs).length;
	expect(sentCount).toBeGreaterThan(0);
	expect(sentCount).toBeLessThanOrEqual(3 * messagesMaxFor(widthPx));

	const startUs = Math.max(0, Math.floor(untilUs - labelledSpanUs(traffic, widthPx) * cursorRatio));
	const { closeUp } = await client.call("log.timeline", { runId, fromUs: startUs, toUs: untilUs, nodes: null });
	expect(closeUp?.arrows.length).toBeGreaterThan(0);
});

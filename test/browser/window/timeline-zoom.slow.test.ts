/** The timeline's automatic zoom shows single messages in every lab. Uses the lab service without a browser. */
import { readdirSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import {
	cursorRatio,
	messagesMaxFor,
	readableSpanUs,
} from "../../../src/renderer/features/explore/timeline/readable-span.ts";
import { sampleTraffic } from "../../../src/renderer/features/explore/timeline/traffic-sample.ts";
import { nextPush, startRequest, testLab } from "../../support/lab-window.ts";

const lab = testLab();
const client = lab.connectClient();
afterAll(() => lab.close());

/** The timeline in a window of 1024 by 768. */
const widthPx = 470;
const labIds = readdirSync(new URL("../../../resources/labs", import.meta.url));
/** Short for the busy labs, to save time. */
const durationsUs: { readonly [lab: string]: number } = {
	"fifty-servers": 200_000,
	"slowest-answer": 300_000,
	"front-door": 500_000,
};

test.each(labIds)("the timeline of %s shows some messages, but not too many to tell apart", async (id) => {
	const untilUs = durationsUs[id] ?? 2_500_000;
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	const { id: runId } = (await client.call("runs.start", startRequest(id, { untilUs }))).run;
	await ended;
	const sample = await sampleTraffic(client, { runId, atUs: untilUs, widthPx }, new AbortController().signal);
	const spanUs = readableSpanUs(sample, widthPx);
	const fromUs = Math.max(0, Math.floor(sample.anchorUs - spanUs * cursorRatio));
	const { messages } = await client.call("log.messages", { runId, fromUs, toUs: untilUs, nodes: null, limit: 5_000 });
	const sentCount = messages.filter(({ sentUs }) => sentUs >= fromUs).length;
	expect(sentCount).toBeGreaterThan(0);
	expect(sentCount).toBeLessThanOrEqual(3 * messagesMaxFor(widthPx));
});

import { describe, expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import {
	kindId,
	offsetOf,
	readUs,
	recordAtWord,
	recordKindWord,
	recordLengthWord,
	recordNodeWord,
} from "../shared/events/event-record.ts";
import { digestHeader, EventLog } from "./event-log.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel } from "./kernel.ts";
import { blockEvents } from "./log-sink.ts";
import type { Message, NodeContext, ServiceRegistry } from "./node-api.ts";
import { isNeededForPlayback } from "./playback-executor.ts";
import { type RecordedRun, type Verification, Verifier } from "./verify.ts";

const seed = 3;

/** Replies after a disk write, and throws on 2% of requests. */
const createServer = (replyBody: number) =>
	service("server", ["say", "nap"], (ctx: NodeContext) => ({
		on: {
			*say(message: Message) {
				if (ctx.random.chance(0.02)) throw new Error("a bug");
				const drive = ctx.drives[0];
				if (drive !== undefined) yield* drive.append("log", ctx.random.below(9));
				yield* ctx.sleep(200, "nap");
				ctx.reply(message, replyBody);
			},
		},
	}));
const createClient = (periodUs: number) =>
	service("client", ["say", "tick"], (ctx: NodeContext) => ({
		boot: () =>
			void ctx.every(periodUs, "tick", function* () {
				for (const { name } of ctx.peers) yield* ctx.call(name, "say", null, { timeoutUs: 5_000 });
			}),
	}));

const originalRegistry = registryOf(createClient(1_000), createServer(1));
const plan = tinyPlan(
	{
		nodes: { a: { services: ["client"] }, b: { services: ["server"] }, c: { services: ["server"] } },
		physics: { jitter: { kind: "uniform", maxUs: 500 }, duplicateRatio: 0.1, lossRatio: 0.05 },
		untilUs: 400_000,
		story: [
			[50_000, "pause b"],
			[70_000, "resume b"],
			[150_000, "crash b"],
			[200_000, "restart b c"],
			[350_000, "cut a b"],
		],
	},
	originalRegistry,
);

/** Records a run and retains the records of `playbackNodes`. `tamper` may alter each record before it is digested. */
function recordRun(playbackNodes: readonly number[], tamper: (words: Int32Array) => void = () => {}): RecordedRun {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(originalRegistry) });
	const log = new EventLog(digestHeader({ labId: plan.labId, labVersion: plan.labVersion, seed }));
	const digests: string[] = [];
	const records: Int32Array[] = [];
	kernel.log.observe({
		onEvent(words, start, index) {
			const record = words.slice(start, start + (words[start + recordLengthWord] as number));
			tamper(record);
			log.append(record, 0, record.length);
			if (index % blockEvents === blockEvents - 1) digests.push(log.digest());
			if (playbackNodes.includes(record[recordNodeWord] as number) && isNeededForPlayback(record, 0))
				records.push(record);
		},
	});
	kernel.advance({ untilUs: plan.untilUs });
	if (log.eventCount % blockEvents > 0) digests.push(log.digest());
	const chainValues = Uint8Array.from(Buffer.from(digests.join(""), "hex"));
	return {
		plan,
		seed,
		commands: [],
		eventCount: log.eventCount,
		untilUs: plan.untilUs,
		finished: true,
		digests: chainValues,
		played: { nodes: playbackNodes, records },
	};
}

function verify(recorded: RecordedRun, registry: ServiceRegistry): Verification {
	const verifier = new Verifier(recorded, new InlineExecutor(registry));
	for (;;) {
		const verification = verifier.advance(64);
		if (verification !== null) return verification;
	}
}

describe("nodes played back from their records", () => {
	test("reproduce the recorded run even if their services have changed", () => {
		expect(verify(recordRun([1, 2]), registryOf(createClient(1_000), createServer(2))).kind).toBe("same");
		expect(verify(recordRun([0]), registryOf(createClient(7_777), createServer(1))).kind).toBe("same");
		expect(verify(recordRun([0, 1, 2]), new Map()).kind).toBe("same");
	});

	test("do not hide changes in the nodes that are re-executed", () => {
		expect(verify(recordRun([0]), registryOf(createClient(1_000), createServer(2))).kind).toBe("differs");
		expect(verify(recordRun([1, 2]), registryOf(createClient(1_001), createServer(1))).kind).toBe("differs");
		expect(verify(recordRun([1]), registryOf(createClient(1_000), createServer(2))).kind).toBe("differs");
	});

	test("expose a recorded delivery of a message that was never sent", () => {
		const tamper = (words: Int32Array): void => {
			const isTarget =
				words[recordKindWord] === kindId("messageDelivered") &&
				words[recordNodeWord] === 1 &&
				readUs(words, recordAtWord) > 200_000;
			if (isTarget) words[offsetOf("messageDelivered", "sequence")] = 9_999;
		};
		expect(verify(recordRun([1, 2], tamper), originalRegistry).kind).toBe("differs");
	});
});

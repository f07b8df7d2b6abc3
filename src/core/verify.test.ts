import { describe, expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { readUs, recordAtWord, recordLengthWord } from "../shared/events/event-record.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel, type RecordedCommand } from "./kernel.ts";
import { blockEvents } from "./log-sink.ts";
import type { Message, NodeContext } from "./node-api.ts";
import { digestBytes, type RecordedRun, type Verification, Verifier } from "./verify.ts";

const echo = service("echo", ["say"], (ctx: NodeContext) => ({
	on: { say: (message: Message) => ctx.reply(message, ctx.random.below(1_000)) },
}));
const caller = service("caller", ["say", "tick"], (ctx: NodeContext) => ({
	boot: () =>
		void ctx.every(1_000, "tick", function* () {
			yield* ctx.call("b", "say", null, { timeoutUs: 5_000 });
		}),
}));
const registry = registryOf(echo, caller);
const plan = tinyPlan(
	{
		nodes: { a: { services: ["caller"] }, b: { services: ["echo"] } },
		physics: { jitter: { kind: "uniform", maxUs: 500 } },
		untilUs: 800_000,
		story: [[300_000, "crash b"]],
	},
	registry,
);
const commands: readonly RecordedCommand[] = [{ atUs: 500_000, line: "restart b", origin: "user" }];

interface Recorded extends RecordedRun {
	/** Every record as text, by log index. */
	readonly records: readonly string[];
}

/** Records a run, optionally truncated after `eventsMax` events. */
function recordRun({
	seed = 1,
	eventsMax = Number.POSITIVE_INFINITY,
	of = plan,
}: {
	seed?: number;
	eventsMax?: number;
	of?: Plan;
} = {}): Recorded {
	const kernel = new Kernel({ plan: of, seed, executor: new InlineExecutor(registry), commands });
	const digests: string[] = [];
	const records: string[] = [];
	let lastUs = 0;
	kernel.log.observe({
		onEvent(words, start, index) {
			if (index >= eventsMax) return;
			records.push(words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" "));
			digests[Math.floor(index / blockEvents)] = kernel.log.digest();
			lastUs = readUs(words, start + recordAtWord);
		},
	});
	kernel.advance({ untilUs: of.untilUs });
	const finished = eventsMax === Number.POSITIVE_INFINITY;
	return {
		plan: of,
		seed,
		commands,
		eventCount: records.length,
		untilUs: finished ? of.untilUs : lastUs,
		finished,
		digests: Uint8Array.from(Buffer.from(digests.join(""), "hex")),
		records,
	};
}

function verify(recorded: RecordedRun, windowsPerSlice = 64): Verification {
	const verifier = new Verifier(recorded, new InlineExecutor(registry));
	for (;;) {
		const verification = verifier.advance(windowsPerSlice);
		if (verification !== null) return verification;
	}
}

function splitRecords(words: Int32Array): string[] {
	const records: string[] = [];
	for (let start = 0; start < words.length; start += words[start + recordLengthWord] as number)
		records.push(words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" "));
	return records;
}

describe("a recorded run", () => {
	const fullRun = recordRun();

	test("spans several blocks and ends in a partial one (test precondition)", () => {
		expect(fullRun.eventCount).toBeGreaterThan(2 * blockEvents);
		expect(fullRun.eventCount % blockEvents).not.toBe(0);
	});

	test("verifies as the same for any slice size", () => {
		const digest = Buffer.from(fullRun.digests.subarray(-digestBytes)).toString("hex");
		for (const windowsPerSlice of [1, 7, 100_000])
			expect(verify(fullRun, windowsPerSlice)).toMatchObject({ kind: "same", events: fullRun.eventCount, digest });
	});

	test.each([1, 2, 700, blockEvents - 1, blockEvents, blockEvents + 1, 2 * blockEvents, 2 * blockEvents + 77])(
		"verifies as the same when truncated after %i events",
		(eventsMax) => {
			expect(verify(recordRun({ eventsMax }))).toMatchObject({ kind: "same", events: eventsMax });
		},
	);

	test.each([700, blockEvents + 300])(
		"differs when truncated mid-block after %i events and given the digests of another seed",
		(eventsMax) => {
			const verification = verify({ ...recordRun({ eventsMax }), digests: recordRun({ eventsMax, seed: 2 }).digests });
			expect(verification.kind).toBe("differs");
		},
	);

	test("differs in its partial last block if that digest is altered", () => {
		const truncated = recordRun({ eventsMax: blockEvents + 300 });
		const digests = truncated.digests.slice();
		digests[digestBytes] = (digests[digestBytes] as number) ^ 1;
		expect(verify({ ...truncated, digests })).toMatchObject({
			kind: "differs",
			firstIndex: blockEvents,
			eventCount: 300,
		});
	});

	test("verifies as the same when truncated before its first event", () => {
		expect(
			verify({ ...fullRun, eventCount: 0, untilUs: 0, finished: false, digests: new Uint8Array(0) }),
		).toMatchObject({ kind: "same", events: 0 });
	});

	test("differs for another seed, and the first differing block is returned", () => {
		const verification = verify({ ...fullRun, seed: 2 });
		expect(verification).toMatchObject({ kind: "differs", firstIndex: 0, eventCount: blockEvents });
		if (verification.kind !== "differs") return;
		expect(splitRecords(verification.words)).toEqual(recordRun({ seed: 2 }).records.slice(0, blockEvents));
	});

	test.each([0, 1, 2])("differs in the block whose chain value is altered (%i)", (block) => {
		const digests = fullRun.digests.slice();
		digests[block * digestBytes + 5] = (digests[block * digestBytes + 5] as number) ^ 1;
		const verification = verify({ ...fullRun, digests });
		expect(verification).toMatchObject({
			kind: "differs",
			firstIndex: block * blockEvents,
			eventCount: Math.min(blockEvents, fullRun.eventCount - block * blockEvents),
		});
		if (verification.kind !== "differs") return;
		expect(splitRecords(verification.words)[0]).toBe(fullRun.records[block * blockEvents]);
	});

	test("differs at the block of a command that is omitted from the replay", () => {
		const verification = verify({ ...fullRun, commands: [] });
		const commandEventIndex = fullRun.records.findIndex((words) => Number(words.split(" ")[2]) === 500_000);
		expect(verification.kind).toBe("differs");
		if (verification.kind !== "differs") return;
		expect(verification.firstIndex).toBe(Math.floor(commandEventIndex / blockEvents) * blockEvents);
	});

	test("is reported as otherLength if its end time does not match its event count", () => {
		const truncated = recordRun({ eventsMax: 700 });
		const longer = verify({ ...truncated, finished: true, untilUs: plan.untilUs });
		expect(longer).toMatchObject({ kind: "otherLength", recordedEvents: 700 });
		const early = verify({ ...fullRun, untilUs: 400_000 });
		expect(early.kind).toBe("otherLength");
		if (early.kind === "otherLength") expect(early.repeatedEvents).toBeLessThan(fullRun.eventCount);
	});

	test("has its checks re-evaluated", () => {
		const checked = recordRun({
			of: { ...plan, checks: [{ id: "calm", expression: "crashes of * == 0", shows: "Nobody crashes." }] },
		});
		const verification = verify(checked);
		expect(verification.kind === "same" && verification.verdicts.map(({ id, ok }) => [id, ok])).toEqual([
			["calm", false],
		]);
	});
});

import { describe, expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import type { BootInput } from "../../../core/executor.ts";
import { RingSender } from "../../../core/ring-channel.ts";
import { kindId, layoutOf, RecordBuffer, recordLamportWord } from "../../../shared/events/event-record.ts";
import type { NodePlan } from "../../../shared/plan/plan.ts";
import { encodeRecords, encodeResult } from "./node-protocol.ts";
import { NodeProxy } from "./node-proxy.ts";
import { idle, reporting, sealed, ThreadMemory } from "./thread-memory.ts";
import { NodeThread } from "./thread-pool.ts";

const sequences = { message: 4, timer: 3, span: 2, disk: 1, draw: 9, step: 10 };
const boot: BootInput = {
	node: 0,
	plan: tinyPlan({ nodes: { a: { services: [] } } }, registryOf()).nodes[0] as NodePlan,
	incarnation: 1,
	atUs: 500,
	lamport: 40,
	sequences,
	clock: null,
	factorMilli: 1_000,
	drives: [],
	haltAtStep: -1,
	haltReason: "hung",
};

/** A proxy in the middle of a window, with helpers that play the node's thread. */
function setUpMidWindow() {
	const memory = ThreadMemory.create({ inboxBytes: 1_024, outboxBytes: 4_096 });
	const proxy = new NodeProxy(0);
	proxy.attach(new NodeThread(1, 0, memory), boot);
	proxy.startWindow();
	proxy.isAnswered = false;
	memory.addRequest();
	const outbox = new RingSender(memory.outbox);
	let progress: number = idle;
	const moveTo = (next: number): boolean => {
		const didMove = memory.moveProgress(progress, next);
		progress = next;
		return didMove;
	};
	return {
		proxy,
		memory,
		moveTo,
		start(step: number, atUs: number): boolean {
			memory.saveCheckpoint(step, atUs, { ...sequences, message: 100 + step });
			return moveTo(step);
		},
		sendRecords(step: number, ...lamports: number[]): void {
			const records = new RecordBuffer();
			for (const lamport of lamports) records.begin(layoutOf("nodePaused"), 0, 0, lamport);
			encodeRecords(outbox, step, records);
			outbox.flush();
		},
		sendResult(): void {
			encodeResult(outbox, {
				nextUs: 900,
				handlerCount: 1,
				failure: null,
				sequences: { ...sequences, step: 11 },
				lamport: 77,
			});
			outbox.flush();
		},
	};
}

function readLamports({ words, length }: RecordBuffer): number[] {
	const stamps: number[] = [];
	for (let start = 0; start < length; start += words[start + 1] as number) {
		expect(words[start]).toBe(kindId("nodePaused"));
		stamps.push(words[start + recordLamportWord] as number);
	}
	return stamps;
}

describe("abandoning a node", () => {
	test("keeps the records of completed handlers and reports the failed one", () => {
		const node = setUpMidWindow();
		node.start(11, 600);
		node.sendRecords(11, 41, 42);
		node.start(12, 700);
		expect(node.proxy.abandon("hung")).toBe(true);
		expect(readLamports(node.proxy.records)).toEqual([41, 42]);
		expect(node.proxy.result).toEqual({
			nextUs: Number.POSITIVE_INFINITY,
			handlerCount: 2,
			failure: { reason: "hung", atUs: 700, step: 12, detail: "" },
			sequences: { ...sequences, message: 112, step: 12 },
			lamport: 42,
		});
	});

	test("discards the records of a handler whose thread died while sending them", () => {
		const node = setUpMidWindow();
		node.start(11, 600);
		node.sendRecords(11, 41);
		node.start(12, 700);
		node.moveTo(reporting(12));
		node.sendRecords(12, 43);
		expect(node.proxy.abandon("outOfMemory")).toBe(true);
		expect(readLamports(node.proxy.records)).toEqual([41]);
		expect(node.proxy.result.failure).toEqual({ reason: "outOfMemory", atUs: 700, step: 12, detail: "" });
		expect(node.proxy.result.lamport).toBe(41);
	});

	test("seals the progress word, so that the thread can no longer update it", () => {
		const node = setUpMidWindow();
		node.start(11, 600);
		node.proxy.abandon("hung");
		expect(node.memory.progress).toBe(sealed);
		expect(node.moveTo(reporting(11))).toBe(false);
	});

	test("between handlers fails the next step at the time of the earliest staged input", () => {
		const node = setUpMidWindow();
		node.proxy.noteInput(480);
		node.proxy.noteInput(520);
		node.proxy.abandon("outOfMemory");
		expect(node.proxy.result.failure).toEqual({ reason: "outOfMemory", atUs: 480, step: 11, detail: "" });
		expect(node.proxy.result.sequences).toEqual({ ...sequences, step: 11 });
		expect(node.proxy.result.lamport).toBe(40);
	});
});

test("a node that dies after a resume fails no earlier than the resume", () => {
	const node = setUpMidWindow();
	node.proxy.resume(800);
	node.proxy.noteInput(520);
	node.proxy.abandon("outOfMemory");
	expect(node.proxy.result.failure).toEqual({ reason: "outOfMemory", atUs: 800, step: 11, detail: "" });
});

test("a request is complete only when the node has sent its result and marked it as done", () => {
	const node = setUpMidWindow();
	node.sendResult();
	expect(node.proxy.exchange()).toBe(false);
	expect(node.proxy.result).toMatchObject({ nextUs: 900, handlerCount: 1, lamport: 77 });
	node.memory.completeRequest();
	expect(node.proxy.exchange()).toBe(true);
});

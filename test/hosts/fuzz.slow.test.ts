import { readdirSync } from "node:fs";
import { setImmediate as turn } from "node:timers/promises";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type CallName, callNames, calls, contractVersion } from "../../src/contract/calls.ts";
import { type LabFrame, readLabFrame, writeFrame } from "../../src/contract/frames.ts";
import { retainedJobsMax } from "../../src/main/lab-service/jobs/jobs.ts";
import type { LabService } from "../../src/main/lab-service/lab-service.ts";
import { runsMax } from "../../src/main/lab-service/runs/run-limit.ts";
import { downloadsMax } from "../../src/main/lab-service/transfers/file-transfers.ts";
import { decode, encode, type PlainValue } from "../../src/shared/codec.ts";
import { errorCodes } from "../../src/shared/errors.ts";
import { isDeep } from "../support/depth.ts";
import { countRetained, openFilesUnder } from "../support/hosts/garbage-collection.ts";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;

beforeEach(() => {
	lab = testLab();
});

afterEach(() => lab.close());

/** A client that sends raw frames to the service. */
class RawWindow {
	readonly received: LabFrame[] = [];
	readonly connection: ReturnType<LabService["connect"]>;
	#wake: () => void = () => {};

	constructor(service: LabService) {
		this.connection = service.connect({
			send: (bytes) => {
				this.received.push(readLabFrame(bytes));
				this.#wake();
			},
			backlogBytes: () => 0,
			close: () => {},
		});
	}

	/** Received frames other than pushes. */
	get responses(): readonly (LabFrame & { readonly kind: "reply" | "refusal" | "welcome" })[] {
		return this.received.filter((frame) => frame.kind !== "push");
	}

	async until(isDone: () => boolean): Promise<void> {
		while (!isDone()) {
			await new Promise<void>((resolve) => {
				this.#wake = resolve;
			});
		}
	}
}

const plainValue: fc.Arbitrary<PlainValue> = fc.letrec<{ value: PlainValue }>((tie) => ({
	value: fc.oneof(
		{ maxDepth: 3 },
		fc.constant(null),
		fc.boolean(),
		fc.integer(),
		fc.double(),
		fc.string(),
		fc.uint8Array({ maxLength: 16 }),
		fc.array(tie("value"), { maxLength: 4 }),
		fc.dictionary(
			fc.oneof(
				fc.string({ maxLength: 8 }),
				fc.constantFrom("runId", "session", "__proto__", "constructor", "kind", "id"),
			),
			tie("value"),
			{
				maxKeys: 4,
			},
		),
	),
})).value;

/** Plausible but mostly invalid field values. */
const plausibleValue: fc.Arbitrary<PlainValue> = fc.oneof(
	fc.constantFrom<PlainValue>(
		"r1",
		"r999999",
		"j1",
		"u1",
		"../../etc/passwd",
		"web-1",
		"full",
		"max",
		"ping",
		"r0",
		"",
		"a".repeat(300),
		"crash web-3",
		"\0",
		"con",
	),
	// Excludes r2, the run that must stay untouched.
	fc.integer({ min: 3, max: 5_000 }).map((number) => `r${number}`),
	fc.constantFrom<PlainValue>(0, 1, -1, 0.5, Number.NaN, Number.MAX_SAFE_INTEGER, Number.POSITIVE_INFINITY, null, true),
	plainValue,
);

const nonStartingCalls = callNames.filter((name) => !["runs.start", "runs.continue", "runs.fork"].includes(name));

/** A call with an arbitrary request, or with the right keys and arbitrary values. */
const callArbitrary: fc.Arbitrary<PlainValue> = fc.oneof(
	fc.record({
		kind: fc.constant("call"),
		id: fc.integer({ min: 1, max: 1_000_000 }),
		call: fc.oneof(
			fc.constantFrom(...nonStartingCalls),
			fc.constantFrom("__proto__", "toString", "constructor", "runs.start.x", ""),
			fc.string({ maxLength: 80 }),
		),
		request: plainValue,
	}),
	fc.constantFrom(...callNames).chain((name: CallName) => {
		const { request } = calls[name];
		const objects = ("options" in request ? request.options : [request]) as readonly { readonly shape: object }[];
		const keys = objects.flatMap(({ shape }) => Object.keys(shape));
		return fc.record({
			kind: fc.constant("call"),
			id: fc.integer({ min: 1, max: 1_000_000 }),
			call: fc.constant(name),
			request: fc.record(Object.fromEntries(keys.map((key) => [key, plausibleValue])), {
				requiredKeys: [],
			}) as fc.Arbitrary<PlainValue>,
		});
	}),
);

const frameArbitrary: fc.Arbitrary<Uint8Array> = fc.oneof(
	{ arbitrary: callArbitrary.map(encode), weight: 8 },
	{ arbitrary: plainValue.map(encode), weight: 2 },
	{ arbitrary: fc.uint8Array({ maxLength: 64 }), weight: 2 },
	{
		arbitrary: fc
			.tuple(callArbitrary.map(encode), fc.nat(), fc.integer({ min: 0, max: 255 }))
			.map(([bytes, offset, byte]) => withByte(bytes, offset, byte)),
		weight: 2,
	},
);

function withByte(bytes: Uint8Array, offset: number, byte: number): Uint8Array {
	const copy = bytes.slice();
	copy[offset % Math.max(1, copy.length)] = byte;
	return copy;
}

/** The call id in a frame, or 1 if it has none. */
function readCallId(bytes: Uint8Array): number {
	try {
		const { id } = decode(bytes) as { readonly id?: unknown };
		return typeof id === "number" && Number.isSafeInteger(id) && id > 0 ? id : 1;
	} catch {
		return 1;
	}
}

const frameCount = isDeep ? 10_000 : 2_000;
const framesPerWindow = 500;
const framesInFlight = 50;

describe("hostile frames", () => {
	test("each get exactly one response, do not affect another run and leak nothing", {
		timeout: 300_000,
	}, async () => {
		const client = lab.connectClient();
		await client.welcome;
		// r1, the id that the frames use
		await client.call("runs.start", startRequest("ping", { startPaused: true, session: "victim" }));
		const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true, session: "precious" }));

		const frames = await fc.sample(frameArbitrary, { seed: 20_26, numRuns: frameCount });
		const usageBefore = lab.service.resourceUsage.transient;
		const weakRefs: WeakRef<object>[] = [];
		for (let batchStart = 0; batchStart < frames.length; batchStart += framesPerWindow) {
			// The rate limit is per connection, so each batch uses a new one.
			const window = new RawWindow(lab.service);
			window.connection.receive(writeFrame({ kind: "hello", contractVersion }));
			for (let index = batchStart; index < batchStart + framesPerWindow; index++) {
				const sent = (frames[index] as Uint8Array).slice();
				weakRefs.push(new WeakRef(sent.buffer));
				window.connection.receive(sent);
				// A cancel frame must not change the number of responses, whether or not its call is in flight.
				if (index % 3 === 0)
					window.connection.receive(writeFrame({ kind: "cancel", id: readCallId(frames[index] as Uint8Array) }));
				if ((index + 1) % framesInFlight === 0)
					await window.until(() => window.responses.length > index - batchStart + 1);
			}
			expect([window.responses.length, window.connection.pendingCallCount]).toEqual([framesPerWindow + 1, 0]);
			lab.service.disconnect(window.connection);
			weakRefs.push(new WeakRef(window), new WeakRef(window.connection));
		}
		// Wait until reader threads and jobs have finished the leftover work.
		while (lab.service.resourceUsage.transient.pendingRequests + lab.service.resourceUsage.transient.runningJobs > 0)
			await turn();
		const { transient, retained } = lab.service.resourceUsage;
		expect({ ...transient, live: 0 }).toEqual({ ...usageBefore, live: 0 });
		expect(transient.live).toBeLessThanOrEqual(usageBefore.live);
		expect(
			Object.entries({ runs: runsMax, remembered: retained.runs, jobs: retainedJobsMax, files: downloadsMax }).filter(
				([resource, limit]) => retained[resource as "runs"] > limit,
			),
		).toEqual([]);
		expect(await countRetained(weakRefs)).toBe(0);
		expect(openFilesUnder(lab.folder).filter((path) => /\.incoming|\(deleted\)/.test(path))).toEqual([]);
		expect((await client.call("runs.describe", { runId: run.id })).run).toMatchObject({
			session: "precious",
			mode: "paused",
			error: null,
		});
		expect((await client.call("sessions.list", {})).sessions.map(({ session }) => session)).toContain("precious");
		// No uploads of disconnected windows remain.
		expect(readdirSync(lab.service.library.incomingFolder())).toEqual([]);
	});

	test("are rejected with a known error code and their call id, without internal details", {
		timeout: 300_000,
	}, async () => {
		const codes: ReadonlySet<string> = new Set(errorCodes);
		await fc.assert(
			fc.property(fc.array(callArbitrary, { minLength: 1, maxLength: 20 }), async (batch) => {
				const window = new RawWindow(lab.service);
				window.connection.receive(writeFrame({ kind: "hello", contractVersion }));
				for (const [index, value] of batch.entries())
					window.connection.receive(encode({ ...(value as { readonly [key: string]: PlainValue }), id: index + 1 }));
				await window.until(() => window.responses.length > batch.length);
				const responseIds = window.responses.map((response) => (response.kind === "welcome" ? 0 : response.id));
				expect(responseIds.sort((a, b) => a - b)).toEqual([0, ...batch.map((_, index) => index + 1)]);
				for (const response of window.responses) {
					if (response.kind !== "refusal") continue;
					expect(codes.has(response.error.code)).toBe(true);
					expect(`${response.error.message} ${response.error.advice}`).not.toMatch(/node_modules|\.ts:\d|at \w+ \(/);
				}
				lab.service.disconnect(window.connection);
			}),
			{ seed: 20_26, numRuns: 100 },
		);
	});

	test("are rejected before the handshake, and after a handshake with another version", () => {
		const window = new RawWindow(lab.service);
		window.connection.receive(writeFrame({ kind: "call", id: 1, call: "runs.list", request: {} }));
		window.connection.receive(writeFrame({ kind: "hello", contractVersion: contractVersion + 1 }));
		window.connection.receive(writeFrame({ kind: "call", id: 2, call: "runs.list", request: {} }));
		expect(window.responses.map((response) => (response.kind === "refusal" ? response.error.code : "reply"))).toEqual([
			"request-invalid",
			"version-differs",
			"request-invalid",
		]);
	});

	test("are rejected as too-busy above the rate limit", () => {
		const window = new RawWindow(lab.service);
		window.connection.receive(writeFrame({ kind: "hello", contractVersion }));
		for (let id = 1; id <= 3_000; id++)
			window.connection.receive(writeFrame({ kind: "call", id, call: "runs.list", request: {} }));
		const rejected = window.responses.filter((response) => response.kind === "refusal");
		expect(rejected.length).toBeGreaterThan(1_000);
		expect(new Set(rejected.map((response) => (response.kind === "refusal" ? response.error.code : "")))).toEqual(
			new Set(["too-busy"]),
		);
	});
});

import { describe, expect, test } from "vitest";
import { QuorateError } from "../../../shared/errors.ts";
import { idle, inspecting, reporting, ThreadMemory, threadStates } from "./thread-memory.ts";
import { Watchdog } from "./watchdog.ts";

const sizes = { inboxBytes: 128, outboxBytes: 128 };
const timeouts = { handlerMsMax: 100, startMsMax: 1_000 };

function memoryAt(progress: number, state: number = threadStates.ready): ThreadMemory {
	const memory = ThreadMemory.create(sizes);
	memory.moveProgress(idle, progress);
	memory.state = state;
	return memory;
}

/** Number of slices until the watchdog reports a hang; 0 if it does not within 20. */
function slicesUntilHang(
	watchdog: Watchdog,
	waiting: readonly ThreadMemory[],
	beforeEach: (slice: number) => void = () => undefined,
): number {
	for (let slice = 1; slice <= 20; slice++) {
		beforeEach(slice);
		if (watchdog.poll(waiting)) return slice;
	}
	return 0;
}

describe("the watchdog", () => {
	test.each([7, inspecting])("reports a hang (progress %i) once the timeout has passed in whole slices", (progress) => {
		const watchdog = new Watchdog(timeouts);
		expect(watchdog.sliceMs).toBe(20);
		// The first poll only takes the baseline snapshot.
		expect(slicesUntilHang(watchdog, [memoryAt(progress)])).toBe(6);
	});

	test("waits for a Python process, but not for the rest of its handler", () => {
		const memory = memoryAt(7);
		const watchdog = new Watchdog(timeouts);
		memory.pause();
		expect(slicesUntilHang(watchdog, [memory])).toBe(0);
		memory.resume();
		expect(slicesUntilHang(watchdog, [memory])).toBe(6);
	});

	test("restarts its timeout while any node of the window makes progress", () => {
		const hung = memoryAt(7);
		const busy = memoryAt(1);
		const slices = slicesUntilHang(new Watchdog(timeouts), [hung, busy], (slice) => {
			if (slice < 8) busy.moveProgress(slice, slice + 1);
		});
		expect(slices).toBe(12);
	});

	test("restarts its timeout on reset", () => {
		const watchdog = new Watchdog(timeouts);
		expect(slicesUntilHang(watchdog, [memoryAt(7)], (slice) => slice === 5 && watchdog.reset())).toBe(9);
	});

	test("does not report a node that is idle or sending output", () => {
		expect(slicesUntilHang(new Watchdog(timeouts), [memoryAt(idle), memoryAt(reporting(3))])).toBe(0);
	});

	test("throws if threads never start", () => {
		const watchdog = new Watchdog({ handlerMsMax: 100, startMsMax: 200 });
		expect(() => slicesUntilHang(watchdog, [memoryAt(idle, threadStates.starting), memoryAt(idle)])).toThrow(
			QuorateError,
		);
	});

	test("reports a hang even while other threads are still starting", () => {
		expect(slicesUntilHang(new Watchdog(timeouts), [memoryAt(7), memoryAt(idle, threadStates.starting)])).toBe(6);
	});
});

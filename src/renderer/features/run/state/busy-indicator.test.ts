import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Store } from "../../../state/store.ts";
import { BusyIndicator, busyDelayMs } from "./busy-indicator.ts";
import type { RunState } from "./run-state.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
	const store = new Store({ busy: null } as RunState);
	return { indicator: new BusyIndicator(store), shown: () => store.get().busy };
}

test("a fast read is never indicated", () => {
	const { indicator, shown } = setUp();
	const endRead = indicator.beginRead();
	vi.advanceTimersByTime(busyDelayMs - 1);
	expect(shown()).toBeNull();
	endRead();
	vi.runAllTimers();
	expect(shown()).toBeNull();
});

test("a slow read stays indicated when another read or a fork ends", () => {
	const { indicator, shown } = setUp();
	const endFirst = indicator.beginRead();
	const endSecond = indicator.beginRead();
	vi.advanceTimersByTime(busyDelayMs);
	endFirst();
	expect(shown()).toBe("reading");
	indicator.setOperation("forking");
	expect(shown()).toBe("forking");
	indicator.setOperation(null);
	expect(shown()).toBe("reading");
	endSecond();
	expect(shown()).toBeNull();
});

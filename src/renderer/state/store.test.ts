import { expect, test, vi } from "vitest";
import { Store } from "./store.ts";

test("a listener that two drawings share is called until both have unsubscribed", () => {
	const store = new Store({ atUs: 0 });
	const wake = vi.fn();
	const unsubscribeTopology = store.subscribe(wake);
	const unsubscribeScrubber = store.subscribe(wake);
	unsubscribeTopology();
	store.set({ atUs: 1 });
	expect(wake).toHaveBeenCalledTimes(1);
	unsubscribeScrubber();
	store.set({ atUs: 2 });
	expect(wake).toHaveBeenCalledTimes(1);
});

import { expect, test } from "vitest";
import { FlowWindow } from "./flow-window.ts";

test("ten requests a second count as ten, both before and after the request at the displayed time", () => {
	const window = new FlowWindow();
	const send = (atUs: number): void => window.add({ from: 0, to: 1 }, "sent", atUs);
	for (let atUs = 0; atUs < 2_000_000; atUs += 100_000) send(atUs);
	expect(window.flowsAt(2_000_000)).toMatchObject([{ count: 10 }]);
	send(2_000_000);
	expect(window.flowsAt(2_000_000)).toMatchObject([{ count: 10 }]);
	expect(window.flowsAt(2_000_001)).toMatchObject([{ count: 10 }]);
});

import * as fc from "fast-check";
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

test("the counts are those of the marks in the last second, in the window and in its clone", async () => {
	const step = fc.record({
		gapUs: fc.constantFrom(0, 1, 250_000, 500_000, 1_500_000),
		to: fc.integer({ min: 1, max: 3 }),
		mark: fc.constantFrom("sent", "served", "lost", "error", "timeout"),
		waitUs: fc.constantFrom(0, 1, 500_000, 1_000_000, 2_000_000),
	});
	const property = fc.property(fc.array(step, { maxLength: 40, size: "max" }), (steps) => {
		const window = new FlowWindow();
		const added: { atUs: number; to: number; mark: string }[] = [];
		let atUs = 0;
		for (const { gapUs, to, mark, waitUs } of steps) {
			atUs += gapUs;
			window.clone().add({ from: 0, to }, "sent", atUs + waitUs);
			window.add({ from: 0, to }, mark, atUs);
			added.push({ atUs, to, mark });
			const fromUs = atUs + waitUs - 1_000_000 + (waitUs === 0 ? 1 : 0);
			const recent = added.filter((one) => one.atUs >= fromUs);
			for (const flows of [window.flowsAt(atUs + waitUs), window.clone().flowsAt(atUs + waitUs)]) {
				const drawn = flows.flatMap((flow) => [
					...Array(flow.count).fill(`${flow.to} sent`),
					...Array(flow.servedCount).fill(`${flow.to} served`),
					...Array(flow.failedCount).fill(`${flow.to} failed`),
				]);
				const expected = recent.map(
					(one) => `${one.to} ${["sent", "served"].includes(one.mark) ? one.mark : "failed"}`,
				);
				expect(drawn.sort()).toEqual(expected.sort());
			}
		}
	});
	await fc.assert(property, { seed: 1, numRuns: 50 });
});

import { expect, test } from "vitest";
import { type Lag, Pace } from "./pace.ts";

/** Runs 60 s of simulation time. @param pauseMs the real time before the step at this simulation time */
function lagOf(pauseMs: (atUs: number) => number): Lag | null {
	const pace = new Pace(0);
	let wallMs = 0;
	for (let atUs = 0; atUs < 60_000_000;) {
		wallMs += pauseMs(atUs);
		atUs += pace.step({ wallMs, atUs });
	}
	return pace.lag;
}

test("short stalls are no lag, however many there are", () => {
	expect(lagOf((atUs) => (atUs % 1_000_000 === 0 ? 90 : 10))).toBeNull();
	expect(lagOf((atUs) => (atUs === 5_000_000 ? 900 : 10))).toBeNull();
});

test("one long stall is a lag from its time on, although the simulation keeps pace afterwards", () => {
	expect(lagOf((atUs) => (atUs === 5_000_000 ? 3_010 : 10))).toEqual({ sinceUs: 5_000_000, behindUs: 3_000_000 });
});

test("a computer that is too slow all the time has a lag from the start of the overload", () => {
	expect(lagOf((atUs) => (atUs < 20_000_000 ? 10 : 15))).toEqual({ sinceUs: 20_000_000, behindUs: 20_000_000 });
});

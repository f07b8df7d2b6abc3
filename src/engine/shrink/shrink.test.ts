import { expect, test } from "vitest";
import { Choices } from "../faults/choices.ts";
import type { Fault } from "../faults/fault.ts";
import { shrinkWith } from "./shrink.ts";

const command: Fault["command"] = { kind: "crash", nodes: [] };
const crashes = (count: number): readonly Fault[] =>
	Array.from({ length: count }, (_, index) => ({
		kind: "crash",
		atUs: 1_234_567 * (index + 1),
		line: `crash n${index}`,
		durationUs: 345_678,
		command,
	}));

test("the result fails and is 1-minimal, even if failing is not monotonic and depends on the times", () => {
	for (let seed = 1; seed <= 200; seed++) {
		const drawn = crashes(1 + new Choices(seed).below(30));
		const outcomes = new Map([[JSON.stringify(drawn), true]]);
		const choices = new Choices(seed, "messages");
		const fails = (faults: readonly Fault[]): boolean => {
			const key = JSON.stringify(faults);
			outcomes.set(key, outcomes.get(key) ?? (faults.length > 0 && choices.oneIn(5)));
			return outcomes.get(key) === true;
		};
		const shrunk = shrinkWith(drawn, fails);
		expect(fails(shrunk), `seed ${seed}`).toBe(true);
		for (const fault of shrunk) expect(fails(shrunk.filter((other) => other !== fault)), `seed ${seed}`).toBe(false);
	}
});

test("only the needed faults remain, with the roundest times that still fail", () => {
	const fails = (faults: readonly Fault[]): boolean =>
		faults.some(({ line }) => line === "crash n1") &&
		faults.some(({ line, atUs }) => line === "crash n6" && Math.abs(atUs - 8_641_969) < 5_000);
	expect(shrinkWith(crashes(40), fails)).toEqual([
		{ kind: "crash", atUs: 2_000_000, line: "crash n1", durationUs: 300_000, command },
		{ kind: "crash", atUs: 8_640_000, line: "crash n6", durationUs: 300_000, command },
	]);
});

test("a failure that needs no fault shrinks to nothing", () => {
	expect(shrinkWith(crashes(5), () => true)).toEqual([]);
});

test("rounding does not move the end of a fault past the time of healing", () => {
	const fault: Fault = { kind: "crash", atUs: 1_700_000, line: "crash a", durationUs: 250_000, command };
	const stillFails = (faults: readonly Fault[]): boolean => faults.length > 0;
	expect(shrinkWith([fault], stillFails)).toMatchObject([{ atUs: 2_000_000 }]);
	expect(shrinkWith([fault], stillFails, { fromUs: 0, healUs: 2_000_000, durationUsMax: 1_000_000 })).toMatchObject([
		{ atUs: 1_700_000, durationUs: 300_000 },
	]);
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fastFlightsPerDirectionMax, isTooFastToFollow, sampleFastFlights } from "./fast-flights.ts";

const flightOf = (arrivesUs: number) => ({ link: 0, direction: "forward", copy: 0, enteredUs: 0, arrivesUs }) as const;

test("whether a message can be followed depends on the pace", () => {
	expect([1, 0.1].map((paceRatio) => isTooFastToFollow(flightOf(20_000), paceRatio))).toEqual([true, false]);
});

test.each([-1, Number.POSITIVE_INFINITY])("a held message, with arrival time %d, is never too fast", (arrivesUs) => {
	expect(isTooFastToFollow(flightOf(arrivesUs), 100)).toBe(false);
});

test("the sample spreads over the whole link", () => {
	const flights = Array.from({ length: 160 }, (_, index) => flightOf(index));
	expect(sampleFastFlights(flights, 1).map(({ arrivesUs }) => arrivesUs)).toEqual(
		Array.from({ length: 16 }, (_, index) => index * 10),
	);
});

test("sampling omits only fast originals on busy link directions, and keeps the order", async () => {
	const flight = fc.record({
		link: fc.nat(1),
		direction: fc.constantFrom("forward" as const, "backward" as const),
		copy: fc.constantFrom(0, 0, 0, 1),
		enteredUs: fc.constant(0),
		arrivesUs: fc.constantFrom(1_000, 20_000, 60_000, Number.POSITIVE_INFINITY),
	});
	await fc.assert(
		fc.property(fc.array(flight, { maxLength: 400, size: "max" }), (flights) => {
			const sample = sampleFastFlights(flights, 1);
			expect(sample).toEqual(
				flights.filter((candidate) => sample.includes(candidate) || candidate.copy > 0 || candidate.arrivesUs > 20_000),
			);
			for (const key of ["0 forward", "0 backward", "1 forward", "1 backward"]) {
				const countIn = (list: typeof sample): number =>
					list.filter(
						({ link, direction, copy, arrivesUs }) =>
							`${link} ${direction}` === key && copy === 0 && arrivesUs <= 20_000,
					).length;
				const all = countIn(flights);
				const kept = countIn(sample);
				expect(kept).toBeLessThanOrEqual(fastFlightsPerDirectionMax);
				expect(kept).toBeGreaterThanOrEqual(all <= fastFlightsPerDirectionMax ? all : fastFlightsPerDirectionMax / 2);
			}
		}),
		{ seed: 1, numRuns: 30 },
	);
});

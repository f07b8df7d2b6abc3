/** Random labs whose scenarios also have durations, repetitions, triggers, patterns and degraded nodes. */
import * as fc from "fast-check";
import { type RandomLab, randomLab } from "./random-lab.ts";

/** Valid in every random lab. */
const timing = fc.constantFrom(
	"",
	"every 7ms 5 times",
	"every 10ms from 10ms to 60ms",
	"when delivered >= 5 then",
	"when delivered to n0 >= 3 wait 1us then",
	"when count timerFired of n1 > 2 wait 30us then",
	"when crashes >= 1 wait 1us then",
	"when highest chatter.heard >= 1 after 5ms wait 2ms then",
	"when maxUtilisation > 0 over 1ms then",
);
const fault = fc.constantFrom(
	"crash n0",
	"pause n*",
	"cut n1 *",
	"hold * -> n0",
	"set link * * latency 20us",
	"partition {n0} {n1}",
	"clock n1 +1s",
	"slow n0 130x",
	"slow n* 101x",
	"fail requests n* 50%",
);
const diskFault = fc.constantFrom("slow disk n0 20x", "fill disk n0");

export function randomRule({ hasDisk }: { readonly hasDisk: boolean }): fc.Arbitrary<string> {
	const duration = fc.constantFrom("", "for 1us", "for 7ms", "for 30ms");
	return fc
		.tuple(timing, hasDisk ? fc.oneof({ weight: 4, arbitrary: fault }, diskFault) : fault, duration)
		.map((parts) => parts.join(" ").trim());
}

export function randomLabWithRules(nodesMax: number): fc.Arbitrary<RandomLab> {
	return randomLab(nodesMax).chain(({ plan, seed }) => {
		const line = randomRule({ hasDisk: (plan.nodes[0]?.disk.drives ?? 0) > 0 });
		const rules = fc.array(fc.record({ atUs: fc.integer({ min: 0, max: 50_000 }), line }), { maxLength: 4 });
		return rules.map((added) => ({
			seed,
			plan: { ...plan, story: [...plan.story, ...added].sort((a, b) => a.atUs - b.atUs) },
		}));
	});
}

/**
 * Commands to a paused run apply immediately and replay to the same log. Covers node commands and dropping or delaying
 * in-flight messages, both between windows and between events of the same time. Set `QUORATE_CASES=5000` for a long
 * search.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../src/core/kernel.ts";
import { chatter } from "../../../src/os/chatter/chatter.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { type RandomLab, randomLab } from "../../support/kernel/random-lab.ts";

const caseCount = Number(process.env.QUORATE_CASES ?? 24);
const registry = new Map([[chatter.name, chatter]]);

function inlineKernel(
	{ plan, seed }: RandomLab,
	commands: readonly RecordedCommand[] = [],
): { readonly kernel: Kernel; readonly list: EventList } {
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry), commands });
	const list = new EventList(plan);
	kernel.log.observe(list);
	return { kernel, list };
}

const fingerprint = ({ log }: Kernel): string => `${log.eventCount} ${log.digest()}`;

const randomAction = fc.record({
	waitUs: fc.nat(20_000),
	steps: fc.nat(3),
	/** Picks an in-flight message to drop or delay; without one, `line` is the command. */
	flight: fc.option(fc.nat(50)),
	delayUs: fc.option(fc.integer({ min: 1, max: 30_000 })),
	line: fc.constantFrom("crash n0", "restart n0", "pause n1", "resume n1", "heal all", "restart n1", 'ask n0 "hm"'),
	settles: fc.boolean(),
});

function buildCommand(
	{ kernel }: { readonly kernel: Kernel },
	{ flight, delayUs, line }: { flight: number | null; delayUs: number | null; line: string },
): string {
	const inFlight = kernel.inFlight();
	const chosen = flight === null ? undefined : inFlight[flight % Math.max(1, inFlight.length)];
	if (chosen === undefined) return line;
	return delayUs === null
		? `drop n${chosen.from}#${chosen.sequence}`
		: `delay n${chosen.from}#${chosen.sequence} ${delayUs}us`;
}

test("commands to a paused run, including those on in-flight messages, replay from the record", async () => {
	const counts = { applied: 0, refused: 0 };
	await fc.assert(
		fc.property(randomLab(5), fc.array(randomAction, { maxLength: 8 }), (lab, actions) => {
			const live = inlineKernel(lab);
			const { untilUs } = lab.plan;
			for (const action of actions) {
				live.kernel.advance({ untilUs: Math.min(untilUs, live.kernel.nowUs + action.waitUs) });
				for (let i = 0; i < action.steps; i++) live.kernel.step(untilUs);
				const { atUs } = live.kernel.command(buildCommand(live, action));
				if (!action.settles || atUs >= untilUs) continue;
				live.kernel.applyDueCommands();
				const last = live.list.events
					.filter(({ kind }) => kind === "commandApplied" || kind === "commandRefused")
					.at(-1);
				expect([last?.atUs, live.kernel.nowUs]).toEqual([atUs, atUs]);
				if (action.flight !== null) counts[last?.kind === "commandApplied" ? "applied" : "refused"]++;
			}
			live.kernel.advance({ untilUs });
			const replay = inlineKernel(lab, live.kernel.commands);
			replay.kernel.advance({ untilUs });
			expect(fingerprint(replay.kernel)).toBe(fingerprint(live.kernel));
		}),
		{ numRuns: caseCount, seed: 20_271 },
	);
	expect(counts.applied).toBeGreaterThan(caseCount / 4);
});

test("a dropped message is never delivered, and a delayed one arrives later by the delay", async () => {
	await fc.assert(
		fc.property(
			randomLab(4),
			fc.nat(40_000),
			fc.nat(50),
			fc.option(fc.integer({ min: 1, max: 30_000 })),
			(lab, waitUs, pick, delayUs) => {
				const { kernel, list } = inlineKernel(lab);
				kernel.advance({ untilUs: waitUs });
				const inFlight = kernel.inFlight();
				const chosen = inFlight[pick % Math.max(1, inFlight.length)];
				if (chosen === undefined) return;
				const copies = inFlight.filter(({ from, sequence }) => from === chosen.from && sequence === chosen.sequence);
				kernel.command(
					delayUs === null
						? `drop n${chosen.from}#${chosen.sequence}`
						: `delay n${chosen.from}#${chosen.sequence} ${delayUs}us`,
				);
				const before = list.events.length;
				kernel.applyDueCommands();
				const dropped = list.events
					.slice(before)
					.filter(({ kind, fields }) => kind === "messageDropped" && fields.reason === "command");
				const remaining = kernel
					.inFlight()
					.filter(({ from, sequence }) => from === chosen.from && sequence === chosen.sequence);
				if (delayUs === null) {
					expect(dropped).toHaveLength(copies.length);
					expect(remaining).toEqual([]);
					return;
				}
				expect(dropped).toEqual([]);
				const arrivals = (messages: typeof inFlight): number[] =>
					messages.map(({ arrivesUs }) => arrivesUs).sort((a, b) => a - b);
				expect(arrivals(remaining)).toEqual(
					arrivals(copies.map((copy) => ({ ...copy, arrivesUs: copy.arrivesUs + delayUs }))),
				);
			},
		),
		{ numRuns: caseCount, seed: 20_272 },
	);
});

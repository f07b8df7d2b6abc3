import { test } from "vitest";
import type { Message, Service, ServiceDefinition } from "../../../src/core/node-api.ts";
import { logicalClocksDefinition, noteMessage } from "../../../src/os/logical-clocks/logical-clocks.ts";
import { readWrite, stampKinds } from "../../../src/os/logical-clocks/stamp.ts";
import { firstSeeds } from "../../support/depth.ts";
import { registryOf, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, harmlessToDisks, randomFaults } from "./random-faults.ts";

const members = ["n1", "n2", "n3"];

/** Wraps the service, and compares a member's note before and after each write. Each write has a text of its own. */
function watchedClocks(discarded: string[]): ServiceDefinition {
	const seenByWriter = new Map<string, ReadonlySet<string>>();
	const start: ServiceDefinition["start"] = (ctx, config): Service => {
		const service = logicalClocksDefinition.start(ctx, config);
		const seen = new Set<string>();
		const note = (): string => String(service.inspect?.().note);
		function watch<Result>(text: string, apply: () => Result): Result {
			const before = note();
			const result = apply();
			const loser = note() === text ? before : text;
			if (seenByWriter.get(loser)?.has(note())) discarded.push(`${ctx.self.name} kept ${note()} and not ${loser}`);
			for (const cause of [text, ...(seenByWriter.get(text) ?? [])]) seen.add(cause);
			return result;
		}
		const receive = (message: Message<never>) =>
			watch(readWrite(message.body, members.length)?.text ?? "", () => service.on?.[noteMessage]?.(message));
		const ask = (line: string) => {
			const text = line.slice("write ".length);
			seenByWriter.set(text, new Set(seen));
			return watch(text, () => service.ask?.(line) ?? "");
		};
		return { ...service, on: { [noteMessage]: receive }, ask };
	};
	return { ...logicalClocksDefinition, start };
}

test("clock.noUpdateLost fails exactly if a member keeps a note that the writer of the discarded one had seen", () => {
	expectAgreement(firstSeeds(20, 500), (dice, seed) => {
		const aims = aimsAt(members, "count messageSent");
		const faults = randomFaults(dice, {
			nodes: members,
			copies: members,
			aims,
			kinds: harmlessToDisks,
			fromUs: 0,
			untilUs: 1_000_000,
		});
		const commands = [
			...Array.from({ length: 20 }, (_, index) => `ask ${dice.pick(members)} "write note-${index}"`),
			`clock ${dice.pick(members)} -${dice.between(1, 200)}ms`,
		].map((line) => [dice.between(20_000, 1_500_000), line] as const);
		const story = [...faults, ...commands].sort(([a], [b]) => a - b);
		const services = [{ service: "logical-clocks", config: { writes: 0, stamp: dice.pick([...stampKinds, "wall"]) } }];
		const nodes = Object.fromEntries(members.map((name) => [name, { services }]));
		const discarded: string[] = [];
		const registry = registryOf(watchedClocks(discarded));
		const physics = { jitter: { kind: "uniform", maxUs: 100_000 } } as const;
		const run = new AuditedRun(tinyPlan({ nodes, physics, story, untilUs: 2_500_000 }, registry), registry, seed);
		return { run: run.finish(), evidence: { "clock.noUpdateLost": discarded } };
	});
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { randomLab } from "../../test/support/kernel/random-lab.ts";
import { chatter } from "../os/chatter/chatter.ts";
import { ClockHistory } from "./clock-history.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel } from "./kernel.ts";

const registry = new Map([[chatter.name, chatter]]);

test("ClockHistory matches the kernel's clocks under random commands, queried forwards and backwards", async () => {
	const timedCommands = fc.array(
		fc.tuple(
			fc.nat(60_000),
			fc.constantFrom("clock n0 +3s", "clock n1 -1ms", "drift n0 -400ppm", "drift n1 90000ppm", "restart n0"),
		),
		{
			maxLength: 6,
		},
	);
	await fc.assert(
		fc.property(randomLab(3), timedCommands, (lab, script) => {
			const kernel = new Kernel({ ...lab, executor: new InlineExecutor(registry) });
			const { plan, seed } = lab;
			const samples: { readonly atUs: number; readonly walls: readonly number[] }[] = [];
			const sample = (): void =>
				void samples.push({ atUs: kernel.nowUs, walls: plan.nodes.map((_, node) => kernel.wallUs(node)) });
			for (const [waitUs, line] of script) {
				kernel.advance({ untilUs: Math.min(plan.untilUs, kernel.nowUs + waitUs) });
				sample();
				kernel.command(line);
			}
			kernel.advance({ untilUs: plan.untilUs });
			sample();
			const commands = [...plan.story, ...kernel.commands];
			const history = new ClockHistory(plan, seed, commands);
			// At a command's exact time the kernel was sampled before the command and the history after it, so skip those
			// samples.
			const comparable = samples.filter(({ atUs }) => commands.every((command) => command.atUs !== atUs));
			for (const { atUs, walls: wallTimes } of [...comparable, ...comparable.toReversed()]) {
				expect(history.at(atUs)).toEqual(wallTimes.map((wallUs) => ({ wallUs, skewUs: wallUs - atUs })));
			}
		}),
		{ seed: 17, numRuns: 20 },
	);
});

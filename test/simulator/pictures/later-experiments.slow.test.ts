/** Try this offers a lab's experiments in turn, and each does what it promises after those before it. */
import { expect, test } from "vitest";
import { RunReading } from "../../../src/engine/story/run-reading.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { countUserFaults, experimentAfter } from "../../../src/renderer/features/run/state/experiments.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { parseDurationUs, usPerSecond } from "../../../src/shared/units.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { cardPlan } from "./first-experiments.ts";
import { experimentSeries } from "./later-experiments.ts";

/** The first is the one that a card starts. */
const seeds = [42, ...firstSeeds(0, 4)];

function offeredAt(run: ToldRun, atUs: number): number | null {
	const reading = new RunReading(serviceTables, run.plan, []);
	const projection = new Projection(run.plan);
	for (const { words, index } of run.eventsIn({ toUs: atUs })) {
		reading.onEvent(words, 0, index);
		projection.apply(words, 0, index);
	}
	const history = {
		faults: reading.health.at({ atUs, reachedUs: atUs }).faults,
		nodes: projection.snapshot().nodes,
		atUs,
	};
	return experimentAfter(countUserFaults(history), run.plan.experiments ?? []);
}

test("every experiment of a list is tested", () => {
	const counts = labIds.flatMap((lab) => (cardPlan(lab).experiments ?? []).slice(1).map(() => lab));
	const tested = Object.entries(experimentSeries).flatMap(([lab, { later }]) => later.map(() => lab));
	expect(tested.toSorted()).toEqual(counts.toSorted());
});

test.each(Object.entries(experimentSeries))(
	"the later experiments of %s keep their promises",
	(lab, { first, later }) => {
		for (const seed of seeds)
			for (const [index, { commands: own, seconds, effects }] of later.entries()) {
				const untilUs = seconds * usPerSecond;
				const commands = [...first, ...later.slice(0, index + 1).flatMap((experiment) => experiment.commands)];
				const checks = effects.map((id) => ({ id, expression: id.replace(/^not /, ""), shows: id }));
				const run = new ToldRun({ ...cardPlan(lab), untilUs, labUntilUs: untilUs, checks }, { seed, commands });
				const unmet = run.verdicts.filter(({ id, ok, result }) => (id.startsWith("not ") ? result !== "failed" : !ok));
				expect
					.soft(
						unmet.map(({ id }) => id),
						`seed ${seed}`,
					)
					.toEqual([]);
				const beginUs = parseDurationUs(own[0]?.split(" ")[0] ?? "");
				expect.soft(offeredAt(run, beginUs - 1), `seed ${seed}`).toBe(index + 1);
			}
	},
);

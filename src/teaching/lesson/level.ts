/**
 * The levels of an exercise, which give a program a share of its points. The last level is the exercise's full test,
 * and each earlier one is that test with fewer faults or checks. Assignments embed the schema. Pure.
 */
import { type Infer, list, text, timeUs, z } from "../../shared/encoding/schema.ts";
import { faultKinds } from "../../shared/search/fault-kinds.ts";
import { type SearchSpec, searchLimits } from "../../shared/search/search-spec.ts";

export const levelLimits = { levels: 6, weight: 100, commands: 500 } as const;

/** The fields that the result of a level repeats. */
export const levelFields = {
	id: z.string().regex(/^[a-z][a-z0-9-]{0,62}$/),
	/** Plain text. */
	title: text(200),
	weight: z.int().min(0).max(levelLimits.weight),
};

/** The differences from the full test. */
const levelTest = z.strictObject({
	/** Empty: the test adds no faults. */
	kinds: list(z.enum(faultKinds), faultKinds.length),
	/** Replaces the lab's scenario. It is resolved when the lesson is read, so an update cannot change an assignment. */
	scenario: list(text(4_096), levelLimits.commands),
	checks: list(text(200), 100).min(1).optional(),
	faultsMax: z.int().min(1).max(searchLimits.faults).optional(),
	faultDurationUsMax: timeUs.min(1).optional(),
});
export type LevelTest = Infer<typeof levelTest>;

export const level = z.strictObject({
	...levelFields,
	/** Markdown. */
	text: text(8_192),
	/** Null for the full test, and for all levels of a design, which that test decides together. */
	test: levelTest.nullable(),
});
export type Level = Infer<typeof level>;

/** Guarantees that only the full test gives all points. */
export function endsWithFullTest(levels: readonly Level[]): boolean {
	const last = levels.at(-1);
	return levels.length > 1 && last?.test === null && last.weight > 0;
}

/** @param full the specification of the full test. The level keeps its seeds, its limits and its added commands. */
export function levelSpec(full: SearchSpec, testedLevel: Level | undefined): SearchSpec {
	const test = testedLevel?.test ?? null;
	if (test === null) return full;
	return {
		...full,
		kinds: test.kinds,
		withoutAddedFaults: test.kinds.length === 0,
		withoutScenario: true,
		story: [...test.scenario, ...full.story],
		levelCommandCount: test.scenario.length,
		checks: test.checks ?? full.checks,
		faultsMax: test.faultsMax ?? full.faultsMax,
		faultDurationUsMax: test.faultDurationUsMax ?? full.faultDurationUsMax,
	};
}

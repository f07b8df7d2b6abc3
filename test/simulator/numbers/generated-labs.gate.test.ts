/**
 * Every number of a generated lab's drawing and status, and the totals, faults and tables of its report, against an
 * independent count. A number or a caption without an oracle fails too. `QUORATE_CASE=7` or `1-250` selects seeds.
 */
import { expect, test } from "vitest";
import { seedCount } from "../../support/depth.ts";
import { generateLab } from "../../support/generated-labs/generated-lab.ts";
import { checkLab } from "./check-lab.ts";

const seedsFrom = (first: number, last = first): readonly number[] =>
	Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** Each has shown something false. They are other labs once the palette changes. */
const knownSeeds = [48, 56, 106, 128, 143, 169, 507, 699, 710, 744];
/** The first seeds start from the templates, the ready parts and the single parts. */
const sample = new Set([...seedsFrom(1, seedCount(32, 1_000)), ...knownSeeds]);
const [first, last] = process.env.QUORATE_CASE?.split("-").map(Number) ?? [];
const seeds = first === undefined ? [...sample] : seedsFrom(first, last);

test.each(seeds)("every number of the generated lab %i is true", async (seed) => {
	const lab = generateLab(seed);
	const problems = await checkLab(lab);
	const command = `QUORATE_CASE=${seed} npm test -- numbers/generated-labs`;
	expect(problems, `Seed ${seed} (${lab.parts.join(", ")}). Repeat it: ${command}\n${lab.text}`).toEqual([]);
});

/** Seeded properties of the module reader and the instrumenter. `QUORATE_SEEDS=50` tries fifty times as many modules. */

import { expect, test } from "vitest";
import { findModuleProblem } from "../../../src/main/sandbox/wasm/check-module.ts";
import { instrumentModule } from "../../../src/main/sandbox/wasm/instrument-module.ts";
import { ModuleRefusal } from "../../../src/main/sandbox/wasm/module-problem.ts";
import { readSections, writeModule } from "../../../src/main/sandbox/wasm/wasm-binary.ts";
import { firstSeeds } from "../../support/depth.ts";
import { type DrawBelow, drawsOf, randomModule } from "../../support/programs/random-modules.ts";
import { buildModule } from "../../support/programs/wasm-builder.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { runMetered, runOriginal } from "../../support/programs/wasm-runs.ts";

const timeout = 30_000 * Number(process.env.QUORATE_SEEDS ?? 1);

test("instrumenting changes neither a program's results nor its traps", { timeout }, () => {
	const ends = new Set<string>();
	for (const seed of firstSeeds(50, 150)) {
		const bytes = randomModule(drawsOf(seed));
		const original = runOriginal(bytes);
		const metered = runMetered(bytes, { fuel: 1e9 });
		expect([metered.end, metered.trap?.message], `seed ${seed}`).toEqual([original.end, original.trap?.message]);
		expect(metered.memory.equals(original.memory), `seed ${seed}`).toBe(true);
		ends.add(original.end);
	}
	expect([...ends].sort()).toEqual(["returned", "trap"]);
});

const largestNumber = [0xff, 0xff, 0xff, 0xff, 0x0f];

function mutateBytes(bytes: Uint8Array, below: DrawBelow): Uint8Array {
	const offset = below(bytes.length);
	const source = below(bytes.length);
	const splice = (removedCount: number, inserted: ArrayLike<number>): Uint8Array =>
		Buffer.concat([bytes.subarray(0, offset), Uint8Array.from(inserted), bytes.subarray(offset + removedCount)]);
	const mutations = [
		() => splice(1, [(bytes[offset] ?? 0) ^ (1 << below(8))]),
		() => splice(1, [(bytes[offset] ?? 0) + 1]),
		() => splice(1, [below(256)]),
		() => splice(1, [below(8)]),
		() => splice(largestNumber.length, largestNumber),
		() => splice(4, bytes.subarray(source, source + 4)),
		() => splice(0, [below(256)]),
		() => splice(1 + below(bytes.length), []),
	];
	return (mutations[below(mutations.length)] as () => Uint8Array)();
}

/** Half of the mutations keep the sections' lengths right, so that they reach the readers of the small sections. */
function mutate(module: Uint8Array, below: DrawBelow): Uint8Array {
	if (below(2) === 0) return mutateBytes(module, below);
	const sections = readSections(module);
	const [id, contents] = [...sections][below(sections.size)] as [number, Uint8Array];
	if (below(20) === 0) sections.delete(id);
	else sections.set(id, mutateBytes(contents, below));
	return writeModule(sections);
}

/** One changed byte makes it loop, recurse or allocate without end. */
const nearLimits = buildModule({
	functions: {
		_start: "i32.const 15 memory.grow drop loop i32.const 0 br_if 0 end i32.const 20 call $descend",
		descend: { type: "i:", code: "local.get 0 if local.get 0 i32.const 1 i32.sub call $descend end" },
	},
});

test("a mutated module is refused with a reason, or runs within its limits", { timeout }, () => {
	const limits = { fuel: 100_000, memoryBytes: 1_048_576 };
	const outcomes = new Set<string>();
	// Few mutations run out of fuel or stack. The seeds 8 and 14 have one of each.
	for (const seed of new Set([...firstSeeds(6, 20), 8, 14])) {
		const below = drawsOf(seed);
		const original = [randomModule(below), echoModule(), nearLimits][seed % 3] as Uint8Array;
		for (let attempt = 1; attempt <= 150; attempt++) {
			const label = `seed ${seed}, mutation ${attempt}`;
			const bytes = mutate(original, below);
			const problem = findModuleProblem(bytes);
			if (problem !== undefined) {
				expect(`${problem.message} ${problem.advice}`, label).toMatch(/^The (module|file)[ -~…]{10,300}\.$/);
				expect(() => instrumentModule(bytes), label).toThrow(ModuleRefusal);
				outcomes.add(problem.reason);
				continue;
			}
			const { end, memory } = runMetered(bytes, limits);
			const memoryBytesMax = Math.max(limits.memoryBytes, instrumentModule(bytes).initialMemoryBytes);
			expect(memory.length, label).toBeLessThanOrEqual(memoryBytesMax);
			outcomes.add(end);
		}
	}
	const expected = ["not-wasm", "wrong-target", "damaged", "unsupported", "too-large", "returned", "trap", "fuel"];
	expect([...outcomes]).toEqual(expect.arrayContaining([...expected, "stack", "memory"]));
});

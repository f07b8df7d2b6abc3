import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Call, OpenCalls } from "./open-calls.ts";

const few = fc.nat(2);
const randomStep = fc.record({
	kind: fc.constantFrom("add", "add", "add", "delete", "count", "crash", "clone"),
	call: fc.record({
		key: fc.nat(9),
		from: few,
		to: few,
		name: few,
		scope: fc.option(few),
		needsOutcome: fc.constant(true),
	}),
});

test("the indexes agree with a plain list of the calls", async () => {
	const property = fc.property(fc.array(randomStep, { minLength: 30, maxLength: 60 }), (steps) => {
		let calls = new OpenCalls();
		let list: readonly Call[] = [];
		for (const { kind, call } of steps) {
			const others = list.filter(({ key }) => key !== call.key);
			const open = calls.get(call.key);
			if (kind === "add") {
				calls.add(call);
				list = [...others, call];
			} else if (kind === "delete") {
				calls.delete(call.key);
				list = others;
			} else if (kind === "crash") {
				calls.deleteFrom(call.from);
				list = list.filter(({ from }) => from !== call.from);
			} else if (kind === "count" && open !== undefined) {
				calls.markCounted(open);
				list = list.map((each) => (each.key === call.key ? { ...each, needsOutcome: false } : each));
			} else calls = calls.clone();

			const named = list.filter(({ from, name }) => from === call.from && name === call.name);
			const scoped = list.filter(({ scope }) => scope === call.to);
			expect([
				calls.get(call.key),
				calls.oldest(call),
				calls.oldestUntraced(call),
				calls.oldestIn(call.to),
				calls.allIn(call.to),
			]).toEqual([
				list.find(({ key }) => key === call.key),
				named[0],
				named.find(({ scope }) => scope === null),
				scoped[0],
				scoped,
			]);
		}
	});
	await fc.assert(property, { seed: 1, numRuns: 50 });
});

import { expect, test } from "vitest";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { DeferredCommands } from "./deferred-commands.ts";

const runAt = (virtualUs: number) => ({ virtualUs, untilUs: 20 }) as RunState["run"];

function runningTo(toUs: number) {
	const store = new Store({ run: runAt(1), runAhead: { fromUs: 1, toUs } } as RunState);
	const sent: [string, number | null][] = [];
	return { store, sent, deferred: new DeferredCommands(store, (lines, atUs) => sent.push([lines.join(), atUs])) };
}

test("commands wait for the selected time, and a withdrawn one is never sent", () => {
	const { store, sent, deferred } = runningTo(9);
	for (const line of ["crash a", "crash b", "crash c"]) expect(deferred.defer([line])).toBe(9);
	expect(deferred.withdraw()).toEqual(["crash c"]);
	store.set({ run: runAt(6) });
	expect(sent).toEqual([]);
	store.set({ run: runAt(9), runAhead: null });
	expect(sent).toEqual([
		["crash a", null],
		["crash b", null],
	]);
});

test.each([null, { fromUs: 6, toUs: 15 }])("a command keeps its time when the goal becomes %j", (runAhead) => {
	const { store, sent, deferred } = runningTo(9);
	deferred.defer(["crash a"]);
	store.set({ run: runAt(6), runAhead });
	deferred.flush();
	expect(sent).toEqual([["crash a", 9]]);
});

test("a command is not held for the end of the run", () => {
	expect(runningTo(20).deferred.defer(["crash a"])).toBeNull();
});

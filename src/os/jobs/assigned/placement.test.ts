import { expect, test } from "vitest";
import { type JobRecord, newJob } from "../records.ts";
import { type PlacementInput, planPlacement } from "./placement.ts";

function task(id: number, near: readonly string[] = [], fields: Partial<JobRecord> = {}): JobRecord {
	const block = near.length === 0 ? null : `1-1/0${id}`;
	return {
		...newJob(String(id), { program: "wc", argument: 1, steps: 1 }),
		task: { pid: 1, index: id, count: 9, firstStep: 0, block, near, pattern: "", flags: "", handover: null },
		...fields,
	};
}

function plan(jobs: readonly JobRecord[], cores: Record<string, number>, rest: Partial<PlacementInput> = {}) {
	const racks = new Map(Object.keys(cores).map((node) => [node, node.charAt(0)]));
	const input = { jobs, cores: new Map(Object.entries(cores)), racks, stragglers: new Map(), takesOver: true };
	return planPlacement({ ...input, ...rest });
}

const ownersOf = (jobs: readonly JobRecord[]) => Object.fromEntries(jobs.map(({ id, owner }) => [id, owner]));
const runningOn = (owner: string) => ({ state: "running", owner }) as const;

test("every node gets one task before any gets a second, and the rest waits", () => {
	const jobs = [1, 2, 3, 4, 5].map((id) => task(id));
	expect(ownersOf(plan(jobs, { a: 2, b: 2 }))).toEqual({ 1: "a", 2: "b", 3: "a", 4: "b" });
});

test("a task makes room for one that has no other node with its block", () => {
	const jobs = [task(1, ["a", "b"]), task(2, ["b", "c"]), task(3, ["a"])];
	expect(ownersOf(plan(jobs, { a: 1, b: 1, c: 1, spare: 1 }))).toEqual({ 1: "b", 2: "c", 3: "a" });
});

test("a task with a block gets the last core before an older one without", () => {
	expect(ownersOf(plan([task(1), task(2, ["gone"])], { a: 1 }))).toEqual({ 2: "a" });
});

test("the task of a silent node waits if no core is free, and remembers where it came from", () => {
	const [waiting] = plan([task(1, [], runningOn("gone")), task(2, [], runningOn("a"))], { a: 1 });
	expect(waiting).toMatchObject({ id: "1", state: "queued", owner: null });
	expect(plan([waiting as JobRecord], { a: 1 })).toMatchObject([
		{ owner: "a", task: { handover: { from: "gone", to: "a", reason: "takeover" } } },
	]);
});

test("a backup becomes the owner if the owner is silent", () => {
	const jobs = [task(1, [], { ...runningOn("gone"), helper: "b" })];
	expect(plan(jobs, { a: 2, b: 1 })).toMatchObject([{ owner: "b", helper: null }]);
});

test("without takeovers, a task stays with its silent node", () => {
	expect(plan([task(1, [], runningOn("gone"))], { a: 1 }, { takesOver: false })).toEqual([]);
});

test("a straggler gets a backup beside another copy, but only after the waiting tasks have their cores", () => {
	const slow = task(1, ["a", "c"], runningOn("a"));
	const stragglers = new Map([["1", ["a"]]]);
	expect(plan([slow], { a: 2, b: 2, c: 1 }, { stragglers })).toMatchObject([{ owner: "a", helper: "c" }]);
	expect(ownersOf(plan([slow, task(2)], { a: 1, c: 1 }, { stragglers }))).toEqual({ 2: "c" });
});

test("a backup goes to another rack, and then to a node that has not had the job", () => {
	const cores = { a1: 2, a2: 2, b1: 2, b2: 1 };
	const helperAfter = (...stalledOn: string[]) => {
		const job = task(1, [], { ...runningOn("a1"), helper: stalledOn[1] ?? null });
		return plan([job], cores, { stragglers: new Map([["1", stalledOn]]) })[0]?.helper;
	};
	expect([helperAfter("a1"), helperAfter("a1", "b1"), helperAfter("a1", "a2", "b1")]).toEqual(["b1", "a2", "b2"]);
});

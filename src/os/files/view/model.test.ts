/** Tests the file system view model. */
import { expect, test } from "vitest";
import { tinyPlan } from "../../../../test/support/tiny-plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { blockStated, copiesFound, copyHarmed, copyHeld, copyMoving, drivesStated } from "../fact-names.ts";
import { filesFacts, readFilesMap } from "./model.ts";

const machine = (region: number) => ({ region, services: ["files-blocks"] });
const plan = {
	...tinyPlan(
		{ nodes: { m1: machine(0), m2: machine(1), k1: { services: [] } }, regions: ["texas", "tokyo"], links: [] },
		new Map([["files-blocks", {} as never]]),
	),
	names: [...filesFacts],
};
let index = 0;
const fact = (
	node: number,
	name: (typeof filesFacts)[number],
	value: { readonly [field: string]: FactEntry["value"] },
): FactEntry => ({
	node,
	name: filesFacts.indexOf(name),
	key: String(value.key ?? ""),
	index: index++,
	atUs: 0,
	value,
});
const readMap = (facts: readonly FactEntry[], down = -1) =>
	readFilesMap({
		plan,
		facts,
		statusOf: (node) => (node === down ? "down" : "up"),
		nameOf: ({ name }) => plan.names[name] ?? "",
	});
const replicaFact = (node: number, part: string) =>
	fact(node, copyHeld, { key: part, copy: 3, drive: 0, bytes: 9, isSynced: true });
const health = (node: number, state: string, standing: number) =>
	fact(node, blockStated, { key: "1-1/00", path: "a", needed: 1, wanted: 2, standing, state, shards: 1, why: [] });

test("groups replicas by region and drive and colours them by file", () => {
	const { regions, files } = readMap([replicaFact(0, "1-1/00/0"), replicaFact(1, "1-1/00/0"), health(2, "whole", 2)]);
	expect(regions.map(({ name }) => name)).toEqual(["texas", "tokyo"]);
	expect(regions[0]?.machines[0]?.drives[0]?.replicas).toMatchObject([
		{ part: "1-1/00/0", label: "A1", path: "a", hue: 0, isCorrupted: false },
	]);
	expect(files).toMatchObject([{ path: "a", blocks: [{ state: "whole", available: 2, replicaTarget: 2 }] }]);
});

test("omits replicas that a restart did not find", () => {
	const readReplicas = (facts: readonly FactEntry[]) =>
		readMap(facts).regions[0]?.machines[0]?.drives[0]?.replicas.map(({ part }) => part);
	const before = replicaFact(0, "1-1/00/0");
	expect(readReplicas([before, fact(0, copiesFound, { wiped: [true], copies: [] })])).toEqual([]);
	expect(readReplicas([before, fact(0, copiesFound, { wiped: [false], copies: [["1-1/00/0", 3, 0]] })])).toEqual([
		"1-1/00/0",
	]);
});

test("a corrupted replica stays marked until it is replaced", () => {
	const corrupted = fact(0, copyHarmed, { key: "1-1/00/0", copy: 3 });
	expect(
		readMap([replicaFact(0, "1-1/00/0"), corrupted]).regions[0]?.machines[0]?.drives[0]?.replicas[0]?.isCorrupted,
	).toBe(true);
	const replaced = fact(0, copyHeld, { key: "1-1/00/0", copy: 4, drive: 0, bytes: 9, isSynced: true });
	expect(readMap([corrupted, replaced]).regions[0]?.machines[0]?.drives[0]?.replicas[0]?.isCorrupted).toBe(false);
});

test("lists transfers with their sources, unless the target is down", () => {
	const transfer = fact(1, copyMoving, { key: "1-1/00/0", from: ["m1"], bytes: 9 });
	expect(readMap([transfer, health(2, "thin", 1)]).transfers).toMatchObject([
		{ to: "m2", from: ["m1"], label: "A1", path: "a" },
	]);
	expect(readMap([transfer], 1).transfers).toEqual([]);
});

test("counts only unavailable replicas that the steward has not noticed", () => {
	const facts = [replicaFact(0, "1-1/00/0"), replicaFact(1, "1-1/00/0")];
	expect(readMap([...facts, health(2, "whole", 2)]).undetectedLosses).toBe(0);
	expect(readMap([...facts, health(2, "whole", 2)], 1).undetectedLosses).toBe(1);
	expect(readMap([...facts, health(2, "thin", 1)], 1).undetectedLosses).toBe(0);
	// The replica has been recreated elsewhere, so none is missing.
	expect(readMap([...facts, replicaFact(0, "1-1/00/1"), health(2, "whole", 2)], 1).undetectedLosses).toBe(0);
});

test("uses the steward that published last", () => {
	expect(readMap([health(2, "thin", 1), health(0, "whole", 2)]).files[0]?.blocks).toMatchObject([{ state: "whole" }]);
});

test("distinguishes a failed drive from an empty one", () => {
	const failed = fact(0, drivesStated, { rack: "a", drives: [{ used: 0, capacity: 9, isDead: true }] });
	const [box] = readMap([failed]).regions[0]?.machines ?? [];
	expect([box?.drives[0]?.hasFailed, box?.eventIndexes]).toEqual([true, [failed.index]]);
	const empty = fact(0, drivesStated, { rack: "a", drives: [{ used: 0, capacity: 9 }] });
	expect(readMap([empty]).regions[0]?.machines[0]?.drives[0]?.hasFailed).toBe(false);
});

test("a replica links to the event that stored it and, while corrupted, to the corrupting event", () => {
	const stored = replicaFact(0, "1-1/00/0");
	const corruption = fact(0, copyHarmed, { key: "1-1/00/0", copy: 3 });
	const readEventIndexes = (facts: readonly FactEntry[]) =>
		readMap(facts).regions[0]?.machines[0]?.drives[0]?.replicas.map(({ eventIndexes }) => eventIndexes);
	expect(readEventIndexes([stored, corruption])).toEqual([[stored.index, corruption.index]]);
	expect(readEventIndexes([stored, { ...corruption, value: { key: "1-1/00/0", copy: 2 } }])).toEqual([[stored.index]]);
});

test("a lost block of a replaced version is not a block of the file", () => {
	const current = { key: "1-2/00", path: "a", needed: 1, wanted: 2, standing: 2, state: "whole", shards: 1, why: [] };
	const { files } = readMap([health(2, "lost", 0), fact(2, blockStated, current)]);
	expect(files).toMatchObject([{ path: "a", blocks: [{ block: "1-2/00", state: "whole" }], oldBlocks: ["1-1/00"] }]);
});

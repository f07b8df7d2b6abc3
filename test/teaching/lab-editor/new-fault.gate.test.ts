/** Registers a command as docs/development/add-a-fault.md does, and uses it without any change to the editor. */
import { expect, test, vi } from "vitest";
import type { FaultOffer } from "../../../src/lab-editor/scenario/fault-offers.ts";
import { diskCommands } from "../../../src/shared/command/descriptors/disk.ts";

const { slowDisk } = diskCommands;
const withKeyword = (keyword: string): typeof slowDisk => ({ ...slowDisk, grammar: { ...slowDisk.grammar, keyword } });
const slowSync: typeof slowDisk = {
	...withKeyword("sync"),
	menu: {
		section: "disk",
		node: ({ nodes }) => [{ id: "slowSync", label: "Slow syncs 10×", icon: "turtle", command: { nodes, factor: 10 } }],
	},
};
const added = { slowSync, slowReads: { ...withKeyword("reads"), menu: null } };

// The registry reads the descriptors while it loads, so it is imported only now. The factory cannot be asynchronous.
vi.mock("../../../src/shared/command/descriptors/service.ts", () => ({ serviceCommands: added }));
const { faultOffers, flattenOffers } = await import("../../../src/lab-editor/scenario/fault-offers.ts");
const { valueFieldOf } = await import("../../../src/lab-editor/scenario/value-field.ts");
const { labPlan } = await import("../../support/runs/lab-run.ts");
const { perform, trackLab } = await import("./track-lab.ts");
const { trackOf } = await import("./track-truth.ts");

test.each([
	["Slow syncs 10×", "slow sync", "10x"],
	["Slow reads", "slow reads", "100x"],
])("the new fault %s is offered, written, drawn and given a field", (label, head, factor) => {
	const empty = trackOf(trackLab());
	const offers = faultOffers(empty.scenario.plan).flatMap(({ items }) => flattenOffers(items));
	const offer = offers.find((candidate) => candidate.label === label) as FaultOffer;
	const text = perform(trackLab(), empty, { kind: "add", offer, target: { kind: "nodes", members: ["db-2"] } });
	expect(labPlan("", {}, text).story).toEqual([{ atUs: 1_800_000, line: `${head} db-2 ${factor} for 1.5s` }]);
	const { rows, scenario } = trackOf(text);
	expect(rows.map(({ spans }) => spans)).toEqual([[{ fromUs: 1_800_000, toUs: 3_300_000, extent: "all" }]]);
	expect(scenario.lines.map(({ meaning }) => meaning && valueFieldOf(meaning.template, scenario.plan)?.input)).toEqual([
		factor,
	]);
});

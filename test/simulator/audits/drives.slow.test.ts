import { test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { firstSeeds } from "../../support/depth.ts";
import { DriveRun, dayUs } from "../../support/drive-run.ts";
import { expectAgreement } from "./audit.ts";
import { aimsAt, allKinds, randomFaults } from "./random-faults.ts";

const machines = ["m1", "m2", "m3", "m4", "m5"];

test("drives.noDataLost fails exactly if the drives lack a stripe, once the coordinator has had time to notice", () => {
	expectAgreement(firstSeeds(10, 200), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["boss", ...machines],
			copies: machines,
			aims: aimsAt(machines, "count diskWritten", "count diskSynced"),
			// A running node does not notice a wipe; docs/reference/os/drives.md states this limit of the check.
			kinds: allKinds.filter((kind) => kind !== "wipeRunning"),
			fromUs: dayUs,
			untilUs: 4 * dayUs,
			durationUsMax: 2 * dayUs,
		});
		const run = new DriveRun({ story, seed, drives: 2, copies: dice.pick(["1", "2", "3"]), untilUs: 12 * dayUs });
		const { lost } = run.actualCounts();
		return {
			run: { kernel: run.kernel, result: () => required(run.verdicts[0], "the result") },
			evidence: { "drives.noDataLost": lost === 0 ? [] : [`${lost} stripes are lost`] },
		};
	});
});

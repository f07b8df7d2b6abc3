import { test } from "vitest";
import { codeNames } from "../../../src/os/drives/redundancy.ts";
import { required } from "../../../src/shared/errors.ts";
import { firstSeeds } from "../../support/depth.ts";
import { DriveRun, dayUs } from "../../support/services/drive-run.ts";
import { expectAgreement } from "./audit.ts";
import { aimsAt, allKinds, randomFaults } from "./random-faults.ts";

const machines = ["m1", "m2", "m3", "m4", "m5"];

test("drives.noDataLost fails exactly if the drives lack a stripe, once the coordinator has had time to notice", () => {
	expectAgreement(firstSeeds(20, 400), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["boss", ...machines],
			copies: machines,
			aims: aimsAt(machines, "count diskWritten", "count diskSynced"),
			kinds: [...allKinds, "wipeRunning"],
			fromUs: dayUs,
			untilUs: 4 * dayUs,
			durationUsMax: 2 * dayUs,
		});
		const copies = dice.pick(codeNames);
		const node = { report: dice.pick(["3d", "3d", "90d"]) };
		const run = new DriveRun({ story, seed, drives: copies === "6+3" ? 3 : 2, copies, node, untilUs: 12 * dayUs });
		const { lost } = run.actualCounts();
		return {
			run: { kernel: run.kernel, result: () => required(run.verdicts[0], "the result") },
			evidence: { "drives.noDataLost": lost === 0 ? [] : [`${lost} stripes are lost`] },
			undecidable: node.report === "90d" ? ["drives.noDataLost"] : [],
		};
	});
});

import { expect, test } from "vitest";
import { labText } from "../../../test/support/runs/lab-run.ts";
import { identifyBatch } from "./identity.ts";
import { rewordedLabs } from "./reworded-labs.ts";

test.each(Object.entries(rewordedLabs))("%s continues released batches, unless it is edited", (lab, { released }) => {
	const identityOf = (text: string): string => identifyBatch("sweep", { labText: text, options: null }).lab;
	expect(identityOf(labText(lab))).toBe(released);
	expect(identityOf(`${labText(lab)}exploreRaces: true\n`)).not.toBe(released);
});

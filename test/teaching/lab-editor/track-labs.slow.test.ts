import { expect, test } from "vitest";
import { mapsAt } from "../../../src/lab-editor/raw-data.ts";
import { longLabs } from "../../simulator/labs/lab-cases.ts";
import { sample } from "../../support/depth.ts";
import { labIds, labPlan, labText, reducedParameters, variantsOf } from "../../support/runs/lab-run.ts";
import { edit, outlineOf } from "./editing.ts";
import { findMismatches, trackOf } from "./track-truth.ts";

/** The track shows a lab with its defaults, so the smaller values become the defaults. */
function reducedText(lab: string): string {
	const text = labText(lab);
	const edits = mapsAt(outlineOf(text).data, ["parameters"]).flatMap(({ value, path }) => {
		const reduced = reducedParameters[lab]?.[String(value.name)];
		return reduced === undefined ? [] : [{ kind: "set", path: [...path, "default"], value: Number(reduced) } as const];
	});
	return edit(text, ...edits);
}

const shortLabs = labIds.filter((lab) => !longLabs.has(lab));

test.each(sample(labIds, shortLabs))(
	"the bars of %s and of its variants agree with the events of their runs",
	(lab) => {
		const text = reducedText(lab);
		const scenarios = new Set<string>();
		for (const variant of ["", ...variantsOf(lab).map(({ id }) => id)]) {
			const plan = labPlan(lab, { variant }, text);
			const track = trackOf(text, variant);
			expect(track.untilUs, variant).toBe(plan.untilUs);
			expect(track.rows, variant).toHaveLength(plan.story.length + (plan.hiddenFaults?.length ?? 0));
			const scenario = JSON.stringify([plan.story, plan.hiddenFaults]);
			if (track.rows.length > 0 && !scenarios.has(scenario))
				expect(findMismatches(track, plan, 1), variant).toEqual([]);
			scenarios.add(scenario);
		}
	},
);

/** Runs a lab under faults, and yields its shelves and arrows beside the kernel. Checks the rules for all shelves. */
import { expect } from "vitest";
import { outlineLab } from "../../../../src/drawing/lab-outline.ts";
import { captionFactNames, type RunCaptions, readCaptions } from "../../../../src/drawing/run-captions.ts";
import { captionsByName } from "../../../../src/os/profiles.ts";
import { required } from "../../../../src/shared/errors.ts";
import type { Shelf, ShelfPlace } from "../../../../src/shared/view/shelves.ts";
import { firstSeeds } from "../../../support/depth.ts";
import { labPlan, reducedParameters } from "../../../support/runs/lab-run.ts";
import { type LabCase, type LabMoment, observeLab } from "../lab-truth.ts";
import { randomLabFaults } from "../random-lab-faults.ts";

/** Free play, unless `freePlay` is false. */
type ShelfCase = Pick<LabCase, "lab" | "untilSeconds"> & Partial<LabCase>;

export interface ShelfMoment extends LabMoment {
	readonly captions: RunCaptions;
	/** Every place of the outline, with its content. */
	readonly shelves: readonly (ShelfPlace & Pick<Shelf, "tokens" | "note" | "unlistedCount">)[];
	/** For the message of an assertion. */
	readonly context: string;
}

function readMoment(moment: LabMoment, context: string): ShelfMoment {
	const { plan, kernel, window } = moment;
	const facts = window.facts.query(new Set(captionFactNames(plan, captionsByName))).entries;
	const skewsUs = plan.nodes.map((_, node) => kernel.wallUs(node) - kernel.nowUs);
	const captions = readCaptions({ plan, facts, cluster: window.view, skewsUs }, captionsByName);
	const shelves = outlineLab(plan, captionsByName).shelves.map((place) => {
		const { tokens = [], note, unlistedCount } = captions.shelves?.find((shelf) => shelf.place === place.id) ?? {};
		const slots = new Set(tokens.map(({ slot }) => slot).filter((slot) => Number.isInteger(slot) && slot >= 0));
		expect(slots.size, `the slots of ${place.id} ${context}`).toBe(tokens.length);
		return { ...place, tokens, note, unlistedCount };
	});
	for (const end of captions.arrows?.flatMap(({ from, to }) => [from, to]) ?? [])
		required("node" in end ? plan.nodes[end.node] : shelves.find(({ id }) => id === end.place), `an end ${context}`);
	return { ...moment, captions, shelves, context };
}

/** One run has only the case's commands, and the others have random faults as well. */
export async function* observeShelves(
	given: ShelfCase,
	onStart?: Parameters<typeof observeLab>[1],
): AsyncGenerator<ShelfMoment> {
	const labCase = { title: given.lab, variant: undefined, freePlay: true, faults: [], labels: [], ...given };
	const { lab, variant, untilSeconds } = labCase;
	const parameters = { ...reducedParameters[lab], ...given.parameters };
	const plan = labPlan(lab, { parameters, ...(variant && { variant }) });
	const randomFaults = await Promise.all(
		firstSeeds(3, 20).map((seed) => randomLabFaults(plan, { seed, untilSeconds })),
	);
	for (const added of [[], ...randomFaults]) {
		const faults = [...labCase.faults, ...added];
		for (const moment of observeLab({ ...labCase, faults }, onStart))
			yield readMoment(moment, `at ${moment.atUs} µs with ${JSON.stringify(faults)}`);
	}
}

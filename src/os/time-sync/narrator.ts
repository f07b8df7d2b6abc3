/** Tells by how much the members correct their clocks. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { clockSet } from "./fact-names.ts";

/** A correction of this many times the lab's limit stands out from the routine ones. */
const largeCorrectionFactor = 2;

export const timeSyncNarrator: Narrator = {
	start(run) {
		const correctionsUs = new Map<number, number>();
		run.onEvent("nodeCrashed", (_event, { node }) => correctionsUs.delete(node));
		run.onFact(clockSet, ({ correctionUs, boundUs, limitUs }, { node }) => {
			const beforeUs = correctionsUs.get(node);
			correctionsUs.set(node, correctionUs);
			const stepUs = correctionUs - (beforeUs ?? 0);
			if (stepUs === 0) return;
			const step = `${formatAccountDuration(Math.abs(stepUs))} ${stepUs < 0 ? "back" : "ahead"}`;
			const isRoutine = beforeUs !== undefined && Math.abs(stepUs) <= largeCorrectionFactor * limitUs;
			run.tell({
				topic: isRoutine ? "small corrections" : "corrections of clocks",
				tone: "progress",
				importance: isRoutine ? "minor" : "normal",
				text: `${who} set its clock ${step}`,
				pluralText: `${who} set their clocks ${step}`,
				commonText: isRoutine ? "a node made a small correction to its clock" : "",
				countedText: isRoutine ? "small corrections were made to the clocks" : "",
				detail: boundUs < 0 ? "" : `, with an error bound of ${formatAccountDuration(boundUs)}`,
				label: `${who}: ${step}`,
			});
		});
	},
};

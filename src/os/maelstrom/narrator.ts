/** Tells of set-up requests that fail, which the work of a workload leaves out. Pure. */
import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { requestSpan } from "./client.ts";

export const maelstromNarrator: Narrator = {
	start(run) {
		run.onSpan(requestSpan, ({ isOk, attributes }) => {
			if (isOk || attributes().type !== "topology") return;
			run.tell({
				topic: "failed set-up requests",
				tone: "problem",
				text: `the “topology” request to ${who} did not succeed`,
				commonText: "a “topology” request did not succeed",
				subject: String(attributes().server),
				label: "set-up failed",
			});
		});
	},
};

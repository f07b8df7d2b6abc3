/** Reports when a cache has lost its items. Pure. */
import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { pluralise } from "../../shared/plural.ts";
import { cacheUsed } from "./fact-names.ts";

export const cacheNarrator: Narrator = {
	start(run) {
		const sizes = new Map<number, number>();
		run.onFact(cacheUsed, ({ did, size }, { node }) => {
			const before = sizes.get(node);
			sizes.set(node, size);
			if (did !== "start" || size > 0) return;
			run.tell({
				topic: "empty caches",
				tone: before ? "problem" : "progress",
				text: `${who} started empty`,
				detail: before ? `; before the crash it held ${pluralise(before, "item")}` : "",
			});
		});
	},
};

/** Reports when a circuit breaker opens and closes. A trial that fails is no news. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { usPerSecond } from "../../shared/units.ts";
import { dependencyChanged } from "../common/fact-names.ts";

export const breakerNarrator: Narrator = {
	start(run) {
		/** By server, the dependencies whose breaker is not closed. */
		const open = new Map<number, Set<string>>();
		run.onEvent("nodeCrashed", (_event, { node }) => open.delete(node));
		run.onFact(dependencyChanged, ({ key, breaker }, { node }) => {
			const keys = open.get(node) ?? new Set<string>();
			const isOpen = breaker === "open" || breaker === "half-open";
			if (isOpen === keys.has(key)) return;
			if (!keys.delete(key)) open.set(node, keys.add(key));
			const verb = isOpen ? "opened" : "closed";
			run.tell({
				topic: "changes of circuit breakers",
				tone: "progress",
				importance: "major",
				text: `${who} ${verb} the circuit breaker for ${key}`,
				detail: isOpen ? ", after too many failed attempts" : ", after a successful trial",
				label: `breaker ${verb}`,
				togetherUs: usPerSecond,
			});
		});
	},
};

/** Reports when a message is lost, goes to the dead-letter queue, or takes effect again. Pure. */
import type { Narrator } from "../../shared/narration/narration.ts";
import { pluralise } from "../../shared/plural.ts";
import { queueChanged } from "./fact-names.ts";
import { watchFates } from "./work.ts";

export const queueNarrator: Narrator = {
	start(run) {
		const tell = (queue: string, predicate: string, detail: string): void => {
			const text = `a message of ${queue} ${predicate}`;
			const label = `message ${predicate}`;
			run.tell({ topic: "problems with messages", tone: "problem", text, detail, label, nodes: [run.nodeOf(queue)] });
		};
		watchFates(run, (fate, { queue, number, saving }) => {
			if (fate === "lost") tell(queue, "was lost", `: number ${number}`);
			if (fate === "repeated")
				tell(queue, "took effect again", `: number ${number}, at ${saving?.worker ?? "a worker"}`);
		});
		run.onFact(queueChanged, ({ did, message }, { name }) => {
			if (did !== "deadLetter" || message === null) return;
			const detail = `: number ${message.number}, after ${pluralise(message.deliveries, "delivery", "deliveries")}`;
			tell(name, "went to the dead-letter queue", detail);
		});
	},
};

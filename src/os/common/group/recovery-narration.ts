/** Tells when a group begins a new epoch (recovery.ts). Pure. */
import type { Narration } from "../../../shared/narration/narration.ts";
import { recoveryNames } from "./recovery.ts";

export function narrateRecoveries(run: Narration, service: string): void {
	const name = recoveryNames(service).epoch;
	if (!run.plan.names.includes(name)) return;
	let latest = 0;
	run.onMeasured(name, (epoch) => {
		if (epoch === latest) return;
		latest = epoch;
		const text = "the nodes agreed to start afresh, because a message had been lost or a node had restarted";
		run.tell({ topic: "fresh starts", tone: "recovery", importance: "major", text, label: "fresh start" });
	});
}

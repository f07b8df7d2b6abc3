/** Stands in for requests: each status report of the coordinator, which fails while stripes are lost. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { configOf } from "../common/work.ts";
import { readCoordinatorConfig } from "./config.ts";
import { stateSampled } from "./fact-names.ts";
import { coordinatorService } from "./protocol.ts";

export const reportWorkId = "drives.report";

export const drivesWork: WorkDeclaration = (run, openBook) => {
	for (const asker of run.nodesOf(coordinatorService)) {
		const { sampleUs } = configOf(run, { node: asker, service: coordinatorService }, readCoordinatorConfig);
		const book = openBook({
			id: reportWorkId,
			noun: { one: "status report", many: "status reports" },
			success: { one: "showed all data readable", many: "showed all data readable" },
			failure: "showed lost stripes",
			patienceUs: sampleUs,
			hasOwnAskers: true,
		});
		run.onFact(stateSampled, ({ stripes, lost }, { node }) => {
			if (node !== asker) return;
			book.begin(asker);
			book.end(asker, lost === 0 ? "served" : "failed", { isPartial: lost < stripes });
			book.begin(asker, { afterUs: sampleUs });
		});
	}
};

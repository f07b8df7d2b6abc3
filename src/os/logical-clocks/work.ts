/** Stands in for requests: each write of the note reaches each running node, by its writer. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { Deliveries, deliveryWording } from "../common/group/deliveries.ts";
import { noteWritten } from "./fact-names.ts";
import { noteMessage } from "./logical-clocks.ts";

export const logicalClocksWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ ...deliveryWording, noun: { one: "update", many: "updates" } });
	const deliveries = new Deliveries(run, book, "logical-clocks");
	run.onFact(noteWritten, ({ id }, { node, name }) => deliveries.begin(id.join(), node, name));
	deliveries.followMessages(noteMessage, { isServedOnArrival: true });
};

/** Stands in for requests: each write of the note reaches each running node, by its writer. Pure. */

import type { WorkDeclaration } from "../../shared/overview/work.ts";
import { Deliveries, deliveryWording } from "../common/work.ts";
import { noteWritten } from "./fact-names.ts";
import { noteMessage } from "./logical-clocks.ts";

export const logicalClocksWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ ...deliveryWording, noun: { one: "update", many: "updates" } });
	const deliveries = new Deliveries(run, book, "logical-clocks");
	// A message is sent at the time of its write. Its delivery has no body, but says when it was sent.
	run.onFact(noteWritten, (_write, { node, name, atUs }) => deliveries.begin(`${node} ${atUs}`, node, name));
	const messageName = run.plan.names.indexOf(noteMessage);
	run.onEvent("messageDelivered", ({ fields }, { node }) => {
		if (fields.name === messageName) deliveries.arrive(`${fields.from} ${fields.sentUs}`, node);
	});
};

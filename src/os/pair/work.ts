/** The work of the customers of a pair: each order, with all its tries. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans } from "../common/work.ts";
import { orderSpan } from "./customer.ts";

export const customerWork: WorkDeclaration = (run, openBook) => {
	const success = { one: "was confirmed", many: "were confirmed" };
	declareSpans(run, openBook({ noun: { one: "order", many: "orders" }, success, story: {} }), orderSpan);
};

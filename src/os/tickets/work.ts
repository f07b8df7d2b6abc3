/** The work of ticket clients: each request for a ticket. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans } from "../common/work.ts";
import { ticketSpan } from "./client.ts";

export const ticketsWork: WorkDeclaration = (run, openBook) =>
	declareSpans(run, openBook({ noun: { one: "ticket request", many: "ticket requests" }, story: {} }), ticketSpan);

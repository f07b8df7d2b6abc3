/** The work of Paxos proposers: each proposal, with all its ballots, until a majority has accepted one. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans } from "../common/work.ts";
import { proposalSpan } from "./proposer.ts";

export const paxosWork: WorkDeclaration = (run, openBook) => {
	const success = { one: "was completed", many: "were completed" };
	declareSpans(run, openBook({ noun: { one: "proposal", many: "proposals" }, success }), proposalSpan);
};

/** The facts with which a judge program decides a run. */
import { factName } from "../../shared/fact.ts";

/** The explanation that the judge passed to `fail`. */
export const judgeFailedFact = factName<string>("program.failed");
export const judgePassedFact = factName<true>("program.passed");

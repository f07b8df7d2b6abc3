/** The facts with which a judge program decides a run. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The explanation that the judge passed to `fail`. */
export const judgeFailedFact = factName("program.failed", is.string);
export const judgePassedFact = factName("program.passed", is.literal(true));

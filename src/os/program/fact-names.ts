/** The facts with which a judge program decides a run, and those that stand for a program's reports. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The explanation that the judge passed to `fail`. */
export const judgeFailedFact = factName("program.failed", is.string);
export const judgePassedFact = factName("program.passed", is.literal(true));

/** The program has reported that it won the election of this term. */
export const leaderReported = factName("program.leader", { term: is.number });

/** The program has reported that it applied an entry. `key` is the index, and `value` a preview, or null for a no-op. */
export const entryReported = factName("program.applied", {
	key: is.string,
	index: is.number,
	term: is.nullable(is.number),
	value: is.nullable(is.string),
});

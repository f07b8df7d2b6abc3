/** The notice on the run that opens from the failure of a search. Pure. */

import { causeLines, causeNotes, failsUnchanged } from "../../../../shared/batch/cause-text.ts";
import { failureSentence } from "../../../../shared/failure-text/failure-text.ts";
import type { SearchFailure } from "../../../../shared/search/search-spec.ts";
import { strings } from "../../../strings.ts";

const labels = strings.search;

/** It repeats the verdict of the search, so it also repeats the notes that qualify the verdict. */
export function failureNotice(failure: SearchFailure): { readonly text: string; readonly advice: string } {
	const faults = causeLines(failure);
	const sentences = [
		...(failsUnchanged(failure) ? [labels.noFaults] : []),
		...(faults.length === 0 ? [] : [labels.openedFaults(faults)]),
		...causeNotes(failure),
	];
	return { text: failureSentence(failure.happened, failure), advice: sentences.join(" ") };
}

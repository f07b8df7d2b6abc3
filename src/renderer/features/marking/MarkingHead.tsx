/** What stands above the marking table: the state of the class, its warnings, its actions and the search. */

import type { ReactElement } from "react";
import {
	fileStatuses,
	formatStatusCounts,
	knownStudents,
	type StudentResult,
} from "../../../teaching/marking/class-results.ts";
import { findUndecided } from "../../../teaching/marking/correctable-questions.ts";
import { describeRules } from "../../../teaching/marking/rules.ts";
import { hasUnusedClassList } from "../../../teaching/marking/worksheet-age.ts";
import { useApp } from "../../parts/context.ts";
import { TableSearch, type TableView } from "../../parts/TableView.tsx";
import { strings } from "../../strings.ts";
import { AnonymousSwitch } from "./AnonymousSwitch.tsx";
import { PartnerSummary } from "./Partners.tsx";
import { ProposedPoints } from "./ProposedPoints.tsx";
import { ReviewSummary } from "./Reviews.tsx";
import { SaveMenu } from "./SaveMenu.tsx";
import { SimilarAnswers } from "./SimilarAnswers.tsx";
import type { Marking, MarkingState } from "./state/marking.ts";
import { isSuspicious } from "./state/student-table.ts";

const labels = strings.marking;

interface MarkingHeadProps {
	readonly marking: Marking;
	readonly state: MarkingState;
	readonly view: TableView<StudentResult>;
}

function listWarnings({ results, questions, records }: MarkingState): readonly string[] {
	// Listed above the table too, because their columns can be scrolled out of view.
	const suspiciousNumbers = results.questions.flatMap((question, index) => (isSuspicious(question) ? index + 1 : []));
	const undecidedNumbers = questions.flatMap((question, index) => (findUndecided(question) < 0 ? [] : index + 1));
	return [
		...results.warnings,
		...(undecidedNumbers.length === 0 ? [] : [labels.correction.undecided(undecidedNumbers)]),
		...(hasUnusedClassList(records) ? [labels.unusedClassList] : []),
		...(suspiciousNumbers.length === 0 ? [] : [labels.checkQuestions(suspiciousNumbers)]),
	];
}

export function MarkingHead({ marking, state, view }: MarkingHeadProps): ReactElement {
	const app = useApp();
	const { title, results, open, changes } = state;
	const { files } = results;
	const hasWaitingFiles = files.some(({ status }) => status === "waiting");
	const openStudent = ({ student, attempts: [best] }: StudentResult): void =>
		marking.select({ student: student.id, attempt: best?.id ?? null, question: open?.question ?? 0 });
	return (
		<div className="marking-top">
			<div className="marking-actions">
				<h2 id="marking-title">{title}</h2>
				<AnonymousSwitch state={state} />
				<SaveMenu marking={marking} assignment={state.assignment} />
			</div>
			<div>
				<p className="soft" role="status">
					{labels.counts(knownStudents(results).length, results.toMark, hasWaitingFiles)}{" "}
					{labels.reconciliation.files(formatStatusCounts(files, fileStatuses))}{" "}
					{changes.length > 0 && labels.correction.changed(changes.length)} {describeRules(results.rules).join(" ")}
				</p>
				{listWarnings(state).map((warning) => (
					<p key={warning} className="marking-flag">
						{warning}
					</p>
				))}
				<PartnerSummary marking={marking} state={state} />
				<ProposedPoints marking={marking} state={state} />
				<ReviewSummary marking={marking} state={state} />
			</div>
			<div className="marking-actions">
				<button type="button" className="button" onClick={() => app.openDialog({ kind: "reconciliation" })}>
					{labels.reconciliation.open}
				</button>
				<button type="button" className="button" onClick={() => app.openDialog({ kind: "markingRules" })}>
					{labels.rules.open}
				</button>
				<button type="button" className="button" onClick={() => app.openDialog({ kind: "correctKey" })}>
					{labels.correction.open}
				</button>
				<SimilarAnswers state={state} />
			</div>
			<TableSearch view={view} label={labels.search} onOpen={openStudent} />
		</div>
	);
}

/** Dialog for the deadline, the late penalty, extensions, and the attempt that counts. Each change is saved at once. */
import { type ReactElement, type SyntheticEvent, useState } from "react";
import { type AttemptRule, attemptRules, type LatePenalty, type LateRule } from "../../../teaching/marking/records.ts";
import { describeLateRule, isLateRuleSet, type MarkingRules, noLateRule } from "../../../teaching/marking/rules.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { Dialog } from "../../parts/Dialog.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LateRuleFields } from "./LateRuleFields.tsx";
import { LateStudents } from "./LateStudents.tsx";
import type { MarkingState } from "./state/marking.ts";

const labels = strings.marking.rules;
const courseLabels = strings.term.inAssignment;
const formId = "deadline-form";

export function RulesDialog(): ReactElement | null {
	const app = useApp();
	const state = useStore(app.marking.store, ({ opened }) => opened);
	if (state === null) return null;
	const { results } = state;
	const finish = (form: HTMLFormElement | null): void => (form?.reportValidity() ? app.openDialog(null) : undefined);
	return (
		<Dialog title={labels.title} className="marking-rules" onClose={() => app.openDialog(null)}>
			<div className="marking-rule-columns">
				<div className="marking-form">
					<DeadlineForm state={state} />
					<PenaltyFields state={state} />
				</div>
				<div className="marking-form">
					<LateStudents state={state} />
					<AttemptFields rules={results.rules} />
				</div>
			</div>
			<div className="dialog-foot">
				<button type="button" className="button go" form={formId} onClick={(event) => finish(event.currentTarget.form)}>
					{labels.done}
				</button>
			</div>
		</Dialog>
	);
}

/** The deadline is the key's own, so leaving the field corrects the key. */
function DeadlineForm({ state }: { readonly state: MarkingState }): ReactElement {
	const deadline = state.deadline ?? null;
	const app = useApp();
	const [original] = useState(deadline);
	const [typed, setTyped] = useState(deadline);
	const correct = async (): Promise<void> => {
		if (typed !== deadline) await app.marking.correct({ deadline: typed });
	};
	const submit = (event: SyntheticEvent<HTMLFormElement>): void => {
		event.preventDefault();
		if (event.currentTarget.checkValidity()) correct().catch((error: unknown) => app.fail(error, { isOfDialog: true }));
	};
	return (
		<form id={formId} className="marking-form" onSubmit={submit} onBlur={submit}>
			<DeadlineField deadline={typed} change={setTyped} />
			{typed !== original && <p className="soft">{labels.handOutAgain}</p>}
		</form>
	);
}

/** Keeps an assignment's rule its own when the teacher chooses no penalty. */
const exemption: LatePenalty = { amount: 0, unit: "points", per: "handIn" };

function PenaltyFields({ state: { records, results } }: { readonly state: MarkingState }): ReactElement {
	const { marking } = useApp();
	const { rules, ownLateRule } = results;
	const inherited = records.inherited?.lateRule ?? null;
	const isInherited = inherited !== null && !isLateRuleSet(ownLateRule);
	const store = ({ latePenalty: penalty, graceMinutes: minutes }: LateRule): void => {
		if (penalty !== ownLateRule.latePenalty) marking.decide({ kind: "latePenalty", penalty });
		if (minutes !== ownLateRule.graceMinutes) marking.decide({ kind: "gracePeriod", minutes });
	};
	const change = (rule: LateRule): void =>
		store(inherited === null ? rule : { ...rule, latePenalty: rule.latePenalty ?? exemption });
	return (
		<section className="marking-form">
			<h3>{labels.penalty}</h3>
			{inherited !== null && (
				<label>
					<input
						type="checkbox"
						checked={isInherited}
						onChange={({ target }) => (target.checked ? store(noLateRule) : change(inherited.rule))}
					/>{" "}
					{courseLabels.followRule(inherited.course.title)}{" "}
					<small className="soft">{describeLateRule(inherited.rule).join(" ")}</small>
				</label>
			)}
			{!isInherited && <LateRuleFields rule={ownLateRule} change={change} />}
			<label>
				<input
					type="checkbox"
					checked={rules.givesZeroForMissing}
					onChange={({ target }) => marking.decide({ kind: "missingWork", getsZero: target.checked })}
				/>{" "}
				{labels.zeroForMissing}
			</label>
		</section>
	);
}

function AttemptFields({ rules }: { readonly rules: MarkingRules }): ReactElement {
	const { marking } = useApp();
	return (
		<section className="marking-form">
			<h3>{labels.attempts}</h3>
			<div className="marking-actions">
				<select
					className="select"
					aria-label={labels.attempts}
					value={rules.attemptRule}
					onChange={({ target }) => marking.decide({ kind: "attemptRule", rule: target.value as AttemptRule })}
				>
					{attemptRules.map((rule) => (
						<option key={rule} value={rule}>
							{labels.attemptRules[rule]}
						</option>
					))}
				</select>
			</div>
			<label>
				<input
					type="checkbox"
					checked={rules.countsReplacedFiles}
					onChange={({ target }) => marking.decide({ kind: "replacedFiles", areCounted: target.checked })}
				/>{" "}
				{labels.countReplaced}
			</label>
		</section>
	);
}

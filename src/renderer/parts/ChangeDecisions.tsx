/** Asks a teacher what changed answers and texts mean for students' work, and marks the words that differ. */
import { type ReactElement, type ReactNode, useId } from "react";
import type { ChangedAnswer, CorrectionChoices } from "../../teaching/assignment/correction/correction.ts";
import { qualifiedQuestionId } from "../../teaching/assignment/questions.ts";
import type { Rewording } from "../../teaching/lesson/editions/next-edition.ts";
import { strings } from "../strings.ts";

const labels = strings.changes;

/** Marks everything from the first differing word to the last, so that swapped words show too. */
function Difference({ text, other }: { readonly text: string; readonly other: string }): ReactElement {
	const [words = [], others = []] = [text, other].map((each) => each.split(/(\s+)/));
	const start = words.findIndex((word, index) => word !== others[index]);
	const end = words.findLastIndex((word, index) => word !== others[index + others.length - words.length]) + 1;
	if (start < 0 || end <= start) return <>{text}</>;
	return (
		<>
			{words.slice(0, start).join("")}
			<mark>{words.slice(start, end).join("")}</mark>
			{words.slice(end).join("")}
		</>
	);
}

interface Texts {
	readonly before: string;
	readonly after: string;
}

function Comparison({
	subject,
	before,
	after,
}: Texts & { readonly subject: keyof typeof labels.subjects }): ReactElement {
	const { same, former, present } = labels.subjects[subject];
	return (
		<dl className="change-comparison">
			<dt>{before === after ? same : former}</dt>
			<dd>
				<Difference text={before} other={after} />
			</dd>
			{before !== after && (
				<>
					<dt>{present}</dt>
					<dd>
						<Difference text={after} other={before} />
					</dd>
				</>
			)}
		</dl>
	);
}

interface Answer {
	readonly label: string;
	readonly effect: string;
}

interface DecisionProps {
	readonly wording: { readonly question: string; readonly same: Answer; readonly other: Answer };
	/** Undefined until the teacher has decided. */
	readonly isSame: boolean | undefined;
	readonly children?: ReactNode;
	decide(isSame: boolean): void;
}

/** Its form cannot be submitted without an answer. */
export function Decision({ wording, isSame, children, decide }: DecisionProps): ReactElement {
	const name = useId();
	const renderAnswer = (value: boolean, { label, effect }: Answer): ReactElement => (
		<label className="choice">
			<input type="radio" name={name} required checked={isSame === value} onChange={() => decide(value)} />
			<span>
				{label} <small className="soft">{effect}</small>
			</span>
		</label>
	);
	return (
		<fieldset className="change-decision">
			<legend>{wording.question}</legend>
			{/* The texts can be long, and must not push a preselected answer out of sight. */}
			<div className="teaching-choices">
				{renderAnswer(true, wording.same)}
				{renderAnswer(false, wording.other)}
			</div>
			{children}
		</fieldset>
	);
}

export type Decisions = Pick<CorrectionChoices, "confirmed" | "replaced">;

interface ChangeDecisionsProps {
	readonly answers?: readonly ChangedAnswer[];
	readonly rewordings: readonly Rewording[];
	/** No student has the assignment yet. */
	readonly isDraft?: boolean;
	readonly decisions: Decisions;
	onChange(decisions: Decisions): void;
}

export function ChangeDecisions({
	answers = [],
	rewordings,
	isDraft = false,
	decisions,
	onChange,
}: ChangeDecisionsProps): ReactElement {
	const { confirmed, replaced } = decisions;
	const controlsOf = (id: string, byDefault?: true): Pick<DecisionProps, "isSame" | "decide"> => ({
		isSame: confirmed.includes(id) || (replaced.includes(id) ? false : byDefault),
		decide(isSame) {
			const include = (ids: readonly string[], isIncluded: boolean): string[] => [
				...ids.filter((other) => other !== id),
				...(isIncluded ? [id] : []),
			];
			onChange({ confirmed: include(confirmed, isSame), replaced: include(replaced, !isSame) });
		},
	});
	// A corrected key needs no second look while its question stays as it was.
	const asked = answers.filter(
		({ isKept, before, after, premise }) => !isKept || before !== after || premise.before !== premise.after,
	);
	const keptWording = isDraft ? labels.keptAnswerOfDraft : labels.keptAnswer;
	const others = rewordings.filter(({ id }) => !asked.some(({ name }) => name === id));
	return (
		<>
			{asked.map(({ name, before, after, premise, inKey, inLesson, isKept }) => (
				<Decision key={name} wording={isKept ? keptWording : labels.answer} {...controlsOf(name, isKept || undefined)}>
					{premise.after !== "" && <Comparison subject="premise" {...premise} />}
					<Comparison subject="question" before={before} after={after} />
					<Comparison subject={isKept ? "keptAnswer" : "answer"} before={inKey} after={inLesson} />
				</Decision>
			))}
			{others.map(({ id, lesson, question, before, after, premise }) => {
				const subject = id === qualifiedQuestionId(lesson, question) ? "question" : "option";
				return (
					<Decision
						key={id}
						wording={labels[before === after ? "premise" : subject]}
						{...controlsOf(id, subject === "question" || undefined)}
					>
						{premise !== undefined && premise.after !== "" && <Comparison subject="premise" {...premise} />}
						<Comparison subject={subject} before={before} after={after} />
					</Decision>
				);
			})}
		</>
	);
}

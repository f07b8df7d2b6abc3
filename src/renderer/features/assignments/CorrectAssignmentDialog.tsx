/** Dialog that corrects an assignment that students have, and first shows what that means for their work. */
import { KeyRound } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { assignmentLimits, editionOf, readKey } from "../../../application/assignment/assignment.ts";
import {
	type CorrectionChoices,
	type CorrectionReview,
	noChoices,
} from "../../../application/assignment/correction/correction.ts";
import type { CallReply } from "../../../application/contract/calls.ts";
import { errorSentences, QuorateError } from "../../../shared/errors.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { RewordingList } from "../../parts/RewordingList.tsx";
import { readFileText } from "../../state/file-text.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LessonPicker } from "./LessonPicker.tsx";
import { Effects, MadeFiles, MakeButton } from "./MadeFiles.tsx";
import { PointsField } from "./QuestionPoints.tsx";
import { type AssignmentForm, type CorrectionForm, correctionRequest } from "./state/assignment-maker.ts";

const labels = strings.correcting;

export function CorrectAssignmentDialog(): ReactElement {
	const app = useApp();
	const maker = app.assignmentCorrector;
	const { form, phase } = useStore(maker.store, (state) => state);
	const { correction } = form;
	const editing = correction === undefined ? <KeyChoice /> : <Form form={form} correction={correction} />;
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			{phase.kind === "made" ? <MadeFiles maker={maker} phase={phase} /> : editing}
		</Dialog>
	);
}

function KeyChoice(): ReactElement {
	const app = useApp();
	const [known, setKnown] = useState<CallReply<"marking.list">["assignments"]>([]);
	useEffect(() => {
		void app.attempt(app.marking.listStarted()).then((started) => setKnown(started ?? []));
	}, [app]);
	const choose = (title: string, source: CorrectionForm["source"]): void =>
		app.assignmentCorrector.edit({ title, correction: { source, choices: noChoices } });
	const openKey = async (file: File): Promise<void> => {
		const key = await readFileText(file, assignmentLimits.fileBytes, "key");
		const { title } = readKey(key, file.name).assignment;
		// Clears the error about an earlier file.
		app.openDialog({ kind: "correctAssignment" });
		choose(title, { key });
	};
	return (
		<div className="learner-form">
			<p>{labels.about}</p>
			<PickButton
				label={strings.marking.openKey}
				accept=".json"
				isSingle
				icon={KeyRound}
				onPick={([file]) => file && void openKey(file).catch((error: unknown) => app.fail(error, { isOfDialog: true }))}
			/>
			{known.length > 0 && <p>{labels.known}</p>}
			{known.map(({ assignment, title }) => (
				<button key={assignment} type="button" className="shelf-row" onClick={() => choose(title, { assignment })}>
					{title}
				</button>
			))}
		</div>
	);
}

type Reviewed = CallReply<"assignments.reviewCorrection">;

interface ReviewState {
	readonly form: AssignmentForm;
	/** The last one that succeeded, so that its controls stay while the teacher repairs a mistake. */
	readonly reviewed: Reviewed | undefined;
	readonly problem: string | null;
}

/** Reviews the form after each change, and when the teacher returns from editing a lesson of the library elsewhere. */
function useReview(form: AssignmentForm, correction: CorrectionForm): ReviewState | undefined {
	const app = useApp();
	const [state, setState] = useState<ReviewState>();
	useEffect(() => {
		let isCurrent = true;
		const review = async (): Promise<void> => {
			try {
				const reviewed = await app.client.call("assignments.reviewCorrection", correctionRequest(form, correction));
				if (isCurrent) setState({ form, reviewed, problem: null });
			} catch (error) {
				if (!(error instanceof QuorateError) || error.code === "internal") return app.fail(error, { isOfDialog: true });
				const problem = errorSentences({ message: error.message, kept: "", advice: error.advice }).join(". ");
				if (isCurrent) setState((before) => ({ form, reviewed: before?.reviewed, problem }));
			}
		};
		void review();
		window.addEventListener("focus", review);
		return () => {
			isCurrent = false;
			window.removeEventListener("focus", review);
		};
	}, [app, form, correction]);
	return state;
}

interface FormProps {
	readonly form: AssignmentForm;
	readonly correction: CorrectionForm;
}

function Form({ form, correction }: FormProps): ReactElement {
	const maker = useApp().assignmentCorrector;
	const isMaking = useStore(maker.store, ({ phase }) => phase.kind === "making");
	const { reviewed, problem = null, form: reviewedForm } = useReview(form, correction) ?? {};
	const review = reviewed?.review;
	const choose = (changes: Partial<CorrectionChoices>): void =>
		maker.edit({ correction: { ...correction, choices: { ...correction.choices, ...changes } } });
	const isReady = reviewedForm === form && problem === null && review !== undefined && review.effects.length > 0;
	return (
		<form
			className="learner-form"
			onSubmit={(event) => {
				event.preventDefault();
				if (isReady) void maker.make(review);
			}}
		>
			<label className="field">
				<span>{strings.making.name}</span>
				<input
					className="input"
					maxLength={assignmentLimits.titleChars}
					readOnly={isMaking}
					value={correction.choices.title ?? reviewed?.title ?? form.title}
					onChange={({ target }) => choose({ title: target.value })}
				/>
				{reviewed && <small className="soft">{labels.present(editionOf(reviewed), reviewed.lessons)}</small>}
			</label>
			<LessonPicker maker={maker} legend={labels.select} builtInIds={reviewed?.lessons.map(({ id }) => id) ?? []} />
			{review !== undefined && (
				<fieldset className="correction-choices" disabled={isMaking}>
					<RewordingList
						rewordings={review.rewordings}
						confirmed={correction.choices.confirmed}
						onChange={(confirmed) => choose({ confirmed })}
					/>
					<Questions questions={review.questions} choices={correction.choices} choose={choose} />
				</fieldset>
			)}
			{problem !== null && (
				<p className="correction-problem tone-bad" role="alert">
					{problem}
				</p>
			)}
			{problem === null && review !== undefined && <Effects review={review} />}
			<MakeButton maker={maker} label={labels.make} isReady={isReady}>
				<button type="button" className="button quiet" disabled={isMaking} onClick={() => maker.reset()}>
					{labels.other}
				</button>
			</MakeButton>
		</form>
	);
}

interface QuestionsProps {
	readonly questions: CorrectionReview["questions"];
	readonly choices: CorrectionChoices;
	choose(changes: Partial<CorrectionChoices>): void;
}

function Questions({ questions, choices, choose }: QuestionsProps): ReactElement | null {
	if (questions.length === 0) return null;
	const toggle = (list: "add" | "withdraw", name: string): void =>
		choose({
			[list]: choices[list].includes(name) ? choices[list].filter((other) => other !== name) : [...choices[list], name],
		});
	return (
		<details className="making-points" open={questions.some(({ wasAssigned }) => !wasAssigned)}>
			<summary>{labels.questions}</summary>
			<fieldset aria-label={labels.questions}>
				{questions.map(({ name, text, wasAssigned, points }) => {
					const isIncluded = wasAssigned ? !choices.withdraw.includes(name) : choices.add.includes(name);
					return (
						<div key={name}>
							<label title={text}>
								<input
									type="checkbox"
									checked={isIncluded}
									onChange={() => toggle(wasAssigned ? "withdraw" : "add", name)}
								/>{" "}
								{!wasAssigned && <span className="chip">{labels.notAssigned}</span>}{" "}
								<span className="soft">{name}</span> {text}
							</label>
							<PointsField
								label={labels.pointsOf(name)}
								points={points}
								change={(value) => choose({ points: { ...choices.points, [name]: value } })}
							/>
						</div>
					);
				})}
			</fieldset>
		</details>
	);
}

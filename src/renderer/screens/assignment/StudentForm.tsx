/** Asks for the student's name and number. If either is known, offers to continue the earlier work. */
import { Play } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { Assignment } from "../../../shared/assignment/assignment.ts";
import { useApp } from "../../parts/context.ts";
import { ContinueOffer } from "../../parts/LearnerList.tsx";
import { ProgressFileButton } from "../../parts/ProgressFileButton.tsx";
import { hasWork, isSameName, knownStudents, type LearnerChoice } from "../../state/learner-names.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const labels = strings.assignment;

export function StudentForm({ assignment }: { readonly assignment: Assignment }): ReactElement {
	const app = useApp();
	const { learners } = app;
	const current = useStore(learners.store, (state) => state.current);
	// After "Correct the name…", the learner's work is inactive.
	const earlier = current?.works.findLast((work) => work.assignment === assignment.id && work.lessons.length > 0)?.student;
	const [typed, setTyped] = useState<{ readonly name?: string; readonly number?: string }>({});
	const [offer, setOffer] = useState<readonly LearnerChoice[]>([]);
	const { name = earlier?.name ?? current?.people.join(", ") ?? "", number = earlier?.number ?? "" } = typed;
	const student = { name: name.trim(), number: number.trim() };
	const edit = (change: typeof typed): void => {
		setTyped({ ...typed, ...change });
		setOffer([]);
	};
	const isCurrentName = (): boolean => isSameName(learners.current?.people ?? [], [name]);
	const begin = (): void => {
		if (!isCurrentName()) learners.begin(name.split(","));
		void learners.beginAssignedWork(assignment.id, student);
	};
	const resume = ({ learner, work }: LearnerChoice): void => {
		learners.choose(learner.id);
		void learners.beginAssignedWork(assignment.id, work?.student ?? student);
	};
	const submit = async (): Promise<void> => {
		await app.attempt(learners.load());
		if (hasWork(learners.current, assignment.id, student)) return learners.beginAssignedWork(assignment.id, student);
		const known = knownStudents(learners.store.get().all, assignment.id, student).filter(({ work }) => work !== undefined || !isCurrentName());
		if (known.length > 0) setOffer(known);
		else begin();
	};
	return (
		<form
			className="assignment-who"
			onSubmit={(event) => {
				event.preventDefault();
				if (student.name !== "") void submit();
			}}
		>
			<label className="field">
				<span>{labels.name}</span>
				<input className="input" autoComplete="off" spellCheck={false} maxLength={180} value={name} onChange={(event) => edit({ name: event.target.value })} />
				<small className="soft">{labels.nameHint}</small>
			</label>
			<label className="field">
				<span>{labels.number}</span>
				<input
					className="input"
					autoComplete="off"
					spellCheck={false}
					maxLength={60}
					value={number}
					onChange={(event) => edit({ number: event.target.value })}
				/>
				<small className="soft">{labels.numberHint}</small>
			</label>
			{earlier !== undefined && <p>{earlier.number === "" ? labels.answersFollowName : labels.answersFollowNumber}</p>}
			{offer.length > 0 ? (
				<ContinueOffer choices={offer} onChoose={resume} onSeparate={begin} />
			) : (
				<button type="submit" className="button primary" aria-disabled={student.name === ""}>
					<Play aria-hidden="true" /> {labels.begin}
				</button>
			)}
			<p className="soft">{labels.otherComputer}</p>
			<ProgressFileButton className="button" />
		</form>
	);
}

/** Dialogs to identify the learner and to reset their progress. */

import { Play } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { isSameName, type LearnerChoice, searchLearners } from "../../../contract/learner-names.ts";
import { normaliseNames, progressLimits } from "../../../contract/progress-calls.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import type { LessonPart } from "../../../teaching/lesson/step-count.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ContinueOffer, LearnerList } from "./LearnerList.tsx";
import { ProgressFileButton } from "./ProgressFileButton.tsx";

const labels = strings.learner;
/** Longer lists scroll, and get a search field. */
const visibleLearnersMax = 3;

interface LearnerDialogProps {
	/** The lesson to open once the learner is known. */
	readonly lesson?: string;
	readonly part?: LessonPart;
	/** Renames the current learner instead of starting a new one. */
	readonly isChange?: boolean;
}

export function LearnerDialog({ lesson, part = "required", isChange = false }: LearnerDialogProps): ReactElement {
	const app = useApp();
	const { learners } = app;
	const hasStorage = useCapability("storage");
	const [sameNameLearners, setSameNameLearners] = useState<readonly LearnerChoice[]>([]);
	const [names, setNames] = useState(() =>
		Array.from({ length: lessonLimits.people }, (_, i) => (isChange ? (learners.current?.people[i] ?? "") : "")),
	);
	const isNamed = names.some((name) => name.trim() !== "");
	const closeAndContinue = (): void => {
		app.openDialog(null);
		if (lesson !== undefined) void app.lessons.open(lesson, { part });
	};
	const begin = (people: readonly string[]): void => {
		if (isChange) void learners.rename(people);
		else learners.begin(people);
		closeAndContinue();
	};
	const resume = ({ learner }: LearnerChoice): void => {
		learners.choose(learner.id);
		closeAndContinue();
	};
	const continueAnonymously = async (): Promise<void> => {
		await app.attempt(learners.load());
		if (app.state.dialog?.kind !== "learner") return; // closed, or pressed twice
		learners.continueAnonymously();
		closeAndContinue();
	};
	const submit = async (): Promise<void> => {
		await app.attempt(learners.load());
		if (app.state.dialog?.kind !== "learner") return; // closed, or submitted twice
		const matches = isChange
			? []
			: learners.store.get().all.filter(({ people }) => isSameName(people, normaliseNames(names)));
		if (matches.length > 0) setSameNameLearners(matches.map((learner) => ({ learner })));
		else begin(names);
	};
	return (
		<Dialog title={labels.dialogTitle} onClose={() => app.openDialog(null)}>
			<form
				className="learner-form"
				onSubmit={(event) => {
					event.preventDefault();
					if (isNamed) void submit();
				}}
			>
				<div className="learner-names-fields">
					{names.map((name, i) => (
						<label key={labels.name(i + 1)} className="field">
							<span>{labels.name(i + 1)}</span>
							<input
								className="input"
								// The computer is shared, so the browser must not suggest earlier students' names.
								autoComplete="off"
								spellCheck={false}
								maxLength={progressLimits.nameChars}
								value={name}
								onChange={(event) => {
									setNames(names.with(i, event.target.value));
									setSameNameLearners([]);
								}}
							/>
						</label>
					))}
				</div>
				<p className="soft">
					{labels.hint} {hasStorage ? labels.savedHint : strings.host.nothingSaved}{" "}
					{hasStorage && !isChange && labels.namelessHint}
				</p>
				{sameNameLearners.length > 0 ? (
					<ContinueOffer choices={sameNameLearners} onChoose={resume} onSeparate={() => begin(names)} />
				) : (
					!isChange && <AllLearners onChoose={resume} />
				)}
				<div className="dialog-foot">
					{!isChange && (
						<>
							<ProgressFileButton className="button quiet" onImported={closeAndContinue} />
							<button type="button" className="button" onClick={() => void continueAnonymously()}>
								{labels.beginNameless}
							</button>
						</>
					)}
					{sameNameLearners.length === 0 && (
						<button type="submit" className="button primary" aria-disabled={!isNamed}>
							{!isChange && <Play aria-hidden="true" />} {isChange ? labels.save : labels.begin}
						</button>
					)}
				</div>
			</form>
		</Dialog>
	);
}

function AllLearners({ onChoose }: { onChoose(choice: LearnerChoice): void }): ReactElement | null {
	const app = useApp();
	const all = useStore(app.learners.store, (state) => state.all);
	const [query, setQuery] = useState("");
	useEffect(() => void app.attempt(app.learners.load()), [app]);
	if (all.length === 0) return null;
	const matches = searchLearners(all, query).map((learner) => ({ learner }));
	return (
		<section aria-labelledby="learner-others">
			<div className="learner-search">
				<h3 id="learner-others">{labels.otherLearners}</h3>
				{all.length > visibleLearnersMax && (
					<input
						className="input"
						type="search"
						autoComplete="off"
						spellCheck={false}
						aria-label={labels.search}
						placeholder={labels.search}
						value={query}
						onChange={(event) => setQuery(event.target.value)}
						onKeyDown={(event) => {
							if (event.key !== "Enter") return;
							event.preventDefault(); // the form would begin a new learner
							if (matches.length === 1 && matches[0] !== undefined) onChoose(matches[0]);
						}}
					/>
				)}
			</div>
			{matches.length > 0 ? (
				<LearnerList choices={matches} onChoose={onChoose} />
			) : (
				<p role="status">{labels.noMatch}</p>
			)}
		</section>
	);
}

export function ResetProgressDialog(): ReactElement {
	const app = useApp();
	return (
		<Dialog title={labels.resetTitle} onClose={() => app.openDialog(null)}>
			<p>{labels.resetText}</p>
			<div className="dialog-foot">
				<button type="button" className="button" onClick={() => app.openDialog(null)}>
					{strings.app.cancel}
				</button>
				<button
					type="button"
					className="button primary"
					onClick={() => {
						void app.learners.reset();
						app.openDialog(null);
					}}
				>
					{labels.resetNow}
				</button>
			</div>
		</Dialog>
	);
}

/** Who is working; and the end of their work on this computer. */
import { Play } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { progressLimits } from "../../shared/contract/progress-calls.ts";
import { lessonLimits } from "../../shared/lesson/lesson.ts";
import { useApp } from "../parts/context.ts";
import { Dialog } from "../parts/Dialog.tsx";
import { ContinueOffer, LearnerList } from "../parts/LearnerList.tsx";
import { ProgressFileButton } from "../parts/ProgressFileButton.tsx";
import { isSameName, type LearnerChoice, searchLearners, tidyNames } from "../state/learner-names.ts";
import { saveLearnerFile } from "../state/learner-transfer.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";

const says = strings.learner;
/** Longer lists scroll, and get a search field. */
const visibleLearners = 3;

interface LearnerDialogProps {
	/** Opened as soon as it is known who is working. */
	readonly lesson?: string;
	/** Other names for the same progress. */
	readonly isChange?: boolean;
}

export function LearnerDialog({ lesson, isChange = false }: LearnerDialogProps): ReactElement {
	const app = useApp();
	const { learners } = app;
	const [offer, setOffer] = useState<readonly LearnerChoice[]>([]);
	const [names, setNames] = useState(() => Array.from({ length: lessonLimits.people }, (_, i) => (isChange ? (learners.current?.people[i] ?? "") : "")));
	const isNamed = names.some((name) => name.trim() !== "");
	const then = (): void => {
		app.openDialog(null);
		if (lesson !== undefined) void app.lessons.open(lesson);
	};
	const begin = (people: readonly string[]): void => {
		if (isChange) void learners.rename(people);
		else learners.begin(people);
		then();
	};
	const resume = ({ learner }: LearnerChoice): void => {
		learners.choose(learner.id);
		then();
	};
	const submit = async (): Promise<void> => {
		await app.attempt(learners.load());
		if (app.state.dialog?.kind !== "learner") return; // closed, or submitted twice
		const known = isChange ? [] : learners.store.get().all.filter(({ people }) => isSameName(people, tidyNames(names)));
		if (known.length > 0) setOffer(known.map((learner) => ({ learner })));
		else begin(names);
	};
	return (
		<Dialog title={says.who} onClose={() => app.openDialog(null)}>
			<form
				className="learner-form"
				onSubmit={(event) => {
					event.preventDefault();
					if (isNamed) void submit();
				}}
			>
				<div className="learner-names-fields">
					{names.map((name, i) => (
						<label key={says.name(i + 1)} className="field">
							<span>{says.name(i + 1)}</span>
							<input
								className="input"
								// Many use this computer: the browser does not offer their names to the next one.
								autoComplete="off"
								spellCheck={false}
								maxLength={progressLimits.nameChars}
								value={name}
								onChange={(event) => {
									setNames(names.with(i, event.target.value));
									setOffer([]);
								}}
							/>
						</label>
					))}
				</div>
				<p className="soft">{says.hint}</p>
				{offer.length > 0 ? (
					<ContinueOffer choices={offer} onChoose={resume} onSeparate={() => begin(names)} />
				) : (
					!isChange && <AllLearners onChoose={resume} />
				)}
				<div className="dialog-foot">
					{!isChange && (
						<>
							<ProgressFileButton className="button quiet" onImported={then} />
							<button type="button" className="button" onClick={() => begin([])}>
								{says.beginNameless}
							</button>
						</>
					)}
					{offer.length === 0 && (
						<button type="submit" className="button primary" aria-disabled={!isNamed}>
							{!isChange && <Play aria-hidden="true" />} {isChange ? says.save : says.begin}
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
	const found = searchLearners(all, query).map((learner) => ({ learner }));
	return (
		<section aria-labelledby="learner-others">
			<div className="learner-search">
				<h3 id="learner-others">{says.others}</h3>
				{all.length > visibleLearners && (
					<input
						className="input"
						type="search"
						autoComplete="off"
						spellCheck={false}
						aria-label={says.search}
						placeholder={says.search}
						value={query}
						onChange={(event) => setQuery(event.target.value)}
						onKeyDown={(event) => {
							if (event.key !== "Enter") return;
							event.preventDefault(); // the form would begin a new learner
							if (found.length === 1 && found[0] !== undefined) onChoose(found[0]);
						}}
					/>
				)}
			</div>
			{found.length > 0 ? <LearnerList choices={found} onChoose={onChoose} /> : <p role="status">{says.noMatch}</p>}
		</section>
	);
}

export function ResetProgressDialog(): ReactElement {
	const app = useApp();
	return (
		<Dialog title={says.resetTitle} onClose={() => app.openDialog(null)}>
			<p>{says.resetText}</p>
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
					{says.resetNow}
				</button>
			</div>
		</Dialog>
	);
}

/** On a computer that others use, too: nothing of them stays, once they have it in a file. */
export function FinishDialog(): ReactElement | null {
	const app = useApp();
	const current = useStore(app.learners.store, (state) => state.current);
	const [isDownloaded, setDownloaded] = useState(false);
	if (current === null) return null;
	const remove = async (): Promise<void> => {
		await app.attempt(app.learners.remove(current.id));
		app.openDialog(null);
		if (app.learners.current === null) app.notify("note", says.removed);
	};
	const save = async (): Promise<void> => {
		const saved = await saveLearnerFile(app, current);
		if (saved === "saved") await remove();
		if (saved === "download") setDownloaded(true);
	};
	return (
		<Dialog title={says.finishTitle} onClose={() => app.openDialog(null)}>
			<p role="status">{isDownloaded ? says.finishDownload : says.finishText}</p>
			<div className="dialog-foot">
				{!isDownloaded && (
					<button type="button" className="button" onClick={() => void remove()}>
						{says.finishUnsaved}
					</button>
				)}
				<button type="button" className="button primary" onClick={() => void (isDownloaded ? remove() : save())}>
					{isDownloaded ? says.finishRemove : says.finishSave}
				</button>
			</div>
		</Dialog>
	);
}

/** Makes a design task from the lab in the editor. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import { designLevels } from "../../../../shared/design/levels.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { findObstacle } from "../../../../teaching/design-task/derive-task.ts";
import { readModelLab } from "../../../../teaching/design-task/model-lab.ts";
import { type TaskEdits, taskEdits } from "../../../../teaching/design-task/task-edits.ts";
import { fillTaskForm, type TaskForm, testInputsOf, ticked } from "../../../../teaching/design-task/task-form.ts";
import { useApp } from "../../../parts/context.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import { readStored, writeStored } from "../../../state/session-storage.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";
import { labIdOf } from "../state/editing-state.ts";
import { TaskFields, Widenings } from "./TaskFields.tsx";
import { type Review, TaskReview } from "./TaskReview.tsx";
import "./make-task.css";

const labels = strings.makeTask;

type TaskRequest = CallRequest<"editor.makeTask">;
type Phase =
	| CallReply<"editor.makeTask">
	| { readonly kind: "editing" }
	| { readonly kind: "testing" | "refused"; readonly text: string };

function readEdits(key: string): TaskEdits {
	try {
		return taskEdits.parse(JSON.parse(readStored(key) ?? "{}"));
	} catch {
		return {}; // stored by another version
	}
}

/** Stays mounted while the dialog is closed, so that the results stay, and the edits follow a change of the lab's id. */
export function MakeTaskDialog(): ReactNode {
	const app = useApp();
	const isOpen = useStore(app.store, ({ dialog }) => dialog?.kind === "makeTask");
	const key = useEditingState(({ outline }) => `quorate.taskEdits.${labIdOf(outline)}`);
	const [edits, setEdits] = useState(() => readEdits(key));
	const [results, setResults] = useState<Review | null>(null);
	const savedEdits = useStore(app.store, ({ dialog }) => (dialog?.kind === "makeTask" ? dialog.savedEdits : undefined));
	useEffect(() => savedEdits && setEdits(savedEdits), [savedEdits]);
	useEffect(() => {
		if (Object.keys(edits).length > 0) writeStored(key, JSON.stringify(edits));
	}, [key, edits]);
	if (!isOpen) return null;
	return (
		<Dialog title={labels.heading} className="make-task" onClose={() => app.openDialog(null)}>
			<TaskMaker edits={edits} setEdits={setEdits} results={results} setResults={setResults} />
		</Dialog>
	);
}

/** Closing the dialog cancels the test. */
function useTesting() {
	const app = useApp();
	const [phase, setPhase] = useState<Phase>({ kind: "editing" });
	const running = useRef<AbortController>(null);
	useEffect(() => () => running.current?.abort(), []);
	const run = async (work: (options: { readonly signal: AbortSignal }) => Promise<Phase>): Promise<void> => {
		running.current = new AbortController();
		const { signal } = running.current;
		setPhase({ kind: "testing", text: labels.preparing });
		const unsubscribe = app.client.on("taskProgress", (progress) =>
			setPhase({ kind: "testing", text: labels.progress(progress) }),
		);
		try {
			setPhase(await work({ signal }));
		} catch (error) {
			const isRefusal = error instanceof QuorateError && error.code === "usage";
			setPhase(isRefusal ? { kind: "refused", text: `${error.message}\n${error.advice}` } : { kind: "editing" });
			if (!isRefusal && !signal.aborted) app.fail(error, { isOfDialog: true });
		} finally {
			unsubscribe();
		}
	};
	return { phase, setPhase, run, cancel: () => running.current?.abort() };
}

const button = (label: string, onClick: () => void, className = "button"): ReactElement => (
	<button type="button" className={className} onClick={onClick}>
		{label}
	</button>
);

interface MakerProps {
	readonly edits: TaskEdits;
	readonly results: Review | null;
	setEdits(edits: TaskEdits): void;
	setResults(results: Review): void;
}

function TaskMaker({ edits, results, setEdits, setResults }: MakerProps): ReactElement {
	const app = useApp();
	const { catalogue } = useEditing();
	const labText = useEditingState(({ text }) => text);
	const lab = useMemo(() => readModelLab(labText, catalogue), [labText, catalogue]);
	const form = useMemo(() => fillTaskForm(lab, edits), [lab, edits]);
	const { phase, setPhase, run, cancel } = useTesting();
	const isTested = results?.inputs === testInputsOf(form);
	const [isReviewing, setReviewing] = useState(isTested);
	const review = isReviewing && isTested ? results : null;
	const [marked, setMarked] = useState<string | null>(null);
	if (phase.kind === "saved") return <SavedTask {...phase} form={form} />;
	const edit = (changes: TaskEdits): void => {
		setEdits({ ...edits, ...changes });
		setPhase({ kind: "editing" });
	};
	const test = (changes: TaskEdits): void =>
		void run(async (options) => {
			const reply = await app.client.call("editor.tryTask", { labText, edits: { ...edits, ...changes } }, options);
			setEdits(reply.edits);
			const clearedFaults = ticked(form.faults).flatMap(({ key, label }) => (reply.edits[key] === false ? label : []));
			setResults({ ...reply, inputs: testInputsOf(fillTaskForm(lab, reply.edits)), clearedFaults, searches: {} });
			setReviewing(true);
			return { kind: "editing" };
		});
	const search = (neighbour: string): void =>
		void run(async (options) => {
			setMarked(neighbour);
			const reply = await app.client.call("editor.findTaskFault", { labText, edits, neighbour }, options);
			if (review !== null) setResults({ ...review, searches: { ...review.searches, [neighbour]: reply } });
			return { kind: "editing" };
		}).finally(() => setMarked(null));
	const save = (ifTaken: TaskRequest["ifTaken"]): void =>
		void run(async (options) => {
			const reply = await app.client.call(
				"editor.makeTask",
				{ name: form.title.value, labText, edits, ifTaken },
				options,
			);
			if (reply.kind === "saved") setEdits(reply.edits);
			return reply;
		});
	const toForm = (): void => {
		setReviewing(false);
		setPhase({ kind: "editing" });
	};
	const formAction = isTested ? labels.showResults : labels.test;
	const isTesting = phase.kind === "testing";
	const refusal = phase.kind === "refused" ? phase.text : findObstacle(form);
	const back = review === null ? button(labels.toLab, () => app.openDialog(null)) : button(labels.toForm, toForm);
	return (
		<form
			onSubmit={(event) => {
				event.preventDefault();
				if (isTesting) return;
				if (review !== null) save("ask");
				else if (isTested) setReviewing(true);
				else test({});
			}}
		>
			{review === null && <p className="soft">{edits.lesson ? labels.reopened(String(edits.lesson)) : labels.intro}</p>}
			<fieldset className="make-task-columns" disabled={isTesting}>
				{review === null ? (
					<TaskFields form={form} edit={edit} />
				) : (
					<TaskReview form={form} review={review} marked={marked} edit={edit} search={search} retest={test} />
				)}
			</fieldset>
			<div className="dialog-foot">
				<p role="alert">{phase.kind === "taken" ? labels.taken(phase.lesson) : refusal}</p>
				{isTesting && (
					<p role="status">
						<LoaderCircle className="turning" aria-hidden="true" /> {phase.text}
					</p>
				)}
				{isTesting ? button(labels.cancel, cancel) : back}
				{phase.kind === "taken" && button(labels.replace, () => save("replace"))}
				{phase.kind === "taken" ? (
					button(labels.keepBoth, () => save("keepBoth"), "button primary")
				) : (
					<button key="submit" type="submit" className="button primary" aria-disabled={isTesting}>
						{review === null ? formAction : labels.save}
					</button>
				)}
			</div>
		</form>
	);
}

function SavedTask({
	lesson,
	startLevelCount,
	form,
}: Phase & { readonly kind: "saved"; readonly form: TaskForm }): ReactElement {
	const app = useApp();
	const earned = designLevels.slice(0, startLevelCount).map(({ title }) => title);
	return (
		<div className="learner-form">
			<p role="status">{labels.saved(lesson)}</p>
			<Widenings form={form} />
			{earned.length > 0 && <p>{labels.noPoints(earned)}</p>}
			<div className="dialog-foot">
				{button(labels.toLab, () => app.openDialog(null))}
				{button(labels.tryTask, () => app.lessons.choose(lesson), "button primary")}
			</div>
		</div>
	);
}

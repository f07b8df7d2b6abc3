/** The Measure dialog: the questions that fit the open run's lab, beside the curve that answers the chosen one. */
import { type ReactElement, useEffect, useRef, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { type OfferedQuestion, type QuestionKind, questionTexts } from "../../../shared/batch/question.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import { withoutAmpersand } from "../../../shared/shell/ampersand.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { strings } from "../../strings.ts";
import { MeasureResults } from "./MeasureResults.tsx";
import { initialMeasureForm, type MeasureForm } from "./state/measure-form.ts";
import type { MeasureDraft } from "./state/measurements.ts";
import "./batch.css";
import "./measure.css";

const labels = strings.measure;
const downPercents = [1, 5, 10, 20, 30, 50];
/** A typed field starts its measurement after this pause. */
const typingPauseMs = 700;
const optionCharsMax = 80;

type Offer = CallReply<"measurements.offer">;

/** @param line of the shell, to measure at once */
export function MeasureDialog({ line }: { readonly line?: string | undefined }): ReactElement {
	const app = useApp();
	const run = useRun();
	const [offer, setOffer] = useState<Offer | null>(null);
	useEffect(() => {
		void app.attempt(app.client.call("measurements.offer", { runId: run.id })).then((reply) => {
			if (app.state.dialog?.kind !== "measure") return;
			if (reply?.questions.length === 0) app.openDialog({ kind: "sweep" });
			else setOffer(reply ?? null);
		});
	}, [app, run]);
	return (
		<Dialog title={`${labels.title}: ${run.plan.title}`} className="batch-dialog" onClose={() => app.openDialog(null)}>
			{offer !== null && <Questions offer={offer} line={line} />}
		</Dialog>
	);
}

function withLine(draft: MeasureDraft, { questions, lines }: Offer, line: string | undefined): MeasureDraft {
	const offered = questions.find(({ question }) => question.kind === "machines");
	if (line === undefined || offered === undefined) return draft;
	const form = { ...(draft.forms.machines ?? initialMeasureForm(offered, lines)), value: withoutAmpersand(line) };
	return { kind: "machines", forms: { ...draft.forms, machines: form } };
}

function Questions({ offer, line }: { readonly offer: Offer; readonly line: string | undefined }): ReactElement {
	const app = useApp();
	const run = useRun();
	const { measurements } = app.batches;
	const { session } = run.state.run;
	const { labId } = run.plan;
	const { questions, lines } = offer;
	const [draft, setDraft] = useState(() => withLine(measurements.draftOf({ session, labId }), offer, line));
	const chosen = (questions.find(({ question }) => question.kind === draft.kind) ?? questions[0]) as OfferedQuestion;
	const { kind } = chosen.question;
	const form = draft.forms[kind] ?? initialMeasureForm(chosen, lines);
	const pauseMs = useRef(0);
	const change = (changes: Partial<MeasureForm>, { isTyped = false } = {}): void => {
		pauseMs.current = isTyped ? typingPauseMs : 0;
		setDraft({ kind, forms: { ...draft.forms, [kind]: { ...form, ...changes } } });
	};
	const choose = (other: QuestionKind): void => {
		pauseMs.current = 0;
		setDraft({ ...draft, kind: other });
	};
	const askOwn = (): void => {
		const tested = measurements.store.get().shown?.curve?.xs ?? chosen.question.counts;
		void measurements.makeRoomForSweep();
		app.openDialog({ kind: "sweep", varied: { name: kind, counts: tested } });
	};
	const { counts, value } = form;
	const start = (): void => measurements.start({ runId: run.id, offer: chosen, form });
	useEffect(() => measurements.keepDraft({ session, labId }, draft), [measurements, session, labId, draft]);
	useEffect(() => {
		const asked = { runId: run.id, offer: chosen, form: { counts, value } };
		const timer = setTimeout(() => measurements.start(asked), pauseMs.current);
		return () => {
			clearTimeout(timer);
			measurements.hide();
		};
	}, [measurements, run, chosen, counts, value]);
	// The dialog opened before its content was loaded.
	const listRef = useRef<HTMLDivElement>(null);
	useEffect(() => listRef.current?.querySelector<HTMLElement>("input, select")?.focus(), []);
	return (
		<div className="batch">
			<div className="measure-questions scroll" ref={listRef}>
				{questions.map(({ question }) => (
					<div key={question.kind} className="measure-question">
						<button type="button" aria-pressed={question.kind === kind} onClick={() => choose(question.kind)}>
							{questionTexts[question.kind]}
						</button>
						{question.kind === kind && <Fields kind={kind} form={form} lines={lines} onChange={change} />}
					</div>
				))}
				<div className="measure-question">
					<button type="button" onClick={askOwn}>
						{labels.own}
						<small className="soft">{labels.ownHint}</small>
					</button>
				</div>
			</div>
			<MeasureResults
				conclusion={form.conclusion}
				onConclude={(conclusion) => change({ conclusion })}
				onStart={start}
			/>
		</div>
	);
}

interface FieldsProps {
	readonly kind: QuestionKind;
	readonly form: MeasureForm;
	readonly lines: readonly string[];
	onChange(changes: Partial<MeasureForm>, options?: { readonly isTyped: boolean }): void;
}

function Fields({ kind, form, lines, onChange }: FieldsProps): ReactElement {
	const input = (key: "counts" | "value"): ReactElement => (
		<label className="field">
			<span>{labels[key][kind]}</span>
			<input
				className="input"
				maxLength={200}
				value={form[key]}
				onChange={({ target }) => onChange({ [key]: target.value }, { isTyped: true })}
			/>
		</label>
	);
	const select = (choices: readonly (readonly [string, string])[]): ReactElement => (
		<label className="field">
			<span>{labels.value[kind]}</span>
			<select
				className={`select measure-${kind}`}
				value={form.value}
				onChange={({ target }) => onChange({ value: target.value })}
			>
				<SelectOptions choices={choices} />
			</select>
		</label>
	);
	const shownLines = lines.includes(form.value) ? lines : [form.value, ...lines];
	return (
		<>
			{kind === "machines" && select(shownLines.map((line) => [line, oneLine(line, optionCharsMax)]))}
			{kind === "machines" && lines.length === 0 && <small className="soft">{labels.exampleLine}</small>}
			{input("counts")}
			{kind === "copies" && select(downPercents.map((percent) => [String(percent), labels.down(percent)]))}
			{kind === "servers" && input("value")}
		</>
	);
}

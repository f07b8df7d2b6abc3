/** The lab's checks as sentences. The selected one opens as a form, and a menu offers what this lab can check. */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { Check, ChevronDown, ChevronRight, Plus } from "lucide-react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import { findOrphan } from "../../../../lab-editor/advice/orphans.ts";
import { hasGeneratedSentence, newCheckEdits, offeredInvariants } from "../../../../lab-editor/edits/check-edits.ts";
import { defaultSentence } from "../../../../lab-editor/edits/parameter-edits.ts";
import type { Field, Outline, OutlineEntry } from "../../../../lab-editor/model.ts";
import { type OfferedMeasure, offeredMeasures } from "../../../../lab-editor/offered-measures.ts";
import { nodesWithConfigs } from "../../../../lab-editor/outline-plan.ts";
import { asMap, asText, rawAt } from "../../../../lab-editor/raw-data.ts";
import { type CheckForm, formatCheckForm, readCheckForm } from "../../../../shared/check/check-form.ts";
import { checkSentence } from "../../../../shared/check/check-sentence.ts";
import { required } from "../../../../shared/errors.ts";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";
import { FormField } from "../FormField.tsx";
import { isWithin, pathKey, selectedEntry } from "../state/editing-state.ts";
import { ConditionFields } from "./ConditionFields.tsx";
import { ProblemLine } from "./FieldFrame.tsx";
import { OtherProblems, RemoveButton, useFieldGroups } from "./FormParts.tsx";

const labels = strings.checkForm;

interface CheckProps {
	readonly outline: Outline;
	readonly entry: OutlineEntry;
}

export function CheckList({ outline }: { readonly outline: Outline }): ReactElement {
	const entries = outline.entries.filter(({ kind }) => kind === "check");
	return (
		<>
			<AddCheckMenu outline={outline} entries={entries} />
			{entries.length === 0 && <p className="soft">{strings.editor.emptySections.check}</p>}
			<ul className="editor-checks">
				{entries.map((entry) => (
					<CheckItem key={pathKey(entry.path)} outline={outline} entry={entry} />
				))}
			</ul>
		</>
	);
}

function AddCheckMenu({
	outline,
	entries,
}: {
	readonly outline: Outline;
	readonly entries: readonly OutlineEntry[];
}): ReactElement {
	const editing = useEditing();
	const trigger = useRef<HTMLButtonElement>(null);
	const hasAdded = useRef(false);
	const conditions = entries.map(({ path }) => asText(rawAt(outline.data, [...path, "expression"])));
	const measures = useEditingState((state) => state.programMeasures);
	const invariants = offeredInvariants(outline, editing.catalogue);
	const scenario = outline.entries.filter(({ kind }) => kind === "scenario").map(({ label }) => label);
	const add = (form: CheckForm): void => {
		hasAdded.current = editing.apply(newCheckEdits(outline, form));
	};
	const focusAdded = (event: Event): void => {
		if (!hasAdded.current) return;
		hasAdded.current = false;
		event.preventDefault();
		trigger.current?.parentElement?.querySelector<HTMLElement>(".editor-check-head [aria-expanded=true]")?.focus();
	};
	const item = ({ label, form }: OfferedMeasure): ReactElement => {
		const condition = formatCheckForm(form);
		const isChecked = form.subject === "invariant" && conditions.includes(condition);
		return (
			<Menu.Item key={condition} className="menu-item" disabled={isChecked} onSelect={() => add(form)}>
				{label}
				{isChecked && <Check role="img" aria-label={labels.isChecked} />}
			</Menu.Item>
		);
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger ref={trigger} className="button">
				<Plus aria-hidden="true" /> {strings.editor.addTo.check}
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content
					className="menu editor-check-menu"
					align="start"
					collisionPadding={8}
					onCloseAutoFocus={focusAdded}
				>
					{invariants.length > 0 && <Menu.Label className="menu-label">{labels.invariants}</Menu.Label>}
					{invariants.map(item)}
					<Menu.Label className="menu-label">{labels.measures}</Menu.Label>
					{offeredMeasures(
						{ nodes: nodesWithConfigs(outline), programs: [{ measures }] },
						editing.catalogue,
						scenario,
					).map(item)}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

function CheckItem({ outline, entry }: CheckProps): ReactElement {
	const editing = useEditing();
	const isOpen = useEditingState((state) => pathKey(selectedEntry(state)?.path ?? []) === pathKey(entry.path));
	const item = useRef<HTMLLIElement>(null);
	useEffect(() => {
		if (isOpen) item.current?.scrollIntoView({ block: "nearest" });
	}, [isOpen]);
	const sentence = defaultSentence(outline, entry, editing.catalogue);
	const Chevron = isOpen ? ChevronDown : ChevronRight;
	return (
		<li ref={item}>
			<div className="editor-check-head">
				<button type="button" aria-expanded={isOpen} onClick={() => editing.select(isOpen ? undefined : entry)}>
					<Chevron aria-hidden="true" /> <span>{sentence}</span>
				</button>
				<RemoveButton label={strings.editor.remove(entry.label)} onRemove={() => editing.removeEntry(entry)} />
			</div>
			{isOpen ? (
				<CheckFields outline={outline} entry={entry} />
			) : (
				<ClosedCheckProblems outline={outline} entry={entry} />
			)}
		</li>
	);
}

/** The compiler's message is about the condition's text, which a closed check does not show. */
function ClosedCheckProblems({ outline, entry }: CheckProps): ReactElement {
	const { catalogue } = useEditing();
	const isOrphan = useEditingState(({ problems }) =>
		problems.some((problem) => isWithin(problem.path, entry.path) && findOrphan(outline, catalogue, problem)),
	);
	if (!isOrphan) return <OtherProblems path={entry.path} fields={[]} />;
	return <ProblemLine problem={{ severity: "error", message: strings.editor.orphans.check.note }} />;
}

function CheckFields({ outline, entry }: CheckProps): ReactElement {
	const fields = useFieldGroups(outline, entry).flatMap((group) => group.fields);
	const fieldOf = (key: string): Field =>
		required(
			fields.find((field) => field.key === key),
			`a check has the key ${key}`,
		);
	const condition = fieldOf("expression");
	const read = readCheckForm(condition.input);
	const form = read?.comparison !== null || read.subject === "invariant" ? read : undefined;
	// A condition that begins to fit the form while it is typed must not take its field away.
	const [prefersText, setPrefersText] = useState(form === undefined);
	const isText = prefersText || form === undefined;
	const textFields = isText ? [condition, fieldOf("id")] : [];
	return (
		<div className="editor-group">
			<OtherProblems path={entry.path} fields={[...textFields, fieldOf("shows")]} />
			{!isText && <ConditionFields outline={outline} entry={entry} field={condition} form={form} />}
			{textFields.map((field) => (
				<FormField key={field.key} outline={outline} field={field} />
			))}
			<FormField outline={outline} field={fieldOf("shows")} />
			<SentenceNote outline={outline} entry={entry} />
			{form !== undefined && (
				<button type="button" className="button quiet" onClick={() => setPrefersText(!prefersText)}>
					{isText ? labels.asFields : labels.asText}
				</button>
			)}
		</div>
	);
}

function SentenceNote({ outline, entry }: CheckProps): ReactElement | null {
	const editing = useEditing();
	const check = asMap(rawAt(outline.data, entry.path));
	if (hasGeneratedSentence(check, editing.catalogue)) return <small className="soft">{labels.follows}</small>;
	const condition = asText(check.expression);
	const generated = checkSentence(condition, editing.catalogue);
	if (generated === condition.trim()) return null;
	const adopt = (button: HTMLElement): void => {
		button.parentElement?.querySelector("textarea")?.focus();
		editing.apply({ kind: "set", path: [...entry.path, "shows"], value: generated });
	};
	return (
		<>
			<small className="soft">
				{labels.ownSentence(defaultSentence(outline, entry, editing.catalogue, generated))}
			</small>
			<button type="button" className="button" onClick={(event) => adopt(event.currentTarget)}>
				{labels.useGenerated}
			</button>
		</>
	);
}

/**
 * The forms beside the plan: for the selected part, or for the lab with its scenario, checks, parameters and variants.
 */
import * as Tabs from "@radix-ui/react-tabs";
import { CircleAlert, Plus } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Field, FieldGroup, LabEdit, Outline, OutlineEntry } from "../../../lab-editor/model.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { FormField } from "./FormField.tsx";
import { PartNote, SizeButtons } from "./PartControls.tsx";
import { CheckList } from "./settings/CheckList.tsx";
import { IdleNote, OtherProblems, RemoveButton, useFieldGroups } from "./settings/FormParts.tsx";
import {
	isError,
	isWithin,
	type LabSection,
	labSections,
	pathKey,
	sectionOf,
	selectedEntry,
} from "./state/editing-state.ts";
import "./settings/settings.css";

const labels = strings.editor;

export function SettingsPane(): ReactElement {
	const outline = useEditingState((state) => state.outline);
	const entry = useEditingState(selectedEntry);
	const [showsAll, setShowsAll] = useState(false);
	const part = sectionOf(entry) === undefined ? entry : undefined;
	return (
		<section className="editor-settings" aria-label={labels.settings}>
			{outline === null ? null : part === undefined ? (
				<LabForms outline={outline} />
			) : (
				<PartForm
					key={pathKey(part.path)}
					outline={outline}
					entry={part}
					showsAll={showsAll}
					setShowsAll={setShowsAll}
				/>
			)}
		</section>
	);
}

/** Fields cannot be written into a text that is not YAML. */
function Fields({ children }: { readonly children: ReactNode }): ReactElement {
	const isReadable = useEditingState((state) => state.isReadable);
	return (
		<fieldset className="editor-fields" disabled={!isReadable}>
			{children}
		</fieldset>
	);
}

interface PartFormProps {
	readonly outline: Outline;
	readonly entry: OutlineEntry;
	readonly showsAll: boolean;
	setShowsAll(showsAll: boolean): void;
}

const isBasic = (field: Field): boolean => field.isBasic === true || field.isRequired === true || field.input !== "";

/** The fields that say which node or group this is. They come before its services. */
const identityKeys: readonly string[] = ["name", "count"];

function PartForm({ outline, entry, showsAll, setShowsAll }: PartFormProps): ReactElement {
	const editing = useEditing();
	const groups = useFieldGroups(outline, entry);
	const fields = groups.flatMap((group) => group.fields);
	const isGroup = fields.some(({ path, key, input }) => path.length === 3 && key === "count" && input !== "");
	const ownKeys = isGroup ? [...identityKeys, "spare"] : identityKeys;
	const identity = fields.filter(({ path, key }) => path.length === 3 && ownKeys.includes(key));
	const servicesFirst = groups.toSorted((a, b) => Number(b.kind === "service") - Number(a.kind === "service"));
	const shownOf = (group: FieldGroup): readonly Field[] =>
		group.fields.filter((field) => !identity.includes(field) && (showsAll || isBasic(field)));
	const form = useRef<HTMLDivElement>(null);
	useEffect(() => void form.current?.querySelector(".editor-problem")?.scrollIntoView({ block: "nearest" }), []);
	return (
		<>
			<div className="pane-head editor-part-head">
				<h2 title={labels.settingsOf(entry.label)}>{labels.settingsOf(entry.label)}</h2>
				<button type="button" className="button" onClick={() => editing.select(undefined)}>
					{labels.labSettings}
				</button>
				<button type="button" className="button" onClick={() => editing.showSection("check")}>
					{labels.sections.check}
				</button>
			</div>
			<div className="editor-form" ref={form} tabIndex={-1}>
				<Fields>
					<OtherProblems path={entry.path} fields={fields} />
					<IdleNote outline={outline} entry={entry} />
					{identity.map((field) => (
						<FormField key={field.key} outline={outline} field={field}>
							{field.key === "count" && <SizeButtons path={entry.path} />}
						</FormField>
					))}
					{entry.kind === "node" && <PartNote path={entry.path} />}
					{servicesFirst.map((group) => (
						<GroupFields
							key={`${group.kind} ${pathKey(group.path)}`}
							outline={outline}
							group={{ ...group, fields: shownOf(group) }}
							hasHeading={groups.length > 1}
						/>
					))}
					{!fields.every(isBasic) && (
						<button type="button" className="button" onClick={() => setShowsAll(!showsAll)}>
							{showsAll ? labels.showFewer : labels.showAll(fields.length)}
						</button>
					)}
				</Fields>
			</div>
		</>
	);
}

interface GroupFieldsProps {
	readonly outline: Outline;
	readonly group: FieldGroup;
	readonly hasHeading: boolean;
}

function GroupFields({ outline, group, hasHeading }: GroupFieldsProps): ReactElement | null {
	const editing = useEditing();
	if (group.fields.length === 0 && group.kind !== "service") return null;
	return (
		// biome-ignore lint/a11y/useSemanticElements: a fieldset's legend cannot take part in a grid
		<div className="editor-group" role="group" aria-label={group.title}>
			{hasHeading && (
				<div className="editor-group-head">
					<h3>{group.title}</h3>
					{group.kind === "service" && (
						<RemoveButton label={labels.remove(group.title)} onRemove={() => editing.remove(group.path)} />
					)}
				</div>
			)}
			{group.fields.map((field) => (
				<FormField key={pathKey(field.path)} outline={outline} field={field} />
			))}
		</div>
	);
}

function LabForms({ outline }: { readonly outline: Outline }): ReactElement {
	const editing = useEditing();
	const section = useEditingState((state) => state.section);
	const problems = useEditingState((state) => state.problems);
	const entriesOf = (kind: LabSection): readonly OutlineEntry[] =>
		outline.entries.filter((entry) => entry.kind === kind);
	const hasError = (kind: LabSection): boolean =>
		problems.some((problem) => isError(problem) && entriesOf(kind).some(({ path }) => isWithin(problem.path, path)));
	const sections = labSections.filter((kind) => kind !== "variant" || kind === section || entriesOf(kind).length > 0);
	return (
		<Tabs.Root
			className="editor-sections"
			value={section}
			onValueChange={(value) => editing.showSection(value as LabSection)}
		>
			<Tabs.List className="pane-head tabs" aria-label={labels.labSettings}>
				{sections.map((kind) => (
					<Tabs.Trigger key={kind} value={kind} className="tab">
						{labels.sections[kind]}{" "}
						{hasError(kind) && <CircleAlert className="tone-bad" role="img" aria-label={labels.hasErrors} />}
					</Tabs.Trigger>
				))}
			</Tabs.List>
			<Tabs.Content value={section} className="editor-form" tabIndex={-1}>
				<Fields>
					{section === "lab" ? (
						<HeadFields outline={outline} />
					) : section === "check" ? (
						<CheckList outline={outline} />
					) : (
						<EntryList outline={outline} kind={section} entries={entriesOf(section)} />
					)}
				</Fields>
			</Tabs.Content>
		</Tabs.Root>
	);
}

/** A sketch needs only these. */
const basicHeadKeys: readonly string[] = ["title", "shows", "duration"];

function HeadFields({ outline }: { readonly outline: Outline }): ReactElement {
	const fields = useFieldGroups(outline, undefined).flatMap((group) => group.fields);
	const basic = fields.filter(({ key }) => basicHeadKeys.includes(key));
	const folded = fields.filter((field) => !basic.includes(field));
	const [showsAll, setShowsAll] = useState(false);
	const hasFoldedProblem = useEditingState(({ problems }) =>
		problems.some((problem) => folded.some(({ path }) => isWithin(problem.path, path))),
	);
	// Stays unfolded, so that the field does not vanish while it is being corrected.
	if (hasFoldedProblem && !showsAll) setShowsAll(true);
	return (
		<>
			<div className="editor-group">
				{[...basic, ...(showsAll ? folded : [])].map((field) => (
					<FormField key={field.key} outline={outline} field={field} />
				))}
			</div>
			<button type="button" className="button" onClick={() => setShowsAll(!showsAll)}>
				{showsAll ? labels.showFewer : labels.showAll(fields.length)}
			</button>
		</>
	);
}

function EntryFields({ outline, entry }: { readonly outline: Outline; readonly entry: OutlineEntry }): ReactElement {
	const fields = useFieldGroups(outline, entry).flatMap((group) => group.fields);
	return (
		<div className="editor-group">
			<OtherProblems path={entry.path} fields={fields} />
			{fields
				.toSorted((a, b) => Number(b.isRequired ?? false) - Number(a.isRequired ?? false))
				.map((field) => (
					<FormField
						key={pathKey(field.path)}
						outline={outline}
						field={field}
						isLabelHidden={entry.kind === "scenario"}
					/>
				))}
		</div>
	);
}

type ListSection = Exclude<LabSection, "lab" | "check">;

/** The edit that adds a working example to a section; undefined if entries can only be written in the text. */
function additionTo(kind: ListSection, { vertices }: Outline): LabEdit | undefined {
	const node = vertices.findLast((vertex) => vertex.kind === "node");
	switch (kind) {
		case "scenario":
			return node === undefined ? undefined : { kind: "addScenario", lines: [`1s crash ${node.name}`] };
		case "parameter":
			return { kind: "addParameter" };
		case "variant":
			return undefined;
	}
}

interface EntryListProps {
	readonly outline: Outline;
	readonly kind: ListSection;
	readonly entries: readonly OutlineEntry[];
}

function EntryList({ outline, kind, entries }: EntryListProps): ReactElement {
	const editing = useEditing();
	const addition = additionTo(kind, outline);
	const add = (edit: LabEdit, form: Element | null): void => {
		if (!flushSync(() => editing.apply(edit))) return;
		const index = editing.state.selection?.at(-1);
		const item = [...(form?.querySelectorAll("li") ?? [])].at(typeof index === "number" ? index : -1);
		item?.querySelector("input")?.select();
	};
	return (
		<>
			{entries.length === 0 && <p className="soft">{labels.emptySections[kind]}</p>}
			{kind === "parameter" && <p className="soft">{labels.sweepHint}</p>}
			<ul className="editor-entries">
				{entries.map((entry) => (
					<li key={pathKey(entry.path)} onFocus={() => editing.select(entry)}>
						<EntryFields outline={outline} entry={entry} />
						<RemoveButton label={labels.remove(entry.label)} onRemove={() => editing.removeEntry(entry)} />
					</li>
				))}
			</ul>
			{addition !== undefined && kind !== "variant" && (
				<button
					type="button"
					className="button"
					onClick={(event) => add(addition, event.currentTarget.closest(".editor-form"))}
				>
					<Plus aria-hidden="true" /> {labels.addTo[kind]}
				</button>
			)}
		</>
	);
}

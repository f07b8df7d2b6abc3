/**
 * The forms below the plan: for the selected part, or for the lab with its scenario, checks, parameters and variants.
 */
import * as Tabs from "@radix-ui/react-tabs";
import { CircleAlert, Plus, Trash2 } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import type { Path } from "../../../shared/lab/problems.ts";
import { fieldGroups } from "../../../shared/lab-editor/fields.ts";
import type { Field, FieldGroup, LabEdit, Outline, OutlineEntry } from "../../../shared/lab-editor/model.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { FormField, ProblemLine } from "./FormField.tsx";
import {
	isError,
	isWithin,
	type LabSection,
	labSections,
	pathKey,
	sectionOf,
	selectedEntry,
} from "./state/editing-state.ts";

const labels = strings.editor;

export function SettingsPane(): ReactElement {
	const outline = useEditingState((state) => state.outline);
	const entry = useEditingState(selectedEntry);
	const [showsAll, setShowsAll] = useState(false);
	const part = sectionOf(entry) === undefined ? entry : undefined;
	return (
		<section
			className={showsAll && part !== undefined ? "editor-settings is-tall" : "editor-settings"}
			aria-label={labels.settings}
		>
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

function useFieldGroups(outline: Outline, entry: OutlineEntry | undefined): readonly FieldGroup[] {
	const { catalogue } = useEditing();
	return useMemo(() => fieldGroups(outline, entry, catalogue), [outline, entry, catalogue]);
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

/** The problems within `path` that belong to none of its fields, such as a missing link. */
function OtherProblems({
	path,
	groups,
}: {
	readonly path: Path;
	readonly groups: readonly FieldGroup[];
}): ReactElement {
	const problems = useEditingState((state) => state.problems);
	const fields = groups.flatMap((group) => group.fields);
	const others = problems.filter(
		(problem) => isWithin(problem.path, path) && !fields.some((field) => isWithin(problem.path, field.path)),
	);
	return (
		<>
			{others.map((problem) => (
				<ProblemLine key={`${problem.line} ${problem.column} ${problem.message}`} problem={problem} />
			))}
		</>
	);
}

function RemoveButton({ path, label }: { readonly path: Path; readonly label: string }): ReactElement {
	const editing = useEditing();
	const remove = (button: HTMLElement): void => {
		// The button disappears, and the focus would be lost with it.
		button.closest<HTMLElement>(".editor-form")?.focus();
		editing.remove(path);
	};
	return (
		<button
			type="button"
			className="button quiet icon"
			aria-label={label}
			title={label}
			onClick={(event) => remove(event.currentTarget)}
		>
			<Trash2 aria-hidden="true" />
		</button>
	);
}

interface PartFormProps {
	readonly outline: Outline;
	readonly entry: OutlineEntry;
	readonly showsAll: boolean;
	setShowsAll(showsAll: boolean): void;
}

function PartForm({ outline, entry, showsAll, setShowsAll }: PartFormProps): ReactElement {
	const editing = useEditing();
	const groups = useFieldGroups(outline, entry);
	const isBasic = (field: Field): boolean => field.isBasic === true || field.isRequired === true || field.input !== "";
	const fields = groups.flatMap((group) => group.fields);
	const servicesFirst = groups.toSorted((a, b) => Number(b.kind === "service") - Number(a.kind === "service"));
	const form = useRef<HTMLDivElement>(null);
	useEffect(() => void form.current?.querySelector(".editor-problem")?.scrollIntoView({ block: "nearest" }), []);
	return (
		<>
			<div className="pane-head">
				<h2>{labels.settingsOf(entry.label)}</h2>
				{!fields.every(isBasic) && (
					<button type="button" className="button quiet" onClick={() => setShowsAll(!showsAll)}>
						{showsAll ? labels.showFewer : labels.showAll(fields.length)}
					</button>
				)}
				<button type="button" className="button quiet" onClick={() => editing.select(undefined)}>
					{labels.labSettings}
				</button>
			</div>
			<div className="editor-form" ref={form} tabIndex={-1}>
				<Fields>
					<OtherProblems path={entry.path} groups={groups} />
					{servicesFirst.map((group) => {
						const shown = group.fields.filter((field) => showsAll || isBasic(field));
						if (shown.length === 0 && group.kind !== "service") return null;
						return (
							// biome-ignore lint/a11y/useSemanticElements: a fieldset's legend cannot take part in a grid
							<div
								key={`${group.kind} ${pathKey(group.path)}`}
								className="editor-group"
								role="group"
								aria-label={group.title}
							>
								{groups.length > 1 && (
									<div className="editor-group-head">
										<h3>{group.title}</h3>
										{group.kind === "service" && <RemoveButton path={group.path} label={labels.remove(group.title)} />}
									</div>
								)}
								{shown.map((field) => (
									<FormField key={pathKey(field.path)} field={field} />
								))}
							</div>
						);
					})}
				</Fields>
			</div>
		</>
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
						<EntryFields outline={outline} entry={undefined} />
					) : (
						<EntryList outline={outline} kind={section} entries={entriesOf(section)} />
					)}
				</Fields>
			</Tabs.Content>
		</Tabs.Root>
	);
}

function EntryFields({
	outline,
	entry,
}: {
	readonly outline: Outline;
	readonly entry: OutlineEntry | undefined;
}): ReactElement {
	const groups = useFieldGroups(outline, entry);
	return (
		<div className="editor-group">
			{entry !== undefined && <OtherProblems path={entry.path} groups={groups} />}
			{groups
				.flatMap(({ fields }) => fields)
				.toSorted((a, b) => Number(b.isRequired ?? false) - Number(a.isRequired ?? false))
				.map((field) => (
					<FormField key={pathKey(field.path)} field={field} isLabelHidden={entry?.kind === "scenario"} />
				))}
		</div>
	);
}

/** The edit that adds a working example to a section; undefined if entries can only be written in the text. */
function additionTo(kind: Exclude<LabSection, "lab">, { vertices }: Outline): LabEdit | undefined {
	const node = vertices.findLast((vertex) => vertex.kind === "node");
	switch (kind) {
		case "scenario":
			return node === undefined ? undefined : { kind: "addScenario", lines: [`1s crash ${node.name}`] };
		case "check":
			return { kind: "addCheck" };
		case "parameter":
			return { kind: "addParameter" };
		case "variant":
			return undefined;
	}
}

interface EntryListProps {
	readonly outline: Outline;
	readonly kind: Exclude<LabSection, "lab">;
	readonly entries: readonly OutlineEntry[];
}

function EntryList({ outline, kind, entries }: EntryListProps): ReactElement {
	const editing = useEditing();
	const addition = additionTo(kind, outline);
	const add = (edit: LabEdit, form: Element | null): void => {
		if (!editing.apply(edit)) return;
		const index = editing.state.selection?.at(-1);
		requestAnimationFrame(() =>
			[...(form?.querySelectorAll("li") ?? [])]
				.at(typeof index === "number" ? index : -1)
				?.querySelector("input")
				?.select(),
		);
	};
	return (
		<>
			{entries.length === 0 && <p className="soft">{labels.emptySections[kind]}</p>}
			<ul className="editor-entries">
				{entries.map((entry) => (
					<li key={pathKey(entry.path)} onFocus={() => editing.select(entry)}>
						<EntryFields outline={outline} entry={entry} />
						<RemoveButton path={entry.path} label={labels.remove(entry.label)} />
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

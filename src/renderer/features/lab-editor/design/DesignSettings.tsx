/** The form for the selected part of a design. It has only the settings that the task leaves open. */
import { X } from "lucide-react";
import type { ReactElement } from "react";
import { nodesOfKind, type ReviewedDesign } from "../../../../lab-editor/edits/design-edits.ts";
import type { Field, OutlineVertex } from "../../../../lab-editor/model.ts";
import { isGiven, isOpenSetting } from "../../../../shared/design/task.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { useEditingState } from "../context.ts";
import { FormField } from "../FormField.tsx";
import { useFieldGroups } from "../settings/FormParts.tsx";
import type { DesignEditing } from "../state/design-editing.ts";
import { isWithin, pathKey, selectedEntry } from "../state/editing-state.ts";

const labels = strings.design;

export function DesignSettings({ editing }: { readonly editing: DesignEditing }): ReactElement | null {
	const entry = useEditingState((state) => (state.isReadable ? selectedEntry(state) : undefined));
	const { reviewed } = editing;
	if (entry === undefined || reviewed === null) return null;
	const node = reviewed.outline.vertices.find((vertex) => vertex.entry === entry && vertex.kind === "node");
	return (
		<section key={pathKey(entry.path)} className="editor-settings" aria-label={strings.editor.settings}>
			<div className="design-settings-head">
				<h2>{strings.editor.settingsOf(editing.nameOf(entry))}</h2>
				<IconButton icon={X} label={labels.closeSettings} onClick={() => editing.select(undefined)} />
			</div>
			<div className="editor-form editor-group">
				{node === undefined ? (
					<small>{labels.aboutFixed}</small>
				) : (
					<NodeFields editing={editing} design={reviewed} node={node} />
				)}
			</div>
		</section>
	);
}

/** A service's default is not the task's starting value, and is often the answer. */
function withoutDefaultChoice(field: Field): Field {
	const isChoice = field.type.kind === "choice" || field.type.kind === "boolean";
	if (!isChoice || field.default === undefined) return field;
	return { ...field, isRequired: true, input: field.input || String(field.default) };
}

interface NodeFieldsProps {
	readonly editing: DesignEditing;
	readonly design: ReviewedDesign;
	readonly node: OutlineVertex;
}

function NodeFields({ editing, design, node }: NodeFieldsProps): ReactElement {
	const { task, outline, machines } = design;
	const changesAll = useStore(editing.design, (state) => state.changesAll);
	const fields = useFieldGroups(outline, node.entry).flatMap((group) => group.fields);
	const open = node.entry.services.flatMap(({ service, path }) =>
		fields.filter((field) => isWithin(field.path, path) && isOpenSetting(task, { service, key: field.key })),
	);
	const isMachine = !isGiven(task, node.name);
	const names = fields.filter(({ path }) => isMachine && isWithin(path, [...node.entry.path, "name"]));
	const part = machines.find(({ name }) => name === node.name)?.part;
	const sameKind = nodesOfKind(design, node);
	return (
		<>
			<small>{isMachine ? (part?.help ?? part?.title) : labels.aboutGiven}</small>
			{open.length > 0 && sameKind.some(({ entry }) => entry !== node.entry) && (
				<label>
					<input
						type="checkbox"
						checked={changesAll}
						onChange={() => editing.design.set({ changesAll: !changesAll })}
					/>{" "}
					<small>{labels.changeAll(sameKind.length)}</small>
				</label>
			)}
			{[...open.map(withoutDefaultChoice), ...names.map((field) => ({ ...field, help: "" }))].map((field) => (
				<FormField key={pathKey(field.path)} outline={outline} field={field} canBeParameter={false} />
			))}
		</>
	);
}

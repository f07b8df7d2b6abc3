/** Parts that the forms of the settings pane share. */
import { Trash2 } from "lucide-react";
import { type ReactElement, type ReactNode, useMemo } from "react";
import { fieldGroups } from "../../../../lab-editor/forms/fields.ts";
import type { Field, FieldGroup, Outline, OutlineEntry } from "../../../../lab-editor/model.ts";
import type { Path } from "../../../../shared/lab/problems.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useEditing, useEditingState } from "../context.ts";
import { isWithin } from "../state/editing-state.ts";
import { ProblemLine } from "./FieldFrame.tsx";

export function useFieldGroups(outline: Outline, entry: OutlineEntry | undefined): readonly FieldGroup[] {
	const { catalogue } = useEditing();
	return useMemo(() => fieldGroups(outline, entry, catalogue), [outline, entry, catalogue]);
}

/** The problems within `path` that belong to none of the shown fields. Next steps have their own bar below the plan. */
export function OtherProblems({
	path,
	fields,
}: {
	readonly path: Path;
	readonly fields: readonly Field[];
}): ReactElement {
	const problems = useEditingState((state) => state.problems);
	const others = problems.filter(
		(problem) =>
			// `IdleNote` says it with the reason.
			problem.cause?.code !== "service-unused" &&
			isWithin(problem.path, path) &&
			!fields.some((field) => isWithin(problem.path, field.path)),
	);
	return (
		<>
			{others.map((problem) => (
				<ProblemLine key={`${problem.line} ${problem.column} ${problem.message}`} problem={problem} />
			))}
		</>
	);
}

/** Says why no request reaches the selected node or link, or else the first such part of its entry. */
export function IdleNote({ outline, entry }: { readonly outline: Outline; readonly entry: OutlineEntry }): ReactNode {
	const idle = useEditing().idleParts;
	const { nodes, links } = useEditingState((state) => state.planSelection);
	const names = nodes ?? outline.vertices.filter((vertex) => vertex.entry === entry).map(({ name }) => name);
	const ends = links ?? outline.edges.filter((edge) => edge.entry === entry).map(({ between }) => between);
	const pair = entry.kind === "link" ? ends.find(([a, b]) => idle?.ofLink(a, b)) : undefined;
	const reason = pair === undefined ? names.map((name) => idle?.ofNode(name)).find(Boolean) : idle?.ofLink(...pair);
	return reason && <ProblemLine problem={{ severity: "warning", message: reason.text }} />;
}

export function RemoveButton({ label, onRemove }: { readonly label: string; onRemove(): void }): ReactElement {
	const remove = (button: HTMLElement): void => {
		// The button disappears, and the focus would be lost with it.
		button.closest<HTMLElement>(".editor-form")?.focus();
		onRemove();
	};
	return <IconButton icon={Trash2} label={label} hasTooltip onClick={(event) => remove(event.currentTarget)} />;
}

/** The controls for the nodes that are selected on the plan, which may be only some members of a group. */
import type { ReactElement } from "react";
import { listNames } from "../../../shared/lab/service-calls.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { regionEdits } from "./plan-moves.ts";
import type { PlanScene } from "./plan-scene.ts";
import { isMarked, namesOf } from "./state/plan-picking.ts";

const labels = strings.editor;

export function PlanSelection({ scene }: { readonly scene: PlanScene }): ReactElement | null {
	const editing = useEditing();
	const selection = useEditingState((state) => state.planSelection);
	const nodes = scene.nodes.filter(({ picked }) => picked.kind !== "region" && isMarked(selection, picked));
	const [first] = nodes;
	if (first === undefined) return null;
	const group = scene.nodes.filter(({ entry }) => entry === first.entry);
	const isPartOfGroup = group.some((member) => !nodes.includes(member));
	const regions = new Set(nodes.map(({ vertex }) => vertex.region ?? ""));
	const names = nodes.flatMap(({ picked }) => namesOf(picked));
	const moveTo = (region: string): void => {
		editing.move(regionEdits(scene, nodes, region || undefined), names);
	};
	return (
		<span className="editor-selection">
			<b>{listNames(names)}</b>
			{isPartOfGroup && (
				<button
					type="button"
					className="button"
					onClick={() => editing.selectNodes(group.flatMap(({ picked }) => namesOf(picked)))}
				>
					{labels.selectGroup}
				</button>
			)}
			{scene.regions.some(({ name }) => editing.offersRegion(names, name)) && (
				<select
					className="select"
					aria-label={labels.regionOfSelection}
					value={regions.size > 1 ? "@" : [...regions][0]}
					onChange={(event) => moveTo(event.target.value)}
				>
					{regions.size > 1 && (
						<option value="@" disabled>
							{labels.severalRegions}
						</option>
					)}
					<option value="" disabled={!editing.offersRegion(names, undefined)}>
						{labels.noRegion}
					</option>
					{scene.regions.map(({ name }) => (
						<option key={name} value={name} disabled={!editing.offersRegion(names, name)}>
							{labels.inRegion(name)}
						</option>
					))}
				</select>
			)}
		</span>
	);
}

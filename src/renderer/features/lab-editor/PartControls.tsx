/** Controls beside a node's settings that change the system around it: its size, and the witness of a pair. */
import { Minus, Plus } from "lucide-react";
import type { ReactElement } from "react";
import { isResizable, sharedClusters, witnessOf } from "../../../lab-editor/forms/part-facts.ts";
import type { Outline, OutlineEntry } from "../../../lab-editor/model.ts";
import { entryOfPath } from "../../../lab-editor/outline.ts";
import { rawAt } from "../../../lab-editor/raw-data.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { nodesMax } from "../../../shared/plan/plan.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import "./palette.css";

const labels = strings.partPalette;

interface PartProps {
	/** A node's entry. */
	readonly path: Path;
}

function useEntry(path: Path): { readonly outline: Outline; readonly entry: OutlineEntry } | undefined {
	const outline = useEditingState((state) => state.outline);
	const entry = outline === null ? undefined : entryOfPath(outline, path);
	return outline === null || entry === undefined ? undefined : { outline, entry };
}

/** Nothing if the size is fixed, or if a parameter sets it. */
export function SizeButtons({ path }: PartProps): ReactElement | null {
	const editing = useEditing();
	const found = useEntry(path);
	if (found === undefined || !isResizable(found.entry)) return null;
	const count = rawAt(found.outline.data, [...path, "count"]) ?? 1;
	if (typeof count !== "number") return null;
	const steps = [
		{ label: labels.fewerNodes, Icon: Minus, next: count - 1 },
		{ label: labels.moreNodes, Icon: Plus, next: count + 1 },
	];
	return (
		<span className="part-size">
			{steps.map(({ label, Icon, next }) => {
				const isPossible = next >= 1 && next <= nodesMax;
				return (
					<IconButton
						key={label}
						icon={Icon}
						label={label}
						className="button icon"
						hasTooltip
						aria-disabled={!isPossible}
						onClick={() => isPossible && editing.apply({ kind: "setCount", path, count: next })}
					/>
				);
			})}
		</span>
	);
}

export function PartNote({ path }: PartProps): ReactElement | null {
	const editing = useEditing();
	const found = useEntry(path);
	if (found === undefined) return null;
	const { outline, entry } = found;
	const [cluster] = sharedClusters(outline, entry, editing.catalogue);
	const witness = witnessOf(outline, entry);
	if (cluster === undefined && witness === undefined) return null;
	const toggleWitness = (): void => {
		editing.apply(
			witness ? { kind: "remove", path: witness.path } : { kind: "addServiceNode", service: "pair-witness" },
		);
		// The removal may have moved the servers' entry.
		editing.select(editing.state.outline?.entries.find(({ kind, label }) => kind === "node" && label === entry.label));
	};
	return (
		<div className="part-note">
			{cluster !== undefined && (
				<p>{labels.sharedCluster(cluster.others.map(({ label }) => label).join(", "), cluster.nodeCount)}</p>
			)}
			{witness === null && <p>{labels.noWitness}</p>}
			{witness !== undefined && (
				<button type="button" className="button" onClick={toggleWitness}>
					{witness === null ? labels.addWitness : labels.removeWitness}
				</button>
			)}
		</div>
	);
}

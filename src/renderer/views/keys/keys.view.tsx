/** Keys: where the keys of a database with several shards live. */
import type { ReactElement } from "react";
import { hasSeveralShards, shardFactNames } from "../../../os/database/view/shard-model.ts";
import { shardStrings as labels } from "../../../os/database/view/shard-strings.ts";
import { useStore } from "../../state/store.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps, ServiceView } from "../service-view.ts";
import { KeysPicture } from "./KeysPicture.tsx";

function KeysDrawing({ run, isInteractive }: DrawingProps): ReactElement {
	const node = useStore(run.store, ({ selection }) => (selection?.kind === "node" ? selection.node : null));
	const select = (chosen: number): void => void run.selection.select({ kind: "node", node: chosen });
	return (
		<div className="keys-drawing">
			<KeysPicture
				{...useViewProps(run, shardFactNames)}
				isLesson
				selection={isInteractive ? { node, select } : undefined}
			/>
		</div>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	isSubjectOf: hasSeveralShards,
	factNames: shardFactNames,
	Component: KeysPicture,
	LessonDrawing: KeysDrawing,
};

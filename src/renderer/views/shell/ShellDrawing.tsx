/** Lesson drawing of a cluster together with its user's terminal. */

import { type ReactElement, useState } from "react";
import { withOnlyStoredFiles } from "../../../os/shell/view/shelves.ts";
import { computerOf } from "../../../shared/view/computer-parts.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import type { DrawingProps } from "../service-view.ts";
import { LessonTerminal } from "./LessonTerminal.tsx";
import "./shell-drawing.css";

/** Only the leader is marked. Terms and roles in words belong to later lessons. */
const captions: Captions = { byNode: new Map() };

export function ShellDrawing(props: DrawingProps): ReactElement {
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const isComputer = computerOf(props.run.plan) !== undefined;
	return (
		<div className={isComputer ? "shell-drawing is-computer" : "shell-drawing"}>
			<div className="shell-cluster">
				<ClusterDrawing
					{...props}
					captions={captions}
					hidesLoad
					outlineForLesson={withOnlyStoredFiles}
					legendList={legendList}
				/>
			</div>
			<ul ref={setLegendList} className="lesson-legend" />
			<LessonTerminal {...props} />
		</div>
	);
}

/** Shows whose points change if a course gets other assignments, before that is stored. */
import type { ReactElement } from "react";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import type { PointsQuestion } from "../course/state/course-planner.ts";
import { ClassEffects } from "./ClassDialog.tsx";

const labels = strings.term.pointsDialog;

export function PointsDialog({ effects, confirm }: PointsQuestion): ReactElement {
	const app = useApp();
	return (
		<ConfirmDialog
			title={labels.title}
			text={labels.reason}
			confirmLabel={strings.term.classDialog.confirm}
			onConfirm={() => void app.attempt(confirm())}
			onClose={() => app.teaching.askAboutPoints(null)}
		>
			<ClassEffects effects={effects} />
		</ConfirmDialog>
	);
}

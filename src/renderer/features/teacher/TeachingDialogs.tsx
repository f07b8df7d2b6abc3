/** Renders the open dialog, if it belongs to the teacher's list. */
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { PointsDialog } from "../term/PointsDialog.tsx";
import { CopyCourseDialog } from "./CopyCourseDialog.tsx";
import { CreateAssignmentDialog } from "./CreateAssignmentDialog.tsx";
import { EditAssignmentDialog } from "./EditAssignmentDialog.tsx";
import { MergeDialog } from "./MergeDialog.tsx";
import { PlatformSetupDialog } from "./PlatformSetupDialog.tsx";
import { PublishDialog } from "./PublishDialog.tsx";
import { TakeChangesDialog } from "./TakeChangesDialog.tsx";

export function TeachingDialogs(): ReactElement | null {
	const app = useApp();
	const dialog = useStore(app.store, (state) => state.dialog);
	const pointsQuestion = useStore(app.teaching.store, (state) => state.pointsQuestion);
	if (pointsQuestion !== null) return <PointsDialog {...pointsQuestion} />;
	switch (dialog?.kind) {
		case "makeAssignment":
			return <CreateAssignmentDialog />;
		case "editAssignment":
			return <EditAssignmentDialog assignment={dialog.assignment} />;
		case "takeChanges":
			return <TakeChangesDialog item={dialog.item} action={dialog.action} />;
		case "publish":
			return <PublishDialog item={dialog.item} />;
		case "platformSetup":
			return <PlatformSetupDialog onClose={() => app.openDialog(null)} />;
		case "copyCourse":
			return <CopyCourseDialog item={dialog.item} />;
		case "merge":
			return <MergeDialog key={dialog.review.id} {...dialog} />;
		default:
			return null;
	}
}

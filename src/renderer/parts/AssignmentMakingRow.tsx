/** A banner for an assignment that is being made or is not saved, while its dialog is closed. */
import type { ReactElement } from "react";
import { isUnfinished } from "../features/assignments/state/assignment-maker.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";

const labels = strings.making;

export function AssignmentMakingRow({ kind }: { readonly kind: "makeAssignment" | "correctAssignment" }): ReactElement {
	const app = useApp();
	const maker = kind === "makeAssignment" ? app.assignmentMaker : app.assignmentCorrector;
	const state = useStore(maker.store, (makerState) => makerState);
	const isDialogOpen = useStore(app.store, ({ dialog }) => dialog?.kind === kind);
	const { form, phase } = state;
	return (
		<div role="status">
			{isUnfinished(state) && !isDialogOpen && (
				<div className={phase.kind === "made" ? "notice warning" : "notice work"}>
					<div>
						<p>
							{phase.kind === "made"
								? labels.notSaved(
										form.title,
										phase.unsaved.map((file) => labels.files[file]),
									)
								: labels.inBackground(form.title)}
						</p>
					</div>
					<button type="button" className="button" onClick={() => app.openDialog({ kind })}>
						{phase.kind === "made" ? labels.saveFiles : labels.showProgress}
					</button>
				</div>
			)}
		</div>
	);
}

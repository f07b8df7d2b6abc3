/** The export dialog's pane for a replay. It previews the cluster that the replay opens with. */

import type { ReactElement } from "react";
import { replayWarning } from "../../../../contract/capabilities.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { AttachmentsNote } from "./AttachmentsNote.tsx";
import { buildReplayRequest, displayedUs, type ReplayOptions } from "./export-request.ts";
import type { PaneProps } from "./export-settings.ts";
import { Checkbox, Pane } from "./PaneParts.tsx";
import { PicturePreview } from "./PicturePanes.tsx";
import { useClusterPicture } from "./use-picture.ts";

const labels = strings.export;

/** The replay knows no learner, so it would show a hidden fault and offer the tools that an assignment turns off. */
async function exportReplay(app: AppController, run: RunController, options: ReplayOptions): Promise<void> {
	if (await app.storedRuns.isBlockedByLesson(run.state.run)) return;
	const lock = await app.findSolverLock(run.plan.labId);
	if (lock !== null) return app.notify("warning", strings.solvers.off(lock), { advice: labels.replay.hasSolvers });
	await app.jobs.export(buildReplayRequest(run, options));
}

export function ReplayPane({ settings: { hasNotes }, change, moment }: PaneProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const { needs, hasHiddenFault } = run.state.run;
	const warning = replayWarning(needs);
	const preview = useClusterPicture({ ...moment, theme: "light", storyChoice: null });
	const atUs = moment.shown?.view.virtualUs ?? displayedUs(run);
	return (
		<Pane
			actions={[{ label: labels.replay.save, perform: () => exportReplay(app, run, { hasNotes, atUs }) }]}
			aside={
				<Checkbox
					label={labels.replay.notes}
					isChecked={hasNotes}
					onChange={(isChecked) => change({ hasNotes: isChecked })}
				/>
			}
		>
			<PicturePreview preview={preview} />
			<div>
				<p>{labels.replay.about}</p>
				<p className="soft">{labels.replay.contents}</p>
				<AttachmentsNote subject={labels.replay.subject} />
				{warning !== null && <p className="tone-warning">{warning}</p>}
				{hasHiddenFault && <p className="tone-warning">{labels.replay.revealsFault}</p>}
			</div>
		</Pane>
	);
}

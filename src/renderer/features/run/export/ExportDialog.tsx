/** The export dialog: six choices, each with a pane that previews and saves it. */
import { type ReactElement, useState } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import { strings } from "../../../strings.ts";
import { ClipPane } from "./clip/ClipPane.tsx";
import { DataPane } from "./DataPane.tsx";
import { type ExportSettings, initialSettings } from "./export-settings.ts";
import { paneFormId } from "./PaneParts.tsx";
import { ClusterPane, TimelinePane } from "./PicturePanes.tsx";
import { ReplayPane } from "./ReplayPane.tsx";
import { ReportPane } from "./ReportPane.tsx";
import { visibleScope } from "./scope.ts";
import { useClusterMoment, useStoryChoice } from "./use-picture.ts";

const labels = strings.export;
const panes = {
	report: ReportPane,
	timeline: TimelinePane,
	cluster: ClusterPane,
	clip: ClipPane,
	replay: ReplayPane,
	data: DataPane,
};
type Choice = keyof typeof panes;
const choices = Object.keys(panes) as readonly Choice[];

export function ExportDialog(): ReactElement {
	const app = useApp();
	const run = useRun();
	const [choice, setChoice] = useState<Choice>("report");
	const storyChoice = useStoryChoice();
	const [settings, setSettings] = useState(() => initialSettings(run, storyChoice));
	const [visible] = useState(() => visibleScope(run));
	const moment = useClusterMoment();
	const change = (changes: Partial<ExportSettings>): void => setSettings((previous) => ({ ...previous, ...changes }));
	const ChosenPane = panes[choice];
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)} className="export-dialog">
			<div className="export-body">
				<fieldset className="export-choices" aria-label={labels.choice}>
					{choices.map((id) => (
						<label key={id}>
							<input
								type="radio"
								form={paneFormId}
								name="export"
								value={id}
								checked={choice === id}
								onChange={() => setChoice(id)}
							/>
							<strong>{labels.choices[id].title}</strong> <small>{labels.choices[id].about}</small>
						</label>
					))}
				</fieldset>
				<ChosenPane settings={settings} change={change} visible={visible} storyChoice={storyChoice} moment={moment} />
			</div>
		</Dialog>
	);
}

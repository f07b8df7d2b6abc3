/** Banners for the user's open lab files: offer to run the latest version, or list its errors. */
import { Pencil, Play, X } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { OwnLabView } from "../../contract/own-lab-calls.ts";
import { startAndDismissBanner } from "../app/own-labs.ts";
import { defaultRunRequest } from "../features/start/state/default-run.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";
import { IconButton } from "./IconButton.tsx";
import { LabOptionsButton } from "./LabOptionsButton.tsx";
import { ManualButton } from "./ManualButton.tsx";

const labels = strings.ownLabFiles;

/** A run or a lesson shows the banner of another lab only if that file was opened or changed since it appeared. */
function useShownLabs(): readonly OwnLabView[] {
	const app = useApp();
	// The editor reports changes of its own file.
	const edited = useStore(app.editors.store, ({ route }) => (route?.source?.kind === "file" ? route.source.own : null));
	const labs = useStore(app.store, (state) => state.ownLabs).filter(({ own }) => own !== edited);
	const plan = useStore(app.store, ({ current }) => current?.plan);
	const isInLesson = useStore(app.store, ({ lesson }) => lesson !== null);
	const [earlierLabs] = useState(labs);
	if (plan === undefined && !isInLesson) return labs;
	// A copy of a built-in lab often keeps its id.
	const isRunning = ({ lab }: OwnLabView): boolean =>
		lab !== null && lab.id === plan?.labId && lab.title === plan.title;
	return labs.filter((ownLab) => isRunning(ownLab) || !earlierLabs.includes(ownLab));
}

export function OwnLabRows(): ReactElement {
	const app = useApp();
	const labs = useShownLabs();
	return (
		<div role="status">
			{labs.map((ownLab) => {
				const { own, file, lab, version, problem } = ownLab;
				const hasErrors = problem !== "";
				return (
					<div key={own} className={hasErrors ? "notice warning own-lab" : "notice work own-lab"}>
						<div>
							<p>
								{hasErrors ? labels.hasMistakes(file) : version > 1 ? labels.hasChanged(file) : labels.isOpen(file)}
							</p>
							{hasErrors && <pre>{problem}</pre>}
							{hasErrors && lab !== null && <p>{labels.lastVersion}</p>}
						</div>
						{hasErrors && <ManualButton page="docs/reference/lab-format.md" />}
						{lab !== null && (
							<>
								<button
									type="button"
									className="button"
									onClick={() => void startAndDismissBanner(app, { ...defaultRunRequest(lab), sourceId: own })}
								>
									<Play aria-hidden="true" /> {hasErrors ? labels.runLast : labels.run}
								</button>
								<LabOptionsButton lab={lab} sourceId={own} />
							</>
						)}
						<button type="button" className="button" onClick={() => void app.editors.open({ kind: "file", own })}>
							<Pencil aria-hidden="true" /> {strings.building.edit}
						</button>
						<IconButton icon={X} label={strings.app.dismiss} onClick={() => app.dismissOwnLab(own)} />
					</div>
				);
			})}
		</div>
	);
}

/**
 * The way into the lab editor: templates, shipped labs, sessions and files to start from, and the user's labs and
 * drafts.
 */

import { ArrowRight } from "lucide-react";
import { type ReactElement, useId, useState } from "react";
import { programNeeds } from "../../../contract/material-needs.ts";
import { labTemplates } from "../../../lab-editor/palette/templates.ts";
import { importFiles, showOpenedFile } from "../../app/import-files.ts";
import { uploadOwnLab } from "../../app/own-labs.ts";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { readFileKind } from "../../state/file-text.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { Drafts, OwnLabs } from "../start/OwnLabs.tsx";

const labels = strings.building;

export function BuildScreen(): ReactElement {
	const app = useApp();
	const tasks = useStore(app.store, (state) => state.lessons).filter(({ isOwn, isDesign }) => isOwn && isDesign);
	const openTask = async (lesson: string): Promise<void> => {
		const task = await app.attempt(app.client.call("editor.readTask", { lesson }));
		if (task === undefined) return;
		if (await app.editors.restore({ draft: null, source: { kind: "task", lesson } }))
			app.openDialog({ kind: "makeTask", savedEdits: task.edits });
	};
	return (
		<div className="screen">
			<TopBar back={{ label: strings.startPage.toStart, onClick: () => app.goHome() }} title={labels.title} />
			<main className="labs-page" tabIndex={-1}>
				<NoticeRows />
				<div className="labs-body">
					<div className="build-sources">
						<Templates />
						<OtherSources />
					</div>
					<div className="sessions-column">
						<SourceList
							label={labels.task}
							action={labels.openTask}
							options={app.state.areAnswersOff ? [] : tasks}
							onOpen={(lesson) => void openTask(lesson)}
						/>
						<Drafts />
						<OwnLabs />
					</div>
				</div>
			</main>
		</div>
	);
}

function Templates(): ReactElement {
	const { editors, state } = useApp();
	const usable = labTemplates.filter(
		({ files }) => ![...files.keys()].flatMap(programNeeds).some((need) => state.lacks.includes(need)),
	);
	return (
		<section aria-labelledby="templates-title">
			<div className="section-head">
				<h2 id="templates-title">{labels.templates}</h2>
			</div>
			<ul className="cards">
				{usable.map(({ id, title, shows }) => (
					<li key={id}>
						<button
							type="button"
							className="card"
							onClick={() => void editors.open({ kind: "template", template: id })}
						>
							<h3>{title}</h3>
							<p>{id === "empty" ? labels.aboutEmpty : shows}</p>
							<span className="card-foot">
								<span className="card-go">
									{labels.edit} <ArrowRight aria-hidden="true" />
								</span>
							</span>
						</button>
					</li>
				))}
			</ul>
		</section>
	);
}

function OtherSources(): ReactElement {
	const app = useApp();
	const labs = useStore(app.store, (state) => state.labs).filter(({ isOwn }) => !isOwn);
	const sessions = useStore(app.store, (state) => state.sessions).filter(({ content }) => content !== null);
	return (
		<section className="build-others" aria-labelledby="others-title">
			<div className="section-head">
				<h2 id="others-title">{labels.others}</h2>
			</div>
			<SourceList
				label={labels.shippedLab}
				action={labels.openLab}
				options={labs.map(({ id, title }) => ({ id, title })).toSorted((a, b) => a.title.localeCompare(b.title))}
				onOpen={(lab) => void app.editors.open({ kind: "listed", lab })}
			/>
			<SourceList
				label={labels.session}
				action={labels.openSession}
				options={sessions.map(({ session }) => ({ id: session, title: session }))}
				onOpen={(session) => void app.editors.openSession(session)}
			/>
			<OpenLabFileButton />
		</section>
	);
}

interface SourceListProps {
	readonly label: string;
	readonly action: string;
	readonly options: readonly { readonly id: string; readonly title: string }[];
	readonly initialId?: string;
	onOpen(id: string): void;
}

export function SourceList({ label, action, options, initialId = "", onOpen }: SourceListProps): ReactElement | null {
	const fieldId = useId();
	const [chosenId, setChosenId] = useState(initialId);
	const chosen = options.find(({ id }) => id === chosenId) ?? options[0];
	if (chosen === undefined) return null;
	return (
		<div className="build-source">
			<div className="field">
				<label htmlFor={fieldId}>{label}</label>
				<select id={fieldId} className="select" value={chosen.id} onChange={(event) => setChosenId(event.target.value)}>
					<SelectOptions choices={options.map(({ id, title }) => [id, title])} />
				</select>
			</div>
			<button type="button" className="button" onClick={() => onOpen(chosen.id)}>
				{action}
			</button>
		</div>
	);
}

/** A file from the native dialog is saved in place; a browser only uploads a copy. */
function OpenLabFileButton(): ReactElement {
	const app = useApp();
	const hasOpenDialog = useStore(app.store, (state) => state.hasOpenDialog);
	const upload = async ([file]: readonly File[]): Promise<void> => {
		if (file === undefined) return;
		if (((await readFileKind(file)) ?? "lab") !== "lab") return importFiles(app, [file]);
		const lab = await uploadOwnLab(app, file, null);
		if (lab !== undefined) await app.editors.open({ kind: "file", own: lab.own });
	};
	const openWithDialog = async (): Promise<void> => {
		const opened = await app.attempt(app.client.call("files.open", {}));
		if (opened?.lab) await app.editors.open({ kind: "file", own: opened.lab.own });
		else if (opened?.session) await app.editors.openSession(opened.session);
		else if (opened !== undefined) await showOpenedFile(app, opened);
	};
	const choose = (pick: () => void): void => (hasOpenDialog ? void openWithDialog() : pick());
	return <PickButton label={labels.openFile} accept=".yaml,.yml" isSingle onClick={choose} onPick={upload} />;
}

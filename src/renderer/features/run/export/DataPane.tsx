/** The export dialog's pane for the session file and the formats of other programs. */

import type { ReactElement } from "react";
import { carriesAttachments } from "../../../../shared/session/attachment-text.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { AttachmentsNote } from "./AttachmentsNote.tsx";
import { dataExcerpt, excerptBytes } from "./data-excerpt.ts";
import { buildExportRequest, type ExportRequest } from "./export-request.ts";
import { dataChoices, type PaneProps, scopeOf } from "./export-settings.ts";
import { Pane, PartChoice, PreviewFrame } from "./PaneParts.tsx";
import { usePreview } from "./use-preview.ts";

const labels = strings.export;

async function saveSession(app: AppController, run: RunController): Promise<void> {
	const { ticket } = await app.client.call("files.session", { session: run.state.run.session });
	await app.save(ticket);
}

async function describeSession(
	{ client, id, plan, state }: RunController,
	signal: AbortSignal,
): Promise<readonly string[]> {
	const [{ events, untilUs }, { branches }] = await Promise.all([
		client.call("log.head", { runId: id }, { signal }),
		client.call("log.branches", { runId: id, hasOutcomes: false }, { signal }),
	]);
	return [
		labels.session.lab(plan.title, state.run.seed),
		labels.session.events(events, formatShortDuration(untilUs)),
		...(branches.length > 1 ? [labels.session.otherBranches(branches.length - 1)] : []),
		labels.session.work,
	];
}

function SessionPreview(): ReactElement {
	const run = useRun();
	const preview = usePreview([], (signal) => describeSession(run, signal));
	return (
		<PreviewFrame preview={preview}>
			{(contents) => (
				<div className="export-session">
					<strong>{`${run.state.run.session}.quorate`}</strong>
					<ul>
						{contents.map((line) => (
							<li key={line}>{line}</li>
						))}
					</ul>
					<p className="soft">{labels.session.about}</p>
				</div>
			)}
		</PreviewFrame>
	);
}

function FilePreview({ request }: { readonly request: ExportRequest }): ReactElement {
	const { client } = useRun();
	const preview = usePreview(request, async (signal) => {
		const start = await client.call("exports.preview", { ...request, bytesMax: excerptBytes }, { signal });
		return dataExcerpt(request.format, start);
	});
	return <PreviewFrame preview={preview}>{(text) => <pre>{text}</pre>}</PreviewFrame>;
}

export function DataPane(props: PaneProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const { settings, change, visible } = props;
	const scope = scopeOf(settings.part, visible);
	const request = settings.data === "session" ? null : buildExportRequest(run, settings.data, { scope });
	const perform = (): Promise<void> => (request === null ? saveSession(app, run) : app.jobs.export(request));
	return (
		<Pane actions={[{ label: labels.saveFile, perform }]} aside={request !== null && <PartChoice {...props} />}>
			<fieldset className="export-formats" aria-label={labels.format}>
				{dataChoices.map((data) => (
					<label key={data} className="export-option">
						<input
							type="radio"
							name="format"
							value={data}
							checked={settings.data === data}
							onChange={() => change({ data })}
						/>
						{labels.formats[data]}
					</label>
				))}
			</fieldset>
			{request === null ? <SessionPreview /> : <FilePreview request={request} />}
			{(request === null || carriesAttachments(request.format)) && (
				<AttachmentsNote subject={request === null ? labels.session.subject : labels.dataSubject} />
			)}
		</Pane>
	);
}

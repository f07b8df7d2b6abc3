/** Asks whether the unsaved changes to a file with the same content belong to the file that was just opened. */
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import type { EarlierWorkQuestion } from "../../shell/app-state.ts";
import { strings } from "../../strings.ts";
import { formatDate } from "./SessionRow.tsx";
import "./earlier-work.css";

const labels = strings.sessionFile.earlierWork;

export function EarlierWorkDialog({ copies, decide }: EarlierWorkQuestion): ReactElement {
	const app = useApp();
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<p>{labels.text(copies.length)}</p>
			<ul className="earlier-work">
				{copies.map(({ session, fileName, path, changedMs }) => (
					<li key={session}>
						<span>
							<bdi>{path ?? fileName}</bdi>
							<small className="soft">{labels.changed(formatDate(changedMs))}</small>
						</span>
						<button type="button" className="button" onClick={() => decide(session)}>
							{labels.continue}
						</button>
					</li>
				))}
			</ul>
			<div className="dialog-foot">
				<button type="button" className="button primary" onClick={() => decide(null)}>
					{labels.decline}
				</button>
			</div>
		</Dialog>
	);
}

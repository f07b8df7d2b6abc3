/** Dialog that writes marks into a gradebook CSV that the teacher downloaded from a learning platform. */
import { type ReactElement, useState } from "react";
import type { CallReply, CallRequest } from "../../../application/contract/calls.ts";
import { markingLimits, type Platform } from "../../../application/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { readFileText } from "../../state/file-text.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking.fill;

export function FillGradebookDialog({ gradebook }: { readonly gradebook: Platform }): ReactElement {
	const app = useApp();
	const [lastAttempt, setLastAttempt] = useState<{
		readonly file: File | null;
		readonly reply: CallReply<"marking.table">;
	} | null>(null);
	const [overwrite, setOverwrite] = useState(false);
	const [withoutAnswers, setWithoutAnswers] = useState(false);
	const { title, download, upload } = labels[gradebook];
	/** @param file the gradebook to fill; null creates a new one */
	const save = async (file: File | null, column: CallRequest<"marking.table">["column"] = null): Promise<void> => {
		setLastAttempt(null);
		// Clears the error of the previous file.
		app.openDialog({ kind: "fillGradebook", gradebook });
		try {
			if (!(await app.marking.save())) return;
			const assignment = app.marking.store.get().opened?.assignment ?? "";
			const fill = file && (await readFileText(file, markingLimits.windowFileBytes, "list"));
			const reply = await app.client.call("marking.table", {
				assignment,
				gradebook,
				fill,
				column,
				overwrite,
				withoutAnswers,
			});
			setLastAttempt({ file, reply });
			await app.marking.refresh();
			if (reply.kind === "exported" && reply.filled > 0) await app.save(reply.file.ticket);
		} catch (error) {
			app.fail(error, { isOfDialog: true });
		}
	};
	return (
		<Dialog title={title} onClose={() => app.openDialog(null)}>
			<ol className="fill-steps">
				<li>{download}</li>
				<li>
					<p>{labels.openHint}</p>
					<p>
						<label>
							<input type="checkbox" checked={overwrite} onChange={({ target }) => setOverwrite(target.checked)} />{" "}
							{labels.overwrite}
						</label>
					</p>
					{gradebook === "moodle" && (
						<p>
							<label>
								<input
									type="checkbox"
									checked={withoutAnswers}
									onChange={({ target }) => setWithoutAnswers(target.checked)}
								/>{" "}
								{labels.withoutAnswers}
							</label>
						</p>
					)}
					<PickButton
						label={labels.open}
						accept=".csv"
						isSingle
						onPick={([file]) => file !== undefined && void save(file)}
					/>
					<div role="status">
						{lastAttempt !== null && (
							<FillResult reply={lastAttempt.reply} selectColumn={(column) => void save(lastAttempt.file, column)} />
						)}
					</div>
				</li>
				<li>{upload}</li>
			</ol>
			<div className="dialog-foot">
				<button type="button" className="button quiet" onClick={() => void save(null)}>
					{labels.newFile}
				</button>
			</div>
		</Dialog>
	);
}

function FillResult({
	reply,
	selectColumn,
}: {
	readonly reply: CallReply<"marking.table">;
	selectColumn(column: string): void;
}): ReactElement {
	if (reply.kind === "askColumn")
		return (
			<div className="marking-actions">
				<strong>{labels.whichColumn}</strong>
				{reply.columns.map((column) => (
					<button key={column} type="button" className="button" onClick={() => selectColumn(column)}>
						{column}
					</button>
				))}
			</div>
		);
	return (
		<div className="marking-form">
			<strong>{reply.filled === 0 ? labels.noneFilled : labels.filled(reply.filled)}</strong>
			{reply.warnings.map((warning) => (
				<p key={warning} className="tone-warning">
					{warning}
				</p>
			))}
		</div>
	);
}

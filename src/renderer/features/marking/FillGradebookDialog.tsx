/** Dialog that saves marks for a learning platform: into a gradebook CSV that the teacher downloaded, or a new one. */
import { type ReactElement, useState } from "react";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { Gradebook } from "../../../teaching/marking/gradebooks.ts";
import { markingLimits } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { readFileBytes } from "../../state/file-text.ts";
import { strings } from "../../strings.ts";
import { AnswerRelease } from "./AnswerRelease.tsx";

const labels = strings.marking.fill;

const gradebooks = ["moodle", "moodle-gradebook", "canvas"] as const satisfies readonly Gradebook[];
type PlatformGradebook = (typeof gradebooks)[number];

export function FillGradebookDialog(): ReactElement {
	const app = useApp();
	const [gradebook, setGradebook] = useState<PlatformGradebook>(() => {
		const students = app.marking.store.get().opened?.results.students ?? [];
		return students.some(({ student }) => student.account?.platform === "canvas") ? "canvas" : "moodle";
	});
	const select = (selected: PlatformGradebook): void => {
		// Clears the error of the previous file.
		app.openDialog({ kind: "fillGradebook" });
		setGradebook(selected);
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<label className="field">
				<span>{labels.target}</span>
				<select
					className="select"
					value={gradebook}
					onChange={({ target }) => select(gradebooks[target.selectedIndex] ?? gradebook)}
				>
					{gradebooks.map((each) => (
						<option key={each} value={each}>
							{labels[each].name}
						</option>
					))}
				</select>
			</label>
			{gradebook !== "canvas" && <AnswerRelease />}
			<Steps key={gradebook} gradebook={gradebook} />
		</Dialog>
	);
}

function Steps({ gradebook }: { readonly gradebook: PlatformGradebook }): ReactElement {
	const app = useApp();
	const [lastAttempt, setLastAttempt] = useState<{
		readonly file: File | null;
		readonly reply: CallReply<"marking.table">;
	} | null>(null);
	const [overwrite, setOverwrite] = useState(false);
	/** @param file the gradebook to fill; null creates a new one */
	const save = async (file: File | null, column: CallRequest<"marking.table">["column"] = null): Promise<void> => {
		setLastAttempt(null);
		// Clears the error of the previous file.
		app.openDialog({ kind: "fillGradebook" });
		try {
			if (!(await app.marking.save())) return;
			const assignment = app.marking.store.get().opened?.assignment ?? "";
			const fill = file && (await readFileBytes(file, markingLimits.windowFileBytes));
			const reply = await app.client.call("marking.table", {
				assignment,
				gradebook,
				fill,
				column,
				overwrite,
			});
			setLastAttempt({ file, reply });
			await app.marking.refresh();
			if (reply.kind === "exported" && reply.filled > 0) await app.save(reply.file.ticket);
		} catch (error) {
			app.fail(error, { isOfDialog: true });
		}
	};
	const result = (
		<div role="status">
			{lastAttempt !== null && (
				<FillResult reply={lastAttempt.reply} selectColumn={(column) => void save(lastAttempt.file, column)} />
			)}
		</div>
	);
	if (gradebook === "moodle-gradebook")
		return (
			<ol className="fill-steps">
				<li>
					<p>{labels.noWorksheet}</p>
					<button type="button" className="button" onClick={() => void save(null)}>
						{labels.save}
					</button>
					{result}
				</li>
				<li>{labels[gradebook].upload}</li>
			</ol>
		);
	const { download, upload } = labels[gradebook];
	return (
		<>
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
					<PickButton
						label={labels.open}
						accept=".csv"
						isSingle
						onPick={([file]) => file !== undefined && void save(file)}
					/>
					{result}
				</li>
				<li>{upload}</li>
			</ol>
			<div className="dialog-foot">
				<button type="button" className="button quiet" onClick={() => void save(null)}>
					{labels.newFile}
				</button>
			</div>
		</>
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

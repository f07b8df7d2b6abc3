/** Asks which key continues, after an assignment was corrected on two computers. */
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import type { Dialog as DialogState } from "../../shell/app-state.ts";
import { strings } from "../../strings.ts";

const labels = strings.teaching.diverged;

export function DivergedKeyDialog({
	file,
	title,
	differences,
}: Extract<DialogState, { kind: "divergedKey" }>): ReactElement {
	const app = useApp();
	const renderButton = (master: "stored" | "opened"): ReactElement => (
		<button
			type="button"
			className="button"
			onClick={() => {
				app.openDialog(null);
				void app.attempt(app.teaching.openKey(file, master));
			}}
		>
			{labels.continueWith[master]}
		</button>
	);
	return (
		<Dialog title={labels.title} className="teaching-table" onClose={() => app.openDialog(null)}>
			<p>{labels.about(title)}</p>
			{differences.length > 0 && (
				<table>
					<thead>
						<tr>
							<td />
							<th scope="col">{labels.stored}</th>
							<th scope="col">{labels.opened}</th>
						</tr>
					</thead>
					<tbody>
						{differences.map(({ subject, master, other }) => (
							<tr key={subject}>
								<th scope="row">{subject}</th>
								<td>{master}</td>
								<td>{other}</td>
							</tr>
						))}
					</tbody>
				</table>
			)}
			<div className="dialog-foot">
				{renderButton("stored")}
				{renderButton("opened")}
			</div>
		</Dialog>
	);
}

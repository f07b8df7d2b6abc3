/** Shows the settings that a course's package needs on the learning platform. Does not claim that it was saved. */
import type { ReactElement } from "react";
import { platformAdvice, platformSettings } from "../../../teaching/course/platform-setup.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";

const labels = strings.publishing.setup;

export function PlatformSetupDialog({ onClose }: { onClose(): void }): ReactElement {
	return (
		<Dialog title={labels.title} className="teaching-table platform-setup" onClose={onClose}>
			<p>{platformAdvice.upload}</p>
			<table>
				<thead>
					<tr>
						{labels.columns.map((column) => (
							<th key={column}>{column}</th>
						))}
					</tr>
				</thead>
				<tbody>
					{platformSettings.map(([section, label, value, reason]) => (
						<tr key={label}>
							<td className="soft">{section}</td>
							<th scope="row">{label}</th>
							<td>{value}</td>
							<td className="soft">{reason}</td>
						</tr>
					))}
				</tbody>
			</table>
			{platformAdvice.notes.map((note) => (
				<p key={note}>{note}</p>
			))}
		</Dialog>
	);
}

/** Saves the marks as a table, for a learning platform, as feedback or as a backup. */
import { Download } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { Menu, MenuItem } from "../../parts/Menu.tsx";
import { strings } from "../../strings.ts";
import { FeedbackDialog } from "./FeedbackDialog.tsx";
import type { Marking } from "./state/marking.ts";

const labels = strings.marking;

interface SaveMenuProps {
	readonly marking: Marking;
	readonly assignment: string;
}

export function SaveMenu({ marking, assignment }: SaveMenuProps): ReactElement {
	const app = useApp();
	const [isFeedbackOpen, setFeedbackOpen] = useState(false);
	const saveFeedback = async (): Promise<void> => {
		if (await marking.save())
			await app.save((await app.client.call("marking.download", { assignment, kind: "feedback" })).file.ticket);
	};
	const saveTable = async ({ isWorkbook }: { readonly isWorkbook: boolean }): Promise<void> => {
		if (!(await marking.save())) return;
		const reply = await app.client.call("marking.table", {
			assignment,
			gradebook: "table",
			fill: null,
			column: null,
			overwrite: false,
			isWorkbook,
		});
		if (reply.kind !== "exported") return;
		if (reply.warnings.length > 0) marking.setWarnings(reply.warnings);
		await app.save(reply.file.ticket);
	};
	const button = (
		<>
			<Download aria-hidden="true" /> {labels.save}
		</>
	);
	return (
		<>
			<Menu button={button} className="button" hasChevron={false}>
				<MenuItem label={labels.workbook} onSelect={() => void app.attempt(saveTable({ isWorkbook: true }))} />
				<MenuItem label={labels.csv} onSelect={() => void app.attempt(saveTable({ isWorkbook: false }))} />
				<MenuItem label={labels.fill.menuItem} onSelect={() => app.openDialog({ kind: "fillGradebook" })} />
				<MenuItem label={labels.feedback.menuItem} onSelect={() => setFeedbackOpen(true)} />
				<MenuItem
					label={strings.teaching.saveBackup}
					hint={strings.merging.sharingHint}
					onSelect={app.teaching.backupAction(assignment).perform}
				/>
			</Menu>
			{isFeedbackOpen && (
				<FeedbackDialog onSave={() => void app.attempt(saveFeedback())} onClose={() => setFeedbackOpen(false)} />
			)}
		</>
	);
}

/** Saves tables, feedback and the key, or removes the marking from this computer. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { Download } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { CallRequest } from "../../../application/contract/calls.ts";
import type { Gradebook } from "../../../application/marking/gradebooks.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import type { Marking } from "./state/marking.ts";

const labels = strings.marking;
const gradebooks = ["table", "canvas", "moodle", "moodle-gradebook"] as const satisfies readonly Gradebook[];
const downloads = ["feedback", "feedbackWithoutAnswers", "reconciliation"] as const;

type TableOptions = Pick<CallRequest<"marking.table">, "withoutAnswers" | "isWorkbook">;

export function SaveMenu({
	marking,
	assignment,
}: {
	readonly marking: Marking;
	readonly assignment: string;
}): ReactElement {
	const app = useApp();
	const [isRemoving, setRemoving] = useState(false);
	const download = async (kind: (typeof downloads)[number]): Promise<void> => {
		if (await marking.save())
			await app.save((await app.client.call("marking.download", { assignment, kind })).file.ticket);
	};
	const saveTable = async (gradebook: Gradebook, options: TableOptions = {}): Promise<void> => {
		if (gradebook === "moodle" || gradebook === "canvas") return app.openDialog({ kind: "fillGradebook", gradebook });
		if (!(await marking.save())) return;
		const reply = await app.client.call("marking.table", {
			assignment,
			gradebook,
			fill: null,
			column: null,
			overwrite: false,
			...options,
		});
		if (reply.kind !== "exported") return;
		if (reply.warnings.length > 0) marking.setWarnings(reply.warnings);
		await app.save(reply.file.ticket);
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger asChild>
				<button type="button" className="button">
					<Download aria-hidden="true" /> {labels.save}
				</button>
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end" collisionPadding={8}>
					<Menu.Item className="menu-item" onSelect={() => void app.attempt(saveTable("table", { isWorkbook: true }))}>
						{labels.workbook}
					</Menu.Item>
					{gradebooks.map((gradebook) => (
						<Menu.Item key={gradebook} className="menu-item" onSelect={() => void app.attempt(saveTable(gradebook))}>
							{labels.gradebooks[gradebook]}
						</Menu.Item>
					))}
					<Menu.Item
						className="menu-item"
						onSelect={() => void app.attempt(saveTable("moodle-gradebook", { withoutAnswers: true }))}
					>
						{labels.gradebookWithoutAnswers}
					</Menu.Item>
					{downloads.map((kind) => (
						<Menu.Item key={kind} className="menu-item" onSelect={() => void app.attempt(download(kind))}>
							{labels.downloads[kind]}
						</Menu.Item>
					))}
					<Menu.Item className="menu-item" onSelect={app.teaching.backupAction(assignment).perform}>
						{strings.teaching.saveBackup}
					</Menu.Item>
					<Menu.Item className="menu-item" onSelect={() => setRemoving(true)}>
						{labels.remove}
					</Menu.Item>
				</Menu.Content>
			</Menu.Portal>
			{isRemoving && (
				<ConfirmDialog
					{...labels.confirmRemove}
					onConfirm={() => void app.attempt(marking.remove())}
					onClose={() => setRemoving(false)}
				/>
			)}
		</Menu.Root>
	);
}

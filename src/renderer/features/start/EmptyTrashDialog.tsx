/** Asks for confirmation before the library's trash is emptied. */
import type { ReactElement } from "react";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";

const labels = strings.library;

export function EmptyTrashDialog({
	sessions,
	bytes,
}: {
	readonly sessions: number;
	readonly bytes: number;
}): ReactElement {
	const app = useApp();
	const emptyTrash = async (): Promise<void> => {
		if ((await app.attempt(app.client.call("sessions.emptyTrash", {}))) !== undefined)
			app.notify("note", labels.emptied);
	};
	return (
		<ConfirmDialog
			title={labels.confirmTitle}
			text={labels.confirmText(sessions, bytes)}
			confirmLabel={labels.confirm}
			onConfirm={() => void emptyTrash()}
			onClose={() => app.openDialog(null)}
		/>
	);
}

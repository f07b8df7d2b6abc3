/** Asks for confirmation before the library's trash is emptied. */
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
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
	const close = (): void => app.openDialog(null);
	const emptyTrash = async (): Promise<void> => {
		close();
		if ((await app.attempt(app.client.call("sessions.emptyTrash", {}))) !== undefined)
			app.notify("note", labels.emptied);
	};
	return (
		<Dialog title={labels.confirmTitle} onClose={close}>
			<p>{labels.confirmText(sessions, bytes)}</p>
			<div className="dialog-foot">
				<button type="button" className="button" onClick={close}>
					{strings.app.cancel}
				</button>
				<button type="button" className="button primary" onClick={() => void emptyTrash()}>
					{labels.confirm}
				</button>
			</div>
		</Dialog>
	);
}

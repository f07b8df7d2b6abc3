/** The library's size, and the buttons that free space. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { EmptyTrashButton } from "./EmptyTrashDialog.tsx";

const labels = strings.library;
/** More free space than this is of no interest. */
const freeBytesShownMax = 1e9;

export function LibraryUsage(): ReactElement {
	const app = useApp();
	const [usage, setUsage] = useState<CallReply<"sessions.usage">>();
	useEffect(() => {
		let latestRequestId = 0;
		const refresh = async (): Promise<void> => {
			const requestId = ++latestRequestId;
			const reply = await app.attempt(app.client.call("sessions.usage", {}));
			if (requestId === latestRequestId) setUsage(reply);
		};
		void refresh();
		return app.client.on("library", () => void refresh());
	}, [app]);
	if (usage === undefined) return <div className="library-usage" />;
	const { sessionBytes, markingBytes, trashBytes, trashedSessions, freeBytes } = usage;
	return (
		<div className="library-usage">
			<span>{labels.sessionsSize(sessionBytes)}</span>
			{markingBytes > 0 && <span>{labels.markingSize(markingBytes)}</span>}
			{trashedSessions > 0 && <span>{labels.trashSize(trashBytes)}</span>}
			{freeBytes !== null && freeBytes < freeBytesShownMax && <span>{labels.freeSize(freeBytes)}</span>}
			{sessionBytes > 0 && (
				<button type="button" className="button" onClick={() => app.openDialog({ kind: "oldRuns" })}>
					{labels.oldRuns.open}
				</button>
			)}
			{trashedSessions > 0 && <EmptyTrashButton />}
		</div>
	);
}

/** The library's size, and the button that empties its trash. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../application/contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";

const labels = strings.library;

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
	const { sessionBytes, markingBytes, trashBytes, trashedSessions } = usage;
	return (
		<div className="library-usage">
			<span>{labels.sessionsSize(sessionBytes)}</span>
			{markingBytes > 0 && <span>{labels.markingSize(markingBytes)}</span>}
			{trashedSessions > 0 && (
				<>
					<span>{labels.trashSize(trashBytes)}</span>
					<button
						type="button"
						className="button"
						onClick={() => app.openDialog({ kind: "emptyTrash", sessions: trashedSessions, bytes: trashBytes })}
					>
						{labels.emptyTrash}
					</button>
				</>
			)}
		</div>
	);
}

/** Stands in for content that needs a repeat of the run, in a session that this version cannot repeat. */
import type { ReactElement } from "react";
import { useApp, useRunState } from "../../../parts/context.ts";
import { runAgainAction } from "../state/outdated-session.ts";

export function RunAgainNote({ text, className }: { readonly text: string; readonly className: string }): ReactElement {
	const run = useRunState((state) => state.run);
	const { label, perform } = runAgainAction(useApp(), run);
	return (
		<p className={className} role="status">
			{text}{" "}
			<button type="button" className="overview-link" onClick={perform}>
				{label}
			</button>
		</p>
	);
}

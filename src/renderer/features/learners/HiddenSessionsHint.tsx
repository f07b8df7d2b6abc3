/** Tells a returning student why their sessions are not listed yet. */
import type { ReactElement } from "react";
import { ownerIdOf } from "../../../contract/learner-names.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

export function HiddenSessionsHint(): ReactElement | null {
	const app = useApp();
	const mayHaveSessions = useStore(
		app.learners.store,
		({ current, all }) => current === null && all.some((learner) => ownerIdOf(learner) !== null),
	);
	if (!mayHaveSessions) return null;
	return (
		<p className="soft">
			{strings.learner.hiddenSessions}{" "}
			<button type="button" className="button" onClick={() => app.openDialog({ kind: "learner" })}>
				{strings.learner.selectName}
			</button>
		</p>
	);
}

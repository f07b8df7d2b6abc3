/** The button for the report of a lab's real outage. */
import { BookOpen } from "lucide-react";
import type { ReactElement } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";

export function LabLinks(): ReactElement | null {
	const { store } = useApp();
	const { plan, panels } = useRun();
	const isOutage = useStore(store, ({ labs }) => labs.find(({ id }) => id === plan.labId)?.topic === "real-outages");
	if (!isOutage) return null;
	return (
		<button type="button" className="button" onClick={() => panels.setSide("guide")}>
			<BookOpen aria-hidden="true" /> {strings.guide.happened}
		</button>
	);
}

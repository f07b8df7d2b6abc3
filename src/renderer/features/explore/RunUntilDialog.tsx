/** Asks for the time until which a run plays. */
import type { ReactElement } from "react";
import { tryParseDurationUs } from "../../../shared/units.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { PromptDialog } from "../../parts/PromptDialog.tsx";
import { strings } from "../../strings.ts";

export function RunUntilDialog(): ReactElement {
	const app = useApp();
	const run = useRun();
	return (
		<PromptDialog
			title={strings.transport.runUntil}
			submitLabel={strings.transport.run}
			label={strings.transport.untilTime}
			hint={strings.transport.untilTimeHint}
			initial="6s"
			isValid={(text) => (tryParseDurationUs(text) ?? -1) >= 0}
			onSubmit={(text) => {
				app.openDialog(null);
				void run.runUntil({ untilUs: tryParseDurationUs(text) ?? 0, waitFor: null });
			}}
		/>
	);
}

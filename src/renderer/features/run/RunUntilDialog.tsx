/** Asks for the time until which a run plays. */
import type { ReactElement } from "react";
import { isEndless } from "../../../shared/plan/free-play.ts";
import { tryParseRunTimeUs } from "../../../shared/time-text.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { PromptDialog } from "../../parts/PromptDialog.tsx";
import { strings } from "../../strings.ts";
import { horizonUs } from "./state/run-state.ts";

export function RunUntilDialog(): ReactElement {
	const app = useApp();
	const run = useRun();
	return (
		<PromptDialog
			title={strings.transport.runUntil}
			submitLabel={strings.transport.run}
			label={strings.transport.runUntil}
			hint={strings.transport.untilTimeHint}
			initial={isEndless(run.plan) ? formatDurationUs(horizonUs(run.state)) : "6s"}
			isValid={(text) => tryParseRunTimeUs(text) !== undefined}
			onSubmit={(text) => {
				app.openDialog(null);
				const untilUs = tryParseRunTimeUs(text) ?? 0;
				// A run cannot play up to a time that it has passed.
				if (untilUs < run.state.run.virtualUs) run.seek(untilUs);
				else void run.runUntil({ untilUs, waitFor: null });
			}}
		/>
	);
}

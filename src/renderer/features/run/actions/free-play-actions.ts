/** Performs the actions of free play, and offers free play to a user who acts on a run that has ended. */

import type { Point } from "../../../../drawing/geometry/points.ts";
import type { FreePlayAction } from "../../../../shared/plan/free-play.ts";
import type { AppController } from "../../../app/app-controller.ts";
import type { Notice } from "../../../state/notices.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import { canOmitFaults } from "../state/commands/run-commands.ts";
import type { RunController } from "../state/run-controller.ts";
import { isAtEnd } from "../state/run-state.ts";
import { resolveLabAction } from "./lab-actions.ts";

const labels = strings.freePlay;

export function performLabAction(app: AppController, run: RunController, action: FreePlayAction, at?: Point): void {
	const command = resolveLabAction(action, run.state);
	if ("line" in command) void run.command(command.line, at);
	else app.showRejection(sentence(command.disabledReason), at);
}

/** Free play leaves out the scenario, which not every run can. */
export const canPlayFreely = (run: RunController): boolean => canOmitFaults(run.state);

/** The armed tool comes along, so that the user can go on where they were. */
function freePlayButton(app: AppController): Notice["action"] {
	const perform = async (): Promise<void> => {
		const { current } = app.state;
		if (current === null) return;
		const { tool } = current.selection;
		await app.freePlay.switchTo("freePlay", current);
		app.state.current?.selection.arm(tool);
	};
	return { label: labels.start, perform: () => void perform() };
}

/** Answers a tool that is used at the end of a run. */
export function rejectAtEnd(app: AppController, run: RunController, at: Point): void {
	if (canPlayFreely(run)) app.showRejection(labels.ended, at, freePlayButton(app));
	else app.showRejection(sentence(strings.faultTools.refusals.goBack), at);
}

/** Sends the command of a menu or a key. At the end of a scenario it goes into a branch, where little may happen. */
export async function commandOrOffer(
	app: AppController,
	run: RunController,
	lines: string | readonly string[],
	at?: Point,
): Promise<void> {
	const isBeyondEnd = isAtEnd(run.state) && canPlayFreely(run) && run.plan.freePlay === undefined;
	if (!(await run.command(lines, at)) || !isBeyondEnd) return;
	const details = { advice: labels.beyondEndAdvice, action: freePlayButton(app), runId: app.state.current?.id };
	app.notify("note", labels.beyondEnd, details);
}

/** Shows another branch of the displayed session. A user who was watching is offered to watch that one. */
import type { AppController } from "../../../app/app-controller.ts";
import type { RunController } from "../state/run-controller.ts";

export async function openBranch(app: AppController, run: RunController, branch: number): Promise<void> {
	const { mode } = run.state;
	const { session } = run.state.run;
	await app.openSession(session, branch);
	const opened = app.state.current;
	if (mode !== "watching" || opened === run || opened?.state.run.session !== session) return;
	if (opened.canAdvance) await opened.pause();
	opened.watch.offer(0);
}

/** The part of `AppController` that its sub-controllers depend on. Types only. */

import type { CallRequest } from "../../contract/calls.ts";
import type { Learners } from "../features/learners/state/learner.ts";
import type { ActionQueue } from "../features/run/state/commands/action-queue.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import type { RunHost } from "../features/run/state/run-host.ts";
import type { StoredRuns } from "../features/start/state/stored-runs.ts";
import type { RunView } from "../state/contract-types.ts";
import type { Store } from "../state/store.ts";
import type { AppState, Dialog } from "./app-state.ts";

export interface AppHost extends RunHost {
	readonly store: Store<AppState>;
	readonly state: AppState;
	readonly actions: ActionQueue<RunController>;
	readonly learners: Learners;
	readonly storedRuns: StoredRuns;
	openDialog(dialog: Dialog | null): void;
	start(request: CallRequest<"runs.start">): Promise<RunView | undefined>;
	openRun(run: RunView, atUs?: number): Promise<void>;
	openSession(session: string, branch?: number): Promise<void>;
	leaveRun(): void;
	goHome(page?: AppState["page"]): void;
}

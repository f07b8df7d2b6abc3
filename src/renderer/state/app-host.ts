/** The part of `AppController` that its sub-controllers depend on. Types only. */
import type { AppState, Dialog } from "./app-state.ts";
import type { RunView } from "./contract-types.ts";
import type { Learners } from "./learner.ts";
import type { RunHost } from "./run-host.ts";
import type { Store } from "./store.ts";
import type { StoredRuns } from "./stored-runs.ts";

export interface AppHost extends RunHost {
	readonly store: Store<AppState>;
	readonly state: AppState;
	readonly learners: Learners;
	readonly storedRuns: StoredRuns;
	openDialog(dialog: Dialog | null): void;
	openRun(run: RunView): Promise<void>;
	leaveRun(): void;
	goHome(page?: AppState["page"]): void;
}

/** Opens, closes and swaps the second run of a side-by-side comparison. No rendering. */

import { RunComparison } from "../features/explore/state/run-comparison.ts";
import { RunController } from "../features/explore/state/run-controller.ts";
import type { AppHost } from "./app-host.ts";
import { comparisonStages } from "./app-state.ts";

export class ComparisonController {
	readonly #app: AppHost;

	constructor(app: AppHost) {
		this.#app = app;
	}

	/** Shows another branch or session next to the current run. */
	async open(session: string, branch: number): Promise<void> {
		const { current } = this.#app.state;
		if (current === null) return;
		const run = await this.#app.storedRuns.open(session, branch);
		const other = run === undefined ? undefined : await this.#app.attempt(RunController.open(this.#app, run));
		if (other === undefined) return;
		if (this.#app.state.current !== current) {
			other.close();
			return;
		}
		this.close();
		this.#app.store.set({ beside: new RunComparison(current, other), dialog: null });
		if (!comparisonStages.includes(current.state.stage)) current.setStage("split");
	}

	close(): void {
		this.#app.state.beside?.close();
		this.#app.store.set({ beside: null });
	}

	/** Makes the second run the current one, and vice versa. */
	async swap(): Promise<void> {
		const { beside } = this.#app.state;
		if (beside === null) return;
		const { session, branch } = beside.current.state.run;
		await this.#app.openRun(beside.other.state.run);
		await this.open(session, branch);
	}
}

/** Records a run of real programs, and asks for the lines of its steps as the window does. */
import type { StepPlace } from "../../../src/contract/line-views.ts";
import { OpenLogs } from "../../../src/main/log-queries/open-logs.ts";
import type { ScanContext } from "../../../src/main/log-queries/sliced-scan.ts";
import { ProgramLines } from "../../../src/main/log-queries/steps/program-lines.ts";
import { StepIndex, type StepSpan } from "../../../src/main/log-queries/steps/step-index.ts";
import type { TraceLimits } from "../../../src/main/log-queries/steps/traced-branch.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { TempFolder } from "../temp-folder.ts";
import { ProgramRecording } from "./program-session.ts";

export const placeOf = ({ node, atUs, index }: StepSpan): StepPlace => ({ node, atUs, index });

export class TracedRun {
	readonly context: ScanContext;
	readonly index: StepIndex;
	readonly lines: ProgramLines;
	readonly #folder = new TempFolder();
	readonly #logs = new OpenLogs(registry);

	constructor(plan: Plan, { seed = 1, limits }: { readonly seed?: number; readonly limits?: TraceLimits } = {}) {
		const location = new ProgramRecording(this.#folder.file("run.quorate"), plan, "full", registry, seed).finish();
		this.context = { log: () => this.#logs.open(location), sliceEvents: 10_000, yieldControl: async () => {} };
		this.index = new StepIndex(plan);
		this.index.advance(this.context.log(), Number.POSITIVE_INFINITY);
		this.lines = new ProgramLines({ plan, registry, index: this.index, problem: null, limits });
	}

	close(): void {
		this.lines.close();
		this.#logs.close();
		this.#folder.remove();
	}
}

import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { LabRun } from "../../../src/main/run/lab-run.ts";
import type { PreparedLab } from "../../../src/main/run/options.ts";
import type { FromCluster, RunOutcome, RunTask } from "../../../src/main/simulation/cluster-protocol.ts";
import { registry } from "../../../src/os/registry.ts";

/** Starts a run on a real thread, collects its messages and lets tests wait for them. */
export class RunObserver {
	readonly messages: FromCluster[] = [];
	readonly watchdogCommands: string[] = [];
	readonly run: LabRun;
	#waiters: {
		readonly matches: (message: FromCluster) => boolean;
		readonly resolve: (message: FromCluster) => void;
	}[] = [];

	/** @param onHalt called during a watchdog restart, between the old thread's exit and the new one's start */
	constructor(task: RunTask, onHalt: (run: LabRun) => void = () => {}) {
		this.run = new LabRun(task, {
			onWatchdogHalt: (line) => {
				this.watchdogCommands.push(line);
				onHalt(this.run);
			},
			onMessage: (message) => {
				this.messages.push(message);
				const matched = this.#waiters.filter(({ matches }) => matches(message));
				this.#waiters = this.#waiters.filter((waiter) => !matched.includes(waiter));
				for (const { resolve } of matched) resolve(message);
			},
		});
	}

	/** The next message of a kind. */
	next<K extends FromCluster["kind"]>(kind: K): Promise<Extract<FromCluster, { readonly kind: K }>> {
		return new Promise((resolve) => {
			this.#waiters.push({
				matches: (message) => message.kind === kind,
				resolve: (message) => resolve(message as Extract<FromCluster, { readonly kind: K }>),
			});
		});
	}
}

/** The digest of the same run on a bare kernel. */
export function referenceDigest(
	{ plan }: PreparedLab,
	commands: RunOutcome["commands"],
	untilUs = plan.untilUs,
): string {
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry), commands });
	kernel.advance({ untilUs });
	return kernel.log.digest();
}

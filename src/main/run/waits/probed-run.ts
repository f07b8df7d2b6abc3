/** Repeats a run on this thread with wrapped sandboxes, to learn what its events do not record. */
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import type { EventObserver } from "../../../core/log-sink.ts";
import type { OpenSandbox, SandboxEngine, SandboxEngines } from "../../../core/sandbox/sandbox-engine.ts";
import type { HeadlessRun } from "../../../engine/run/headless-run.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { runsProcess } from "../../../shared/projection/program-nodes.ts";
import { engineContext } from "../engine-context.ts";
import { mayHang } from "../state-replay.ts";
import { traceScripts } from "./traced-scripts.ts";

const windowsPerSlice = 64;

export interface FailedRun extends Pick<HeadlessRun, "plan" | "seed" | "commands"> {
	readonly endUs: number;
	/** Called between slices of work. @throws QuorateError `cancelled` */
	readonly yieldControl?: () => Promise<void>;
}

export interface Probe {
	/** Called for each start of a script. */
	wrap(sandbox: OpenSandbox): OpenSandbox;
	/** JavaScript then records where it waits. */
	readonly isTraced?: boolean;
	readonly observer?: EventObserver | undefined;
	/** Ascending. `sample` is called before the events at each of these times. */
	readonly timesUs?: readonly number[];
	sample?(): void;
	/** Called at the end of the run, while its nodes can still be inspected. */
	readonly onEnd?: ((kernel: Kernel) => void) | undefined;
}

export function canProbe(plan: Plan): boolean {
	const hasScript = plan.programs?.some(({ wasm }) => wasm === undefined) === true;
	return hasScript && !plan.nodes.some(runsProcess) && !mayHang(plan, engineContext.services.registry);
}

function wrappedEngines({ wrap, isTraced = false }: Probe): SandboxEngines {
	const { javascript, python, module, process } = engineContext.sandbox;
	const wrapping = (engine: SandboxEngine): SandboxEngine => ({ open: (...args) => wrap(engine.open(...args)) });
	return {
		module,
		process,
		python: (...args) => wrapping(python(...args)),
		javascript: () =>
			wrapping({
				open: (scripts, options) => javascript().open(isTraced ? traceScripts(scripts) : scripts, options),
			}),
	};
}

/** Runs to `run.endUs`. @returns the digest @throws SandboxFailure */
export async function runProbed(run: FailedRun, probe: Probe): Promise<string> {
	const { plan, seed, commands = [], endUs, yieldControl } = run;
	const { services, sha256 } = engineContext;
	const executor = new InlineExecutor(services.registry, { sandbox: wrappedEngines(probe) });
	try {
		const kernel = new Kernel({ plan, seed, commands, executor, sha256 });
		if (probe.observer !== undefined) kernel.log.observe(probe.observer);
		const advance = async (untilUs: number): Promise<void> => {
			while (kernel.advance({ untilUs, windowsMax: windowsPerSlice }) !== "until") await yieldControl?.();
		};
		for (const atUs of probe.timesUs ?? []) {
			await advance(atUs);
			probe.sample?.();
		}
		await advance(endUs);
		probe.onEnd?.(kernel);
		return kernel.log.digest();
	} finally {
		executor.close();
	}
}

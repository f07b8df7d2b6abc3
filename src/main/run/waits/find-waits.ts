/**
 * Repeats a failed run to find where its programs wait: first unchanged, to select a request and a time, and then with
 * JavaScript traced. The marked run thus spends no fuel on it. If tracing changes the events, nothing is reported.
 */
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import {
	type OpenSandbox,
	type SandboxEngine,
	type SandboxEngines,
	SandboxFailure,
} from "../../../core/sandbox/sandbox-engine.ts";
import type { HeadlessRun } from "../../../engine/run/headless-run.ts";
import type { GuestInput, StartInfo } from "../../../os/program/protocol.ts";
import type { Citations } from "../../../shared/check/violation.ts";
import { type WaitNote, waitNotesMax } from "../../../shared/check/wait-note.ts";
import {
	findAbandonedCall,
	findOverdueRequest,
	type OverdueRequest,
} from "../../../shared/overview/overdue-request.ts";
import { runsProcess } from "../../../shared/projection/program-nodes.ts";
import { ProgramTraffic } from "../../../shared/projection/program-traffic.ts";
import { engineContext } from "../engine-context.ts";
import { mayHang } from "../state-replay.ts";
import { traceScripts } from "./traced-scripts.ts";
import { describeRequest, describeUnread, type NodeWaits, peekWaits } from "./wait-notes.ts";

const windowsPerSlice = 64;
/** At its deadline alone, a slow handler can be at a line where it waits only briefly. */
const sampleCount = 7;
const unreadFirstMax = waitNotesMax / 2;

interface FailedRun extends Pick<HeadlessRun, "plan" | "seed" | "commands"> {
	readonly endUs: number;
	/** Called between slices of work. @throws QuorateError `cancelled` */
	readonly yieldControl?: () => Promise<void>;
}

interface RerunOptions {
	/** Ascending. */
	readonly timesUs: readonly number[];
	/** Given for the unchanged rerun. The other one traces JavaScript. */
	readonly traffic?: ProgramTraffic;
}

type Rerun = { readonly samples: readonly (readonly NodeWaits[])[]; readonly digest: string };

/** Engines that keep the running programs of the API in `running`. */
function probingEngines(running: Map<OpenSandbox, StartInfo>, isTraced: boolean): SandboxEngines {
	const watch = (sandbox: OpenSandbox): OpenSandbox => ({
		call(input) {
			const [, , event] = JSON.parse(input) as GuestInput;
			if (event[0] === "start") running.set(sandbox, event[1]);
			if (event[0] === "stdin") running.delete(sandbox);
			return sandbox.call(input);
		},
		peek: (input) => sandbox.peek(input),
		close() {
			running.delete(sandbox);
			sandbox.close();
		},
	});
	const { javascript, python, module } = engineContext.sandbox;
	const watching = (engine: SandboxEngine): SandboxEngine => ({ open: (...args) => watch(engine.open(...args)) });
	return {
		module,
		python: (...args) => watching(python(...args)),
		javascript: (version) =>
			watching({
				open: (scripts, options) => javascript(version).open(isTraced ? traceScripts(scripts) : scripts, options),
			}),
	};
}

/** Runs to `run.endUs`, and asks the programs for their waits before the events at each of the times. */
async function rerun(run: FailedRun, { timesUs, traffic }: RerunOptions): Promise<Rerun> {
	const { plan, seed, commands = [], endUs, yieldControl } = run;
	const { services, sha256 } = engineContext;
	const running = new Map<OpenSandbox, StartInfo>();
	const executor = new InlineExecutor(services.registry, { sandbox: probingEngines(running, traffic === undefined) });
	try {
		const kernel = new Kernel({ plan, seed, commands, executor, sha256 });
		if (traffic !== undefined) kernel.log.observe(traffic);
		const advance = async (untilUs: number): Promise<void> => {
			while (kernel.advance({ untilUs, windowsMax: windowsPerSlice }) !== "until") await yieldControl?.();
		};
		const samples: (readonly NodeWaits[])[] = [];
		for (const atUs of timesUs) {
			await advance(atUs);
			samples.push([...running].flatMap(([sandbox, info]) => peekWaits(sandbox, info, plan.programs ?? []) ?? []));
		}
		await advance(endUs);
		return { samples, digest: kernel.log.digest() };
	} finally {
		executor.close();
	}
}

const sampleTimesUs = ({ arrivedUs, atUs }: OverdueRequest): readonly number[] =>
	Array.from(
		{ length: sampleCount },
		(_, index) => arrivedUs + Math.ceil(((atUs - arrivedUs) * (index + 1)) / sampleCount),
	);

/** Empty if the run cannot be repeated. @param citations of the failed check */
export async function findWaits(failed: FailedRun, citations: Citations): Promise<readonly WaitNote[]> {
	const { plan } = failed;
	const hasScript = plan.programs?.some(({ wasm }) => wasm === undefined) === true;
	if (!hasScript || plan.nodes.some(runsProcess) || mayHang(plan, engineContext.services.registry)) return [];
	const violationUs = Math.min(failed.endUs, citations.untilUs ?? failed.endUs);
	const run = { ...failed, endUs: Math.min(failed.endUs, violationUs + 1) };
	const traffic = new ProgramTraffic(plan);
	try {
		const plain = await rerun(run, { timesUs: [violationUs], traffic });
		const unread = describeUnread(plain.samples.flat(), violationUs);
		const request = findOverdueRequest(traffic, citations) ?? findAbandonedCall(traffic, violationUs);
		if (request === null) return unread.slice(0, waitNotesMax);
		const traced = await rerun(run, { timesUs: sampleTimesUs(request) });
		const waits = traced.digest === plain.digest ? describeRequest(traced.samples, request) : [];
		// An exception usually explains the wait.
		return [...unread.slice(0, unreadFirstMax), ...waits].slice(0, waitNotesMax);
	} catch (error) {
		if (error instanceof SandboxFailure) return [];
		throw error;
	}
}

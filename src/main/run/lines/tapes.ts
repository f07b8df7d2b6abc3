/**
 * Records the calls of each sandbox while a `StateReplay` repeats a run. A sandbox is a function of its inputs, so a tape
 * repeats one start of one program without the kernel and the other nodes.
 */
import type { SandboxResult, SandboxScript } from "../../../core/sandbox/sandbox-api.ts";
import type { OpenSandbox, SandboxEngine, SandboxEngines } from "../../../core/sandbox/sandbox-engine.ts";
import type { GuestInput } from "../../../os/program/protocol.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { LogPoint } from "../../session-store/log-location.ts";
import type { StateRecorder } from "../state-history.ts";

export interface TapeCall extends Pick<SandboxResult, "output"> {
	readonly input: string;
	/** A limit or an error outside any handler has ended the call early. */
	readonly isStopped: boolean;
}

export interface Tape {
	readonly node: number;
	readonly scripts: readonly SandboxScript[];
	readonly calls: TapeCall[];
	/** For each call, the node's latest event after its handler. Ascending. */
	readonly points: LogPoint[];
	/** The program has stopped, so no call follows. */
	isEnded: boolean;
	/** Opens a sandbox like the real one, but with the higher limits of a trace. */
	open(scripts: readonly SandboxScript[]): OpenSandbox;
}

/** The approximate memory of a call without its texts. */
const callOverheadChars = 200;

export class Tapes implements StateRecorder {
	/** In the order of their starts. */
	readonly list: Tape[] = [];
	readonly #plan: Plan;
	readonly #charsMax: number;
	#chars = 0;
	#fullAtUs = Number.POSITIVE_INFINITY;
	readonly #latestByNode = new Map<number, Tape>();

	constructor(plan: Plan, charsMax: number) {
		this.#plan = plan;
		this.#charsMax = charsMax;
	}

	/** Whether the limit on memory has left out calls at or before this time. */
	isFullBy(atUs: number): boolean {
		return atUs >= this.#fullAtUs;
	}

	/** The engines for the replay. */
	recording(engines: SandboxEngines): SandboxEngines {
		return {
			module: engines.module,
			process: engines.process,
			python: () => this.#recordingEngine(engines.python()),
			javascript: () => this.#recordingEngine(engines.javascript()),
		};
	}

	/** Called after each handler, which made the calls that have no point yet. */
	add(node: number, point: LogPoint): void {
		const tape = this.#latestByNode.get(node);
		while (tape !== undefined && tape.points.length < tape.calls.length) {
			tape.points.push({ atUs: point.atUs, index: Math.max(point.index, tape.points.at(-1)?.index ?? -1) });
		}
		if (this.#chars > this.#charsMax) this.#fullAtUs = Math.min(this.#fullAtUs, point.atUs);
	}

	canExtendAt = (): boolean => true;
	covers = (): boolean => true;
	beginPeriod(): void {}
	extendTo(): void {}

	#recordingEngine(engine: SandboxEngine): SandboxEngine {
		return {
			open: (scripts, options) => {
				const traced = { sandboxCount: options.sandboxCount, nowUs: () => 0, isTraced: true };
				return this.#record(engine.open(scripts, options), { scripts, open: (other) => engine.open(other, traced) });
			},
		};
	}

	#record(sandbox: OpenSandbox, program: Pick<Tape, "scripts" | "open">): OpenSandbox {
		let tape: Tape | undefined;
		return {
			call: (input) => {
				const result = sandbox.call(input);
				if (this.#chars > this.#charsMax) return result;
				const { output, stop } = result;
				tape ??= this.#begin(input, program);
				tape.calls.push({ input, output, isStopped: stop !== null });
				this.#chars += output.reduce((sum, { length }) => sum + length, input.length + callOverheadChars);
				return result;
			},
			peek: (input) => sandbox.peek(input),
			close() {
				if (tape !== undefined) tape.isEnded = true;
				sandbox.close();
			},
		};
	}

	#begin(startInput: string, program: Pick<Tape, "scripts" | "open">): Tape {
		const [, , event] = JSON.parse(startInput) as GuestInput;
		const node = this.#plan.nodes.findIndex(({ name }) => event[0] === "start" && name === event[1].id);
		const tape: Tape = { ...program, node, calls: [], points: [], isEnded: false };
		this.list.push(tape);
		this.#latestByNode.set(node, tape);
		return tape;
	}
}

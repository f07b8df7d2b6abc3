/**
 * Answers `log.step` and `log.stepChange` for one branch. Caches the steps' positions and one replay for each, which
 * later queries continue.
 */

import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { EventPlace, StepReply } from "../../../contract/step-views.ts";
import type { ServiceRegistry } from "../../../core/node-api.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { programService } from "../../../shared/program/program.ts";
import { runsModule, runsOnlyModules, runsProcess } from "../../../shared/projection/program-nodes.ts";
import { externalCommands } from "../../run/external-commands.ts";
import { historyCharsMaxDefault, type NodeState, StateHistory } from "../../run/state-history.ts";
import {
	isReplayFailure,
	mayHang,
	type ReplayOptions,
	type ReplaySubject,
	StateReplay,
} from "../../run/state-replay.ts";
import { atUsOf, type LogPoint, nodeOf, type OpenLog } from "../../session-store/log-location.ts";
import { eventAt } from "../causality.ts";
import type { ScanContext } from "../sliced-scan.ts";
import { toBoundedJson } from "./bounded-json.ts";
import { type ChangeRequest, ChangeSearch } from "./change-search.ts";
import { ProgramLines } from "./program-lines.ts";
import { readStep } from "./step-details.ts";
import { countUpTo, StepIndex, type StepSpan, stepKindIds } from "./step-index.ts";

export type StepRequest = Omit<CallRequest<"log.step">, "runId">;

export interface ProgramStepsOptions {
	/**
	 * States are recorded for this many steps before a requested one, so that stepping back rarely needs another replay.
	 * A step takes five times as long with inspection.
	 */
	readonly lookBackSteps?: number;
	readonly historyCharsMax?: number;
	readonly nowMs?: () => number;
}

/**
 * Fewer states are recorded before a step if inspecting them would take longer, as with an endless loop in `node.show`.
 */
const lookBackMsMax = 500;

interface States extends Pick<StepReply, "states" | "stateProblem"> {
	readonly before: NodeState;
	readonly after: NodeState;
}

const withoutStates = (stateProblem: StepReply["stateProblem"]): States => ({
	before: null,
	after: null,
	states: [],
	stateProblem,
});
const placeOf = (step: StepSpan | undefined): EventPlace | null =>
	step === undefined ? null : { index: step.index, atUs: step.atUs };

const isCancellation = (error: unknown): boolean => error instanceof QuorateError && error.code === "cancelled";

const programStates: ReplaySubject = {
	kindIds: stepKindIds,
	read(executor, node) {
		const services = executor.inspect(node)?.services;
		return services === undefined ? null : toBoundedJson((services[programService] ?? {}) as PlainValue);
	},
};

export class ProgramSteps {
	readonly lines: ProgramLines;
	readonly #plan: Plan;
	readonly #registry: ServiceRegistry;
	readonly #options: Required<ProgramStepsOptions>;
	readonly #index: StepIndex;
	/** The program nodes that can show a state. */
	readonly #inspectedNodes: readonly number[];
	/** Null while a query uses it, so that an interleaved query starts its own. */
	#idleReplay: StateReplay<StateHistory> | null = null;
	#idleSearch: ChangeSearch | null = null;
	/** The latest measured duration of an inspection. */
	#inspectionMs = 0;
	#isClosed = false;

	constructor(plan: Plan, registry: ServiceRegistry, options: ProgramStepsOptions = {}) {
		this.#plan = plan;
		this.#registry = registry;
		this.#options = {
			lookBackSteps: 500,
			historyCharsMax: historyCharsMaxDefault,
			nowMs: () => performance.now(),
			...options,
		};
		this.#index = new StepIndex(plan);
		this.#inspectedNodes = this.#index.nodes.filter((node) => !runsModule(plan.nodes[node]));
		this.lines = new ProgramLines({ plan, registry, index: this.#index, problem: this.#findReplayProblem() });
	}

	/** @throws QuorateError `cancelled` */
	async query(context: ScanContext, request: StepRequest): Promise<StepReply> {
		while (!this.#index.advance(context.log(), context.sliceEvents)) await context.yieldControl();
		const point = this.#resolve(context.log(), request);
		const steps = this.#index.select(request);
		const position = countUpTo(steps, point);
		const span = steps[position - 1];
		const surroundings = {
			position,
			count: steps.length,
			previous: placeOf(steps[position - 2]),
			next: placeOf(steps[position]),
			messageTypes: this.#index.messageTypes,
		};
		const details = span === undefined ? null : await readStep(context, span);
		const { before, after, ...states } = await this.#readStates(context, span, point);
		return { step: details === null ? null : { ...details, before, after }, ...surroundings, ...states };
	}

	/** @throws QuorateError `cancelled` */
	async findChange(context: ScanContext, request: ChangeRequest): Promise<CallReply<"log.stepChange">> {
		while (!this.#index.advance(context.log(), context.sliceEvents)) await context.yieldControl();
		const stateProblem = this.#findReplayProblem();
		if (stateProblem !== null || this.#index.stepsOf(null).length === 0) return { step: null, stateProblem };
		let search: ChangeSearch | undefined;
		try {
			search = this.#takeSearch(context);
			const step = await search.find(context, request);
			if (step === "notRepeatable") return { step: null, stateProblem: step };
			return { step: placeOf(step ?? undefined), stateProblem: null };
		} catch (error) {
			if (isCancellation(error)) throw error;
			search?.close();
			search = undefined;
			if (isReplayFailure(error)) return { step: null, stateProblem: "notRepeatable" };
			throw error;
		} finally {
			this.#idleSearch?.close();
			this.#idleSearch = search ?? null;
			if (this.#isClosed) this.close();
		}
	}

	/** Releases the programs' sandboxes. */
	close(): void {
		this.#isClosed = true;
		this.lines.close();
		this.#idleReplay?.close();
		this.#idleReplay = null;
		this.#idleSearch?.close();
		this.#idleSearch = null;
	}

	#takeSearch(context: ScanContext): ChangeSearch {
		const idle = this.#idleSearch;
		this.#idleSearch = null;
		if (idle?.catchUp(context) === true) return idle;
		idle?.close();
		return new ChangeSearch(context, this.#index, this.#replayOptions());
	}

	#replayOptions(): Omit<ReplayOptions<StateHistory>, "history"> {
		const { nowMs } = this.#options;
		return { registry: this.#registry, nodes: this.#inspectedNodes, subject: programStates, nowMs };
	}

	/** An event inside a step stands for the whole step. */
	#resolve(log: OpenLog, { atUs, index }: StepRequest): LogPoint {
		const event = index === null ? undefined : eventAt(log, index);
		if (event === undefined || atUsOf(event) !== atUs)
			return { atUs: Math.min(atUs, this.#index.lastUs), index: Number.POSITIVE_INFINITY };
		const nodeSteps = this.#index.stepsOf(nodeOf(event));
		const step = nodeSteps[countUpTo(nodeSteps, { atUs, index: event.index }) - 1];
		return { atUs, index: step !== undefined && event.index <= step.lastIndex ? step.index : event.index };
	}

	#findReplayProblem(): StepReply["stateProblem"] {
		if (this.#plan.nodes.some(runsProcess)) return "process";
		if (runsOnlyModules(this.#plan)) return "wasm";
		return mayHang(this.#plan, this.#registry) ? "mayHang" : null;
	}

	async #readStates(context: ScanContext, step: StepSpan | undefined, point: LogPoint): Promise<States> {
		const problem = this.#findReplayProblem();
		if (problem !== null) return withoutStates(problem);
		if (step === undefined && this.#index.stepsOf(null).length === 0) return withoutStates(null);
		let replay: StateReplay<StateHistory> | undefined;
		try {
			replay = this.#takeReplay(context.log(), [step?.atUs ?? point.atUs, point.atUs]);
			let change: Pick<States, "before" | "after"> = { before: null, after: null };
			if (step !== undefined && this.#inspectedNodes.includes(step.node)) {
				await this.#advance(context, replay, step.atUs);
				const { node, atUs, index, lastIndex } = step;
				change = {
					before: replay.history.stateAt(node, { atUs, index: index - 1 }),
					after: replay.history.stateAt(node, { atUs, index: lastIndex }),
				};
			}
			await this.#advance(context, replay, point.atUs);
			if (replay.hasDivergedBy(point.atUs)) return withoutStates("notRepeatable");
			const { history } = replay;
			return {
				...change,
				states: this.#inspectedNodes.map((node) => ({
					node,
					state: history.stateAt(node, this.#endOfStep(node, point)),
				})),
				stateProblem: null,
			};
		} catch (error) {
			if (isCancellation(error)) throw error;
			replay?.close();
			replay = undefined;
			if (isReplayFailure(error)) return withoutStates("notRepeatable");
			throw error;
		} finally {
			if (replay !== undefined) this.#giveBack(replay);
		}
	}

	/** Moves a point to the end of the node's step that contains it. */
	#endOfStep(node: number, point: LogPoint): LogPoint {
		const steps = this.#index.stepsOf(node);
		return { atUs: point.atUs, index: Math.max(point.index, steps[countUpTo(steps, point) - 1]?.lastIndex ?? -1) };
	}

	#takeReplay(log: OpenLog, timesUs: readonly number[]): StateReplay<StateHistory> {
		const idle = this.#idleReplay;
		this.#idleReplay = null;
		if (
			idle !== null &&
			timesUs.every((atUs) => idle.canServe(atUs)) &&
			idle.adoptCommands(externalCommands(log.session, log.branch))
		)
			return idle;
		idle?.close();
		return new StateReplay(log, { ...this.#replayOptions(), history: new StateHistory(this.#options.historyCharsMax) });
	}

	#giveBack(replay: StateReplay<StateHistory>): void {
		this.#idleReplay?.close();
		this.#idleReplay = replay;
		if (this.#isClosed) this.close();
	}

	async #advance({ log, yieldControl }: ScanContext, replay: StateReplay<StateHistory>, toUs: number): Promise<void> {
		const steps = this.#index.stepsOf(null);
		const position = countUpTo(steps, { atUs: toUs, index: Number.POSITIVE_INFINITY }) - 1;
		for (;;) {
			const lookBackSteps = Math.min(this.#options.lookBackSteps, Math.floor(lookBackMsMax / this.#inspectionMs));
			const isReached = replay.advance(log(), { fromUs: steps[position - lookBackSteps]?.atUs ?? 0, toUs });
			this.#inspectionMs = replay.inspectionMs ?? this.#inspectionMs;
			if (isReached) return;
			await yieldControl();
		}
	}
}

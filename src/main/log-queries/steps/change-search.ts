/**
 * Finds the nearest step that changes a program's state. It repeats the branch once, only as far as searches need, and
 * remembers the changes.
 */
import type { CallRequest } from "../../../contract/calls.ts";
import { externalCommands } from "../../run/external-commands.ts";
import { type ReplayOptions, StateReplay } from "../../run/state-replay.ts";
import type { ScanContext } from "../sliced-scan.ts";
import { type FieldsChanged, StateChanges } from "./state-changes.ts";
import { countUpTo, type StepIndex, type StepSpan } from "./step-index.ts";

export type ChangeRequest = Omit<CallRequest<"log.stepChange">, "runId">;

const beforeFirstStep = { atUs: 0, index: -1 };

export class ChangeSearch {
	readonly #index: StepIndex;
	readonly #replay: StateReplay<StateChanges>;

	constructor({ log }: ScanContext, index: StepIndex, options: Omit<ReplayOptions<StateChanges>, "history">) {
		this.#index = index;
		this.#replay = new StateReplay(log(), { ...options, history: new StateChanges() });
	}

	/** @returns false if a live run has got a command at a time that the replay has passed */
	catchUp({ log }: ScanContext): boolean {
		const { session, branch } = log();
		return this.#replay.adoptCommands(externalCommands(session, branch));
	}

	close(): void {
		this.#replay.close();
	}

	/** @returns null if there is no such step in the log so far @throws QuorateError `cancelled` */
	async find(context: ScanContext, request: ChangeRequest): Promise<StepSpan | null | "notRepeatable"> {
		const { atUs } = request.from ?? beforeFirstStep;
		const fromUs = Math.min(atUs, this.#index.lastUs);
		const isBackward = request.direction === "previous";
		await this.#advance(context, fromUs);
		const step = isBackward ? this.#findPrevious(request) : await this.#findNext(context, request);
		// The result holds only if every event up to it was repeated exactly.
		const neededUs = isBackward ? fromUs : (step?.atUs ?? this.#index.lastUs);
		await this.#advance(context, neededUs);
		return this.#replay.hasDivergedBy(neededUs) ? "notRepeatable" : step;
	}

	async #advance({ log, yieldControl }: ScanContext, toUs: number): Promise<void> {
		while (!this.#replay.advance(log(), { fromUs: 0, toUs })) await yieldControl();
	}

	#findPrevious(request: ChangeRequest): StepSpan | null {
		const { changes } = this.#replay.history;
		const from = request.from ?? beforeFirstStep;
		for (let position = countUpTo(changes, from) - 1; position >= 0; position--) {
			const step = this.#matchingStep(changes[position] as FieldsChanged, request);
			if (step !== undefined && step.index < from.index) return step;
		}
		return null;
	}

	async #findNext({ log, yieldControl }: ScanContext, request: ChangeRequest): Promise<StepSpan | null> {
		const { changes } = this.#replay.history;
		const from = request.from ?? beforeFirstStep;
		let position = countUpTo(changes, from);
		for (let isAtEnd = false; ; isAtEnd = this.#replay.advance(log(), { fromUs: 0, toUs: this.#index.lastUs })) {
			for (; position < changes.length; position++) {
				const step = this.#matchingStep(changes[position] as FieldsChanged, request);
				if (step !== undefined && step.index > from.index) return step;
			}
			if (isAtEnd) return null;
			await yieldControl();
		}
	}

	/** The step in which the change happened, if it is one that the request asks for. */
	#matchingStep(change: FieldsChanged, request: ChangeRequest): StepSpan | undefined {
		const { node, field } = request;
		if ((node !== null && change.node !== node) || (field !== null && !change.fields.includes(field))) return undefined;
		const steps = this.#index.stepsOf(change.node);
		const step = steps[countUpTo(steps, change) - 1];
		if (step === undefined || step.lastIndex < change.index) return undefined;
		return this.#index.matches(step, request) ? step : undefined;
	}
}

/** Implements `Span`: records its start and finish, and is the current trace context in between. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Span } from "../node-api.ts";
import type { Machine } from "./machine.ts";
import type { TraceContext } from "./trace.ts";

export class OpenSpan implements Span {
	readonly sequence: number;
	readonly #machine: Machine;
	readonly #nameIndex: number;
	readonly #parentTrace: TraceContext;
	readonly #trace: TraceContext;
	readonly #startedUs: number;
	#isOpen = true;

	/**
	 * Starts the span and makes it current.
	 * @param nameIndex index into the plan's names
	 */
	constructor(machine: Machine, nameIndex: number) {
		const { tasks, recorder, node, sequences } = machine;
		const parent = tasks.trace;
		const sequence = ++sequences.span;
		const isRoot = parent.traceNode < 0;
		this.sequence = sequence;
		this.#machine = machine;
		this.#nameIndex = nameIndex;
		this.#parentTrace = parent;
		this.#trace = {
			traceNode: isRoot ? node : parent.traceNode,
			traceSequence: isRoot ? sequence : parent.traceSequence,
			spanNode: node,
			spanSequence: sequence,
		};
		this.#startedUs = machine.nowUs();
		recorder.spanStarted({ sequence, nameIndex, trace: this.#trace, parent });
		tasks.trace = this.#trace;
	}

	finish(status: "ok" | "error", attributes?: { readonly [key: string]: PlainValue }): void {
		if (!this.#isOpen) return;
		this.#isOpen = false;
		const { recorder, tasks } = this.#machine;
		recorder.spanFinished({
			sequence: this.sequence,
			nameIndex: this.#nameIndex,
			ok: status === "ok",
			startedUs: this.#startedUs,
			attributes: attributes ?? null,
		});
		if (tasks.trace === this.#trace) tasks.trace = this.#parentTrace;
	}
}

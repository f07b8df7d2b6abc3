/**
 * The selected item of a run, with a selected event's causes and effects, the nodes picked for a partition, and the
 * armed tool.
 */
import { labVisitorRate } from "../../../../shared/plan/visitor-rate.ts";
import type { SelectedToken } from "../../../../shared/view/shelves.ts";
import { Store } from "../../../state/store.ts";
import { clockTool, partitionTool, selectTool, type Tool, type ToolState } from "./commands/tool.ts";
import { CausalityRefresh, type CausalityRefreshDependencies, type LoadedEvent } from "./feeds/causality-refresh.ts";
import { isSameFlight, type RunState, type Selection } from "./run-state.ts";

export class RunSelection {
	/** Apart from the run's store, so that moving the pointer wakes no drawing or panel. */
	readonly tools = new Store<ToolState>({ armed: selectTool, aim: null });
	readonly #dependencies: CausalityRefreshDependencies;
	readonly #causalityRefresh: CausalityRefresh;
	/** Cancels the requests for the selected event. */
	#loadAbort = new AbortController();

	constructor(dependencies: CausalityRefreshDependencies) {
		this.#dependencies = dependencies;
		this.#causalityRefresh = new CausalityRefresh(dependencies);
	}

	async select(selection: Selection, selectedToken?: SelectedToken): Promise<void> {
		const { store, load, fail } = this.#dependencies;
		// Cancel the requests for the previous selection: its causes and effects can be slow to compute.
		this.#loadAbort.abort();
		this.#loadAbort = new AbortController();
		const { signal } = this.#loadAbort;
		store.set({
			selection,
			selectedToken,
			detail: null,
			causality: selection?.kind === "event" ? store.get().causality : null,
		});
		// A turning point or a step to a failure only rings its nodes.
		const hasCard = selection !== null && selection.kind !== "step";
		if (!hasCard && store.get().side === "selection") store.set({ side: "home" });
		if (selection?.kind !== "event") return;
		this.#causalityRefresh.onSelected();
		const loaded = await load(selection.index, signal).catch((error: unknown): LoadedEvent => {
			if (!signal.aborted) fail(error);
			return { detail: null, causality: null };
		});
		if (!signal.aborted) store.set(loaded);
	}

	/** Selects an item and opens the inspector. */
	inspect(selection: Selection, token?: SelectedToken): void {
		this.#dependencies.store.set({ side: "selection" });
		void this.select(selection, token);
	}

	/** Arms the Clock tool and selects a node, whose sliders then take the place of the summary. */
	showClock(node: number): void {
		this.arm(clockTool);
		this.#dependencies.store.set({ side: "home" });
		void this.select({ kind: "node", node });
	}

	/** Cycles the selection through the messages in flight. */
	selectNextMessage(step: 1 | -1): void {
		const { selection, shown } = this.#dependencies.store.get();
		const flights = shown?.flights ?? [];
		const position =
			selection?.kind === "message" ? flights.findIndex((flight) => isSameFlight(flight, selection.flight)) : -1;
		const flight =
			flights[position < 0 ? (step > 0 ? 0 : flights.length - 1) : (position + step + flights.length) % flights.length];
		if (flight !== undefined) void this.select({ kind: "message", flight });
	}

	/** Picked nodes imply the partition tool, however they were picked. */
	get tool(): Tool {
		return this.#dependencies.store.get().picked.size > 0 ? partitionTool : this.tools.get().armed;
	}

	arm(tool: Tool): void {
		if (tool.kind !== "partition") this.pick([]);
		this.tools.set({ armed: tool });
		// Tools work in the drawing.
		if (tool.kind !== "select") this.#dependencies.store.set({ tab: "cluster", isTableShown: false });
	}

	/** Keeps the tool when another run of the lab replaces the displayed one, which can be well after the user's click. */
	adoptTool(previous: RunSelection): void {
		this.tools.set(previous.tools.get());
		const { plan, picked, selection } = previous.#dependencies.store.get();
		if (plan.nodes.length !== this.#dependencies.store.get().plan.nodes.length) return;
		this.#dependencies.store.set({ picked });
		if (previous.tool === clockTool && selection?.kind === "node") void this.select(selection);
	}

	/** Keeps the inspector's sliders in view when a branch or an Undo replaces the run. */
	adoptSliders({ selection, side, plan }: RunState): void {
		const isCrowd = selection?.kind === "node" && labVisitorRate(plan, selection.node) !== undefined;
		const hasSlider = isCrowd || selection?.kind === "link" || selection?.kind === "links";
		if (hasSlider && side === "selection") this.inspect(selection);
	}

	/** Sets the nodes that are selected for a partition. With none, it also disarms the tool. */
	pick(nodes: Iterable<number>): void {
		const picked = new Set(nodes);
		if (picked.size === 0) this.tools.set({ armed: selectTool });
		this.#setPicked(picked);
	}

	togglePicked(node: number): void {
		const picked = new Set(this.#dependencies.store.get().picked);
		if (!picked.delete(node)) picked.add(node);
		this.#setPicked(picked);
	}

	#setPicked(picked: ReadonlySet<number>): void {
		if (this.tools.get().armed.kind !== "partition") this.tools.set({ armed: selectTool });
		this.#dependencies.store.set({ picked });
	}

	/** Call on every update of the run. */
	onRun(): void {
		this.#causalityRefresh.onRun();
	}

	close(): void {
		this.#loadAbort.abort();
		this.#causalityRefresh.close();
	}
}

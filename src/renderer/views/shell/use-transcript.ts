/** Hook for the transcript of one laptop at a run's displayed time. */
import { useEffect, useMemo } from "react";
import { type Laptop, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { readTranscript, type Transcript } from "../../../os/shell/view/transcript.ts";
import type { NodeView } from "../../../shared/events/snapshot.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { noFacts, useRunFacts } from "../drawing/use-run-facts.ts";

export interface LaptopTerminal {
	readonly laptop: Laptop;
	readonly status: NodeView["status"];
	readonly transcript: Transcript;
}

export function useLaptops(run: RunController): readonly Laptop[] {
	const { plan, terminal } = run;
	const facts = useRunFacts(run, shellFacts);
	const laptops = useMemo(() => {
		if (facts === noFacts && terminal.shownLaptops !== null) return terminal.shownLaptops;
		return readLaptops({ plan, facts, nameOf: ({ name }) => plan.names[name] ?? "" });
	}, [plan, terminal, facts]);
	useEffect(() => {
		terminal.shownLaptops = laptops;
	}, [terminal, laptops]);
	return laptops;
}

export function useLaptopTerminal({ store, plan }: RunController, laptop: Laptop): LaptopTerminal {
	const status = useStore(store, ({ shown }) => shown?.view.nodes[laptop.node]?.status ?? "up");
	const restartedUs = useStore(store, ({ shown }) => shown?.view.nodes[laptop.node]?.restartedUs ?? 0);
	const marks = useStore(store, (state) => state.marks);
	const runningSinceUs = status === "down" ? Number.POSITIVE_INFINITY : restartedUs;
	const transcript = useMemo(() => {
		const askTimesUs = marks
			.filter(({ kind, node }) => kind === "asked" && node === laptop.node)
			.map(({ atUs }) => atUs);
		return readTranscript(laptop, { plan, runningSinceUs, askTimesUs });
	}, [laptop, plan, runningSinceUs, marks]);
	return { laptop, status, transcript };
}

/** The key and the legend of one drawing of a comparison. The left one also lends its drawing to the View menu. */
import { type ReactElement, useEffect } from "react";
import { nodeNounOf } from "../../../../shared/plan/node-noun.ts";
import { useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { isAtEnd } from "../state/run-state.ts";
import type { DrawingPair, Side } from "./drawing-pair.ts";
import { Key } from "./Key.tsx";
import { Legend } from "./Legend.tsx";
import type { Overlay } from "./scene.ts";
import type { TopologyView } from "./topology-view.ts";

interface ComparedOverlayProps {
	readonly pair: DrawingPair;
	readonly side: Side;
	readonly view: TopologyView;
	readonly overlay: Overlay;
}

export function ComparedOverlay({ pair, side, view, overlay }: ComparedOverlayProps): ReactElement {
	const { store, sharesCommands } = pair;
	const hasEnded = useRunState(isAtEnd);
	const hasLegend = useStore(store, (state) => state.hasLegend);
	const leftKey = useStore(store, ({ leading }) => (side === 0 ? undefined : leading?.overlay.legend.key));
	useEffect(() => {
		if (side === 1) return;
		store.set({ leading: { view, overlay } });
		return () => store.set({ leading: null });
	}, [store, side, view, overlay]);
	const closeLegend = (): void => {
		store.set({ hasLegend: false });
		view.container.focus();
	};
	const { legend, showsWiring } = overlay;
	const key = legend.key.filter(({ text }) => !leftKey?.some((entry) => entry.text === text));
	const faultHint = sharesCommands ? strings.comparison.faultInBoth : strings.comparison.faultOnLeft;
	const hint = side === 1 && !hasEnded ? faultHint(nodeNounOf(view.run.plan).one) : undefined;
	return (
		<>
			<Key overlay={{ ...overlay, legend: { ...legend, key } }} hint={hint} />
			{hasLegend && <Legend legend={legend} showsWiring={showsWiring} onClose={closeLegend} />}
		</>
	);
}

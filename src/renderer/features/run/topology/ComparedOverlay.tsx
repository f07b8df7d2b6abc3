/** The key and the legend of one drawing of a comparison. The left one also lends its drawing to the View menu. */
import { type ReactElement, useEffect } from "react";
import { useStore } from "../../../state/store.ts";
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

export function ComparedOverlay({ pair: { store }, side, view, overlay }: ComparedOverlayProps): ReactElement {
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
	return (
		<>
			<Key overlay={{ ...overlay, legend: { ...legend, key } }} />
			{hasLegend && <Legend legend={legend} showsWiring={showsWiring} onClose={closeLegend} />}
		</>
	);
}

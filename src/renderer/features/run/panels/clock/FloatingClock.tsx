/** The panel of the Clock tool over a comparison, which has no side column. */
import type { ReactElement } from "react";
import { useClockNode } from "../../tools/use-tool.ts";
import { ClockPanel } from "./ClockPanel.tsx";

export function FloatingClock(): ReactElement | null {
	const node = useClockNode();
	if (node === null) return null;
	return (
		<div className="floating-clock">
			<ClockPanel key={node} node={node} hasCloseButton />
		</div>
	);
}

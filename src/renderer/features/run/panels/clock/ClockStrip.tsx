/** The panel of the Clock tool below the two runs of a comparison, which has no side column. */
import { type ReactElement, useEffect } from "react";
import { counterpartOf } from "../../../../../drawing/topology/compared-layouts.ts";
import { strings } from "../../../../strings.ts";
import type { RunComparison } from "../../state/comparison/run-comparison.ts";
import { useClockNode } from "../../tools/use-tool.ts";
import { ClockPanel } from "./ClockPanel.tsx";

export function ClockStrip({ comparison }: { readonly comparison: RunComparison }): ReactElement | null {
	const { current, other, whatIf } = comparison;
	const node = useClockNode();
	const otherNode =
		node === null || whatIf === null ? undefined : counterpartOf(node, { from: current.plan, to: other.plan });
	// Both drawings highlight the node whose clock changes.
	useEffect(() => {
		if (otherNode !== undefined) void other.selection.select({ kind: "node", node: otherNode });
	}, [other, otherNode]);
	if (node === null) return null;
	const scope = otherNode === undefined ? strings.clock.inLeftRun : strings.clock.inBothRuns;
	return (
		<div className="clock-strip">
			<ClockPanel key={node} node={node} scope={scope} hasCloseButton />
		</div>
	);
}

/** Says whether a jump of a node's clock can matter: from its services' profiles, or else from its counted readings. */
import type { ReactElement } from "react";
import { serviceProfiles } from "../../../../../os/profiles.ts";
import { required } from "../../../../../shared/errors.ts";
import { runsJudge } from "../../../../../shared/projection/program-nodes.ts";
import { mayReadTimeOfDay } from "../../../../../shared/service/time-of-day.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { shownUs } from "../../state/run-state.ts";
import { useInspection } from "../inspect/NodeInspector.tsx";

const labels = strings.clock;

export function ClockReads({ node }: { readonly node: number }): ReactElement | null {
	const { plan, programNodes } = useRun();
	const nodePlan = required(plan.nodes[node], "the node of a clock");
	// The sandbox reads the clock at every step, whether or not the program asks for it.
	if (programNodes.includes(node) || runsJudge(nodePlan)) return null;
	if (mayReadTimeOfDay(nodePlan, serviceProfiles)) return <CountedReads node={node} name={nodePlan.name} />;
	return <p className="clock-reads">{labels.neverRead(nodePlan.name)}</p>;
}

function CountedReads({ node, name }: { readonly node: number; readonly name: string }): ReactElement | null {
	const { inspections, failure } = useInspection(node);
	// After a rewind, the earlier count needs a replay.
	const isOfLaterTime = useRunState(
		(state) => state.cursorUs !== null && (inspections?.current.atUs ?? 0) > shownUs(state),
	);
	if (inspections === null || failure !== null || isOfLaterTime) return null;
	const { wallReads } = inspections.current;
	if (wallReads === null || wallReads === 0)
		return <p className="clock-reads">{wallReads === null ? labels.notRunning(name) : labels.notReadYet(name)}</p>;
	const { before, count, after } = labels.read(name, wallReads);
	return (
		<p className="clock-reads">
			{before} <strong>{count}</strong>
			{after}
		</p>
	);
}

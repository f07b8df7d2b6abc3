/** Trace summary of a request, queried from the event log: which machines served it, when, and with which resources. */
import { type CSSProperties, type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import { type HistoryEntry, unixLaptopsOf } from "../../../os/shell/view/model.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { useRun } from "../../parts/context.ts";
import { Grid } from "../parts/Grid.tsx";
import { xrayStrings as labels } from "./strings.ts";

type XrayReply = CallReply<"log.xray">;

export interface XrayProps {
	readonly plan: Plan;
	/** The node where the request began, which is part of its trace id. */
	readonly traceNode: number;
	readonly line: HistoryEntry;
	/** Displayed simulation time. */
	readonly atUs: number;
}

/** Refresh interval for a request in flight, in simulation time. */
const refreshIntervalUs = 500_000;
/** How far before its latest fact a request may have begun. */
const lookBackUs = 600_000_000;

export function Xray({ plan, traceNode, line, atUs }: XrayProps): ReactElement {
	const run = useRun();
	const [trace, setTrace] = useState<XrayReply | null>(null);
	const { span, output } = line;
	const toUs =
		output === null ? Math.floor(atUs / refreshIntervalUs) * refreshIntervalUs : Math.min(line.atUs, Math.ceil(atUs));
	const fromUs = Math.max(0, line.atUs - lookBackUs);
	useEffect(() => {
		let isCancelled = false;
		void run
			.queryLog("log.xray", { traceNode, traceSequence: span, fromUs, toUs: Math.max(fromUs, toUs) })
			.then((reply) => !isCancelled && reply !== undefined && setTrace(reply));
		return () => {
			isCancelled = true;
		};
	}, [run, traceNode, span, fromUs, toUs]);
	if (trace === null) return <p className="soft">{labels.loading}</p>;
	if (trace.machines.length === 0) return <p className="soft">{labels.emptyTrace}</p>;
	const firstUs = Math.min(...trace.machines.map((machine) => machine.firstUs));
	const durationUs = Math.max(1, ...trace.machines.map((machine) => machine.lastUs - firstUs));
	// The trace lacks the laptop's own work before the first message and after the last.
	const tookUs = output === null || line.durationUs === 0 ? durationUs : line.durationUs;
	const countNodes = unixLaptopsOf(plan).length > 0 ? labels.machines : labels.nodes;
	const sum = (field: "sent" | "diskWrites"): number =>
		trace.machines.reduce((total, machine) => total + machine[field], 0);
	return (
		<>
			<p role="status" className="xray-sum">
				<strong>{labels.summary(countNodes(trace.machines.length), sum("sent"), sum("diskWrites"))}</strong>{" "}
				<span className="soft number">{formatShortDuration(tookUs)}</span>
			</p>
			<Grid
				label={labels.heading}
				rowHeaderTitle={labels.machine}
				columns={[
					{ id: "activity", title: labels.activeTime, isWide: true },
					{ id: "messages", title: labels.messages, isNumber: true },
					{ id: "cpu", title: labels.cpu, isNumber: true },
					{ id: "disk", title: labels.disk, isNumber: true },
				]}
				rows={trace.machines.map((machine) => ({
					id: String(machine.node),
					title: plan.nodes[machine.node]?.name ?? "",
					...(machine.node === traceNode ? { variant: "lit" as const } : {}),
					cells: {
						activity: (
							<ActivityBar
								fromRatio={(machine.firstUs - firstUs) / durationUs}
								toRatio={(machine.lastUs - firstUs) / durationUs}
							/>
						),
						messages: labels.messageCounts(machine.received, machine.sent),
						cpu: machine.computeUs === 0 ? "" : formatShortDuration(machine.computeUs),
						disk: labels.diskActivity(machine),
					},
				}))}
			/>
			{trace.truncated && <p className="soft">{labels.truncated}</p>}
		</>
	);
}

function ActivityBar({ fromRatio, toRatio }: { readonly fromRatio: number; readonly toRatio: number }): ReactElement {
	return (
		<span className="xray-when" aria-hidden="true">
			<span style={{ "--from": fromRatio, "--to": toRatio } as CSSProperties} />
		</span>
	);
}

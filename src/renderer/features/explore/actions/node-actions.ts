/** Actions for a node, covering every node command. Pure. */
import type { Command } from "../../../../shared/command/command.ts";
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import { diskKeyword } from "../../../../shared/command/command-targets.ts";
import { type NodeFaults, noNodeFaults } from "../../../../shared/events/node-faults.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { NodeView } from "../../../../shared/projection/snapshot.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "./actions.ts";
import { clockActions, slowActions } from "./clock-actions.ts";
import { type LifecycleVerb, lifecycleDisabledReason } from "./disabled-reason.ts";

const labels = strings.actions;
/** Maximum number of drives with a menu item. The others are reached through the palette. */
const drivesShownMax = 6;

/** The default action comes first: restart for a down node, otherwise crash. */
export function nodeActions(
	plan: Plan,
	node: number,
	view: NodeView | undefined,
	isPicked: boolean,
): readonly Action[] {
	const format = (command: Command): string => formatCommand(command, plan);
	const nodes = [node];
	const name = plan.nodes[node]?.name ?? "";
	const isDown = view?.status === "down";
	const isPaused = view?.status === "paused";
	const isSlow = (view?.factorMilli ?? 1_000) !== 1_000;
	const faults = view?.faults ?? noNodeFaults;
	const reasonFor = (verb: LifecycleVerb): string | undefined =>
		view === undefined ? undefined : lifecycleDisabledReason(verb, nodes, { plan, nodes: { [node]: view } });
	const others = plan.nodes.map((_, other) => other).filter((other) => other !== node);
	const isolate: Action = {
		id: "isolate",
		label: labels.isolate,
		icon: "isolate",
		line: format({ kind: "partition", groups: [nodes, others] }),
	};
	return [
		isDown
			? { id: "restart", label: labels.restart, icon: "power", key: "x", line: format({ kind: "restart", nodes }) }
			: { id: "crash", label: labels.crash, icon: "powerOff", key: "x", line: format({ kind: "crash", nodes }) },
		isPaused
			? { id: "resume", label: labels.resume, icon: "play", key: "z", line: format({ kind: "resume", nodes }) }
			: {
					id: "pause",
					label: labels.pause,
					icon: "pause",
					key: "z",
					line: format({ kind: "pause", nodes }),
					disabledReason: reasonFor("pause"),
				},
		isSlow
			? {
					id: "fast",
					label: labels.fast,
					icon: "turtle",
					key: "s",
					line: format({ kind: "slow", nodes, factorMilli: 1_000 }),
				}
			: { id: "slowMenu", label: labels.slow, icon: "turtle", items: slowActions(plan, nodes, name) },
		...(others.length === 0 ? [] : [isolate]),
		...requestActions(plan, node, faults),
		{
			id: "diskMenu",
			label: labels.disk,
			icon: "drive",
			items: [...driveActions(plan, node), ...diskFaultActions(plan, node, faults)],
			hasSeparator: true,
		},
		{ id: "clockMenu", label: labels.clocks, icon: "clock", items: clockActions(plan, nodes, name) },
		{ id: "ask", label: labels.ask, icon: "ask", commandPrefix: `ask ${name} `, disabledReason: reasonFor("ask") },
		{ id: "inspect", label: labels.inspect, icon: "inspect", key: "Enter", hasSeparator: true },
		{ id: "trace", label: labels.trace, icon: "events" },
		{ id: "pick", label: isPicked ? labels.unpick : labels.pick, icon: "pick", key: "p" },
		{ id: "more", label: labels.more, icon: "command", key: "/" },
	];
}

/** Offered for the servers of a lab that uses HTTP, because only those services have error replies. */
function requestActions(plan: Plan, node: number, { errorPpm }: NodeFaults): readonly Action[] {
	const line = (ppm: number): string => formatCommand({ kind: "failRequests", nodes: [node], errorPpm: ppm }, plan);
	if (errorPpm > 0) return [{ id: "serveRequests", label: labels.serveRequests, icon: "heal", line: line(0) }];
	if (!plan.names.includes("http.request") || plan.nodes[node]?.role === "client") return [];
	const items: readonly Action[] = [
		{ id: "failAllRequests", label: labels.failAllRequests, icon: "loss", line: line(1_000_000) },
		{ id: "failHalfOfRequests", label: labels.failHalfOfRequests, icon: "loss", line: line(500_000) },
		{
			id: "failRequestsBy",
			label: labels.failRequestsBy,
			icon: "command",
			commandPrefix: `fail requests ${plan.nodes[node]?.name} `,
		},
	];
	return [{ id: "requestMenu", label: labels.failRequests, icon: "loss", items }];
}

function diskFaultActions(plan: Plan, node: number, { diskFactor, isDiskFull }: NodeFaults): readonly Action[] {
	if (plan.nodes[node]?.disk.drives === 0) return [];
	const nodes = [node];
	const speedLine = (factor: number): string => formatCommand({ kind: "slowDisk", nodes, factor }, plan);
	const space = isDiskFull ? "freeDisk" : "fillDisk";
	return [
		{
			id: space,
			label: labels[space],
			icon: "drive",
			line: formatCommand({ kind: space, nodes }, plan),
			hasSeparator: true,
		},
		diskFactor === 1
			? { id: "slowDisk", label: labels.slowDisk, icon: "turtle", line: speedLine(100) }
			: { id: "fastDisk", label: labels.fastDisk, icon: "turtle", line: speedLine(1) },
		{
			id: "slowDiskBy",
			label: labels.slowDiskBy,
			icon: "command",
			commandPrefix: `slow ${diskKeyword(plan)} ${plan.nodes[node]?.name} `,
		},
	];
}

function driveActions(plan: Plan, node: number): readonly Action[] {
	const name = plan.nodes[node]?.name ?? "";
	const driveCount = plan.nodes[node]?.disk.drives ?? 0;
	const failDriveAction = (drive: number): Action => ({
		id: `failDrive${drive}`,
		label: driveCount === 1 ? labels.failDrive : labels.failDriveOf(drive),
		icon: "drive",
		line: formatCommand({ kind: "failDrive", nodes: [node], drive }, plan),
	});
	return [
		{ id: "wipe", label: labels.wipe, icon: "wipe", line: formatCommand({ kind: "wipe", nodes: [node] }, plan) },
		...Array.from({ length: Math.min(driveCount, drivesShownMax) }, (_, drive) => failDriveAction(drive)),
		...(driveCount > drivesShownMax
			? [
					{
						id: "failDriveBy",
						label: labels.failDriveBy(driveCount),
						icon: "command" as const,
						commandPrefix: `fail drive ${name} `,
					},
				]
			: []),
	];
}

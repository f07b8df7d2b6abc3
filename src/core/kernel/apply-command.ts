/**
 * Validates and applies a command. A multi-node command applies to the nodes that can accept it, and is rejected only
 * if none can.
 */
import type { Command } from "../../shared/command/command.ts";
import { unreachable } from "../../shared/errors.ts";
import type { Network } from "../network/network.ts";
import { isNetworkCommand, type NetworkCommand } from "../network/network-command.ts";
import type { Cluster } from "./cluster.ts";
import type { KernelEvents } from "./kernel-events.ts";

type NodesCommand = Exclude<Command, NetworkCommand | { kind: "ask" | "halt" | "skip" }>;

export interface CommandTargets {
	readonly cluster: Cluster;
	readonly network: Network;
	readonly events: KernelEvents;
}

/** Why the command cannot be applied in the current state, or null. Has no side effects. */
export function commandRejectionReason(command: Command, { cluster, network }: CommandTargets): string | null {
	if ("nodes" in command) {
		const reasons = command.nodes.map((node) => nodeRejectionReason(command, node, cluster));
		return reasons.every((reason) => reason !== null) ? reasons.join("; ") : null;
	}
	switch (command.kind) {
		case "ask":
			return cluster.rejectionReason("ask", command.node);
		case "halt":
			return "a verdict of the watchdog takes effect at its handler, not at an instant";
		case "skip":
			return command.skipped.length === 0 ? "the lab plans no further fault" : null;
		default:
			return network.rejectionReason(command);
	}
}

export function applyCommand(command: Command, atUs: number, targets: CommandTargets): void {
	if (isNetworkCommand(command)) {
		logNetworkCommand(command, atUs, targets.events);
		for (const change of targets.network.propertiesRestoredBy(command)) targets.events.linkRestored(atUs, change);
		targets.network.apply(command, atUs);
	} else applyToNodes(command, atUs, targets.cluster);
}

function applyToNodes(command: Exclude<Command, NetworkCommand>, atUs: number, cluster: Cluster): void {
	switch (command.kind) {
		case "ask":
			cluster.ask(atUs, command);
			break;
		case "halt":
		case "skip":
			break;
		default:
			for (const node of command.nodes)
				if (nodeRejectionReason(command, node, cluster) === null) applyToNode(command, node, atUs, cluster);
	}
}

function nodeRejectionReason(command: NodesCommand, node: number, cluster: Cluster): string | null {
	return command.kind === "failDrive"
		? cluster.driveRejectionReason(node, command.drive)
		: cluster.rejectionReason(command.kind, node);
}

function applyToNode(command: NodesCommand, node: number, atUs: number, cluster: Cluster): void {
	switch (command.kind) {
		case "crash":
			cluster.crash(atUs, node, "command", "");
			break;
		case "failDrive":
			cluster.failDrive(atUs, node, command.drive, "command");
			break;
		case "slow":
			cluster.slow(atUs, node, command.factorMilli);
			break;
		case "slowDisk":
			cluster.changeFaults("diskSlowed", atUs, node, { factor: command.factor });
			break;
		case "fillDisk":
			cluster.changeFaults("diskFilled", atUs, node, {});
			break;
		case "freeDisk":
			cluster.changeFaults("diskFreed", atUs, node, {});
			break;
		case "failRequests":
			cluster.changeFaults("errorRateChanged", atUs, node, { errorPpm: command.errorPpm });
			break;
		case "clockStep":
			cluster.clockStep(atUs, node, command.deltaUs);
			break;
		case "clockDrift":
			cluster.clockDrift(atUs, node, command.driftPpm);
			break;
		case "restart":
		case "pause":
		case "resume":
		case "wipe":
			cluster[command.kind](atUs, node);
			break;
		default:
			unreachable(command);
	}
}

/** Logs the event for a network command. The network itself logs the effects on messages. */
function logNetworkCommand(command: NetworkCommand, atUs: number, events: KernelEvents): void {
	switch (command.kind) {
		case "cut":
			events.linkEvent("linkCut", atUs, command.link, command.direction);
			break;
		case "hold":
			events.linkEvent("linkClogged", atUs, command.link, command.direction);
			break;
		case "heal":
			events.linkEvent("linkHealed", atUs, command.link, command.direction);
			break;
		case "healAll":
			events.networkHealed(atUs);
			break;
		case "healPartition":
			events.partitionHealed(atUs);
			break;
		case "partition":
			events.networkPartitioned(atUs, command.groups);
			break;
		case "setLink":
			if (command.value !== null)
				events.linkChanged(atUs, command.link, command.direction, { property: command.property, value: command.value });
			break;
		case "drop":
		case "delay":
			break;
		default:
			unreachable(command);
	}
}

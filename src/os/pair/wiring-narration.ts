/** Tells what the lab of a pair lacks: a link or a BMC. No fault explains the silence that follows. Pure. */
import type { Narration } from "../../shared/narration/narration.ts";
import {
	bmcService,
	cutPowerMessage,
	heartbeatMessage,
	leaseMessage,
	offMessage,
	openMessage,
	orderMessage,
	powerOffMessage,
	powerSupplyService,
	voteMessage,
} from "./contract.ts";

const messageNouns = {
	[heartbeatMessage]: "heartbeats",
	[orderMessage]: "orders",
	[openMessage]: "requests",
	[voteMessage]: "requests for a vote",
	[leaseMessage]: "requests for the lease",
	[offMessage]: "request to switch the other server off",
	[cutPowerMessage]: "request to cut the power",
	[powerOffMessage]: "signal to switch off",
};

export function isUnlinked({ faults }: Narration, path: { readonly from: number; readonly to: number }): boolean {
	const { from, to } = path;
	return (
		from !== to && faults.network.routes.directionsBetween(from, to).length === 0 && faults.blocking(path) === null
	);
}

export function narrateMissingParts(run: Narration): void {
	const told = new Set<string>();
	const tellOnce = (key: string, text: string, nodes: readonly number[]): void => {
		if (told.has(key)) return;
		told.add(key);
		run.tell({ topic: "missing parts", tone: "problem", importance: "major", text, label: "not connected", nodes });
	};
	for (const [message, noun] of Object.entries(messageNouns))
		run.onSent(message, ({ to }, { node, name }) => {
			if (!isUnlinked(run, { from: node, to })) return;
			const text = `${name} had no link to ${run.nameOf(to)}, so its ${noun} could not arrive`;
			tellOnce([node, to].sort().join(), text, [node, to]);
		});
	run.onSent(offMessage, ({ body }) => {
		const name = String(body());
		const server = run.nodeOf(name);
		if (run.nodesOf(powerSupplyService).indexOf(server) >= run.nodesOf(bmcService).length)
			tellOnce(name, `${name} could not be switched off, because it had no power controller (BMC)`, [server]);
	});
}

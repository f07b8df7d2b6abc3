/** Tells what the lab of a pair lacks: a link or a BMC. No fault explains the silence that follows. Pure. */
import type { Narration, RunEvents } from "../../shared/narration/narration.ts";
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

export function isUnlinked({ faults }: RunEvents, path: { readonly from: number; readonly to: number }): boolean {
	const { from, to } = path;
	return (
		from !== to && faults.network.routes.directionsBetween(from, to).length === 0 && faults.blocking(path) === null
	);
}

interface MissingPartHandlers {
	/** @param noun what could not arrive */
	onUnlinked(path: { readonly from: number; readonly to: number }, noun: string): void;
	onUncontrolled(server: number): void;
}

/** Calls a handler whenever a node sends something that needs a missing part. */
export function watchMissingParts(run: RunEvents, { onUnlinked, onUncontrolled }: MissingPartHandlers): void {
	for (const [message, noun] of Object.entries(messageNouns))
		run.onSent(message, ({ to }, { node: from }) => {
			if (isUnlinked(run, { from, to })) onUnlinked({ from, to }, noun);
		});
	run.onSent(offMessage, ({ body }) => {
		const server = run.nodeOf(String(body()));
		if (run.nodesOf(powerSupplyService).indexOf(server) >= run.nodesOf(bmcService).length) onUncontrolled(server);
	});
}

export function narrateMissingParts(run: Narration): void {
	const told = new Set<string>();
	const tellOnce = (key: string, text: string, nodes: readonly number[]): void => {
		if (told.has(key)) return;
		told.add(key);
		run.tell({ topic: "missing parts", tone: "problem", importance: "major", text, label: "not connected", nodes });
	};
	watchMissingParts(run, {
		onUnlinked({ from, to }, noun) {
			const text = `${run.nameOf(from)} had no link to ${run.nameOf(to)}, so its ${noun} could not arrive`;
			tellOnce([from, to].sort().join(), text, [from, to]);
		},
		onUncontrolled(server) {
			const name = run.nameOf(server);
			tellOnce(name, `${name} could not be switched off, because it had no power controller (BMC)`, [server]);
		},
	});
}

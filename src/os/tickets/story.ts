/** Tells why a client gets no ticket, and why a ticket was given twice. Pure. */
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { evidenceFact, settingsOf, silenceClause } from "../common/story.ts";
import { readServerConfig } from "./config.ts";
import { ticketReceived } from "./fact-names.ts";
import { uniqueInvariant } from "./invariants.ts";
import { takeMessage } from "./server.ts";

function tellDuplicate(scene: Scene): Tale | null {
	const { log, stuckUs } = scene;
	const range = { fromUs: 0, toUs: stuckUs };
	const ticket = evidenceFact(scene, ticketReceived)?.value.ticket;
	const [first, second] = log
		.messages(range, takeMessage)
		.filter(({ reply }) => reply?.fate === "delivered" && reply.body() === ticket);
	if (first === undefined || second === undefined) return null;
	const node = second.to;
	const hasCrashed = log
		.events({ fromUs: first.atUs, toUs: stuckUs }, "nodeCrashed")
		.some((crash) => crash.node === node);
	const { storage } = settingsOf(scene, { node, service: "ticket-server" }, readServerConfig);
	if (first.to !== node || !hasCrashed || storage === "disk") return null;
	const detail = "it keeps its counter only in memory, and lost it in a crash.";
	return {
		reasons: [{ code: "tickets.counterLost", node, headline: `${node} gives out ticket ${ticket} again:`, detail }],
		path: [
			{ text: `${first.from} gets ticket ${ticket}. Later, ${node} crashes and restarts.`, messages: [first] },
			{ text: `${second.from} asks for a ticket, and gets ${ticket} too.`, messages: [second], strand: 1 },
		],
	};
}

function tellNoTicket(scene: Scene): Tale | null {
	const call = scene.path.find(({ name, reply }) => name === takeMessage && reply?.fate !== "delivered");
	const atUs = Math.min(call?.endUs ?? scene.stuckUs, scene.stuckUs);
	const silence = call?.expectsReply ? silenceClause(scene, call, atUs) : null;
	if (call === undefined || silence === null) return null;
	const detail = `it asks only ${call.to}, and ${silence}.`;
	return {
		reasons: [{ code: "tickets.noServer", node: call.from, headline: `${call.from} gets no ticket:`, detail }],
		atUs,
	};
}

export const ticketsStoryteller: Storyteller = {
	messages: {
		[takeMessage]: (message) => {
			const ticket = message.body();
			return typeof ticket === "string"
				? { label: `ticket ${ticket}` }
				: { label: "ticket?", phrase: "a request for a ticket" };
		},
	},
	explain(scene) {
		const invariant = scene.check?.invariant ?? null;
		return invariant === uniqueInvariant ? tellDuplicate(scene) : invariant === null ? tellNoTicket(scene) : null;
	},
};

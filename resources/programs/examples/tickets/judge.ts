/** Takes tickets from the server, and fails the run if a number comes twice. */
import type { Node } from "quorate";

export default function (node: Node): void {
	const tickets = new Set<number>();

	node.every("100ms", async () => {
		const result = await node.call(node.config.server, "take", {}, "500ms");
		if (!result.ok) return;
		const { ticket } = result.body;
		if (tickets.has(ticket)) node.judge.fail(`Ticket ${ticket} was given twice. Was it synced before the reply?`);
		tickets.add(ticket);
		if (tickets.size === node.config.ticketsNeeded) node.judge.pass();
	});

	node.show(() => ({ tickets }));
}

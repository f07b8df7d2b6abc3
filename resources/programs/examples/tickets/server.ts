/** Hands out ticket numbers. No number is given twice, even after a crash. */
import type { Node } from "quorate";

export default async function (node: Node): Promise<void> {
	// A crash can tear a value that is being replaced, so each ticket has a key of its own.
	let last = Math.max(0, ...(await node.disk.keys()).map(Number));

	node.on("take", async (_body, { from }) => {
		// Other handlers run at each await, so choose the number before the first one.
		const ticket = ++last;
		await node.disk.put(String(ticket), from);
		await node.disk.sync();
		return { ticket };
	});

	node.show(() => ({ last }));
}

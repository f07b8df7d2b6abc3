import { expect, test } from "vitest";
import { RingReceiver, RingSender } from "../../../core/ring-channel.ts";
import { encodeInspect, messageTags } from "./node-protocol.ts";
import { ThreadMemory } from "./thread-memory.ts";

test("an inspect request arrives intact, whether it waits in the backlog or follows a message that did", () => {
	const { inbox } = ThreadMemory.create({ inboxBytes: 1_024, outboxBytes: 1_024 });
	const [sender, receiver] = [new RingSender(inbox), new RingReceiver(inbox)];
	const drain = (): readonly number[] => {
		const tags: number[] = [];
		do {
			sender.flush();
			while (receiver.receive()) tags.push(receiver.words[receiver.start] as number);
		} while (sender.hasBacklog);
		return tags;
	};
	const large = new Int32Array(100).fill(messageTags.deliver);
	sender.send(large, 0, large.length);
	encodeInspect(sender);
	expect(drain()).toEqual([messageTags.deliver, messageTags.inspect]);
	encodeInspect(sender);
	expect(drain()).toEqual([messageTags.inspect]);
});

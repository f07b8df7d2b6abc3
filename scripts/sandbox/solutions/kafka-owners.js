// The same, but only one node appends to each key, so that fewer swaps fail.
import { append } from "./kafka-store.js";
import { on, rpc, self } from "./node.js";

on("send", async ({ key, msg }) => {
	const owner = self.ids[Number(key) % self.ids.length];
	if (owner === self.id) return append(key, msg);
	return { offset: (await rpc(owner, { type: "send", key, msg })).offset };
});

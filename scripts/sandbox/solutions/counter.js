// A counter: each node tells the others its own sum twice a second.
import { on, self, send } from "./node.js";

const sums = {};

on("add", ({ delta }) => {
	sums[self.id] = (sums[self.id] ?? 0) + delta;
});
on("sum", ({ sum }, from) => {
	sums[from] = sum;
});
on("read", () => ({ value: Object.values(sums).reduce((total, sum) => total + sum, 0) }));

setInterval(() => {
	for (const peer of self.peers) send(peer, { type: "sum", sum: sums[self.id] ?? 0 });
}, 500);

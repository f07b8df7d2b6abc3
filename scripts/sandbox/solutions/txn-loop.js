// Transactions: a loop repeats each write every second until the peer acknowledges it.
import { rpc } from "./node.js";
import { serve } from "./txn-store.js";

serve(async (peer, body) => {
	while ((await rpc(peer, body)) === null);
});

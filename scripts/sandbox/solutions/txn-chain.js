// The same by recursion, as with `retryRPC` of Maelstrom's library: each attempt logs, and adds to a chain of promises.
import { rpc } from "./node.js";
import { serve } from "./txn-store.js";

function replicate(peer, body) {
	return rpc(peer, body).then((reply) => {
		if (reply !== null) return reply;
		console.error("Trying again", peer, body);
		return replicate(peer, body);
	});
}

serve(replicate);

/** Python versions of typical mistakes, as edits of the Python solutions. Each has the title of its JavaScript version. */
import type { Edit } from "../exercise-programs.ts";

const without = (text: string): Edit => [text, "pass"];

export const pythonMistakes = {
	"at-most-once": {
		"remembers only finished payments": [
			["node.spawn(execute(key, payment))", "await execute(key, payment)"],
			["return await answers[key]", "return answers[key]"],
			["await node.disk.get(key) is not None", "False"],
		],
		"retries the bank": [
			[
				'        return {"receipt": reply.body',
				`        while not reply.ok:
            reply = await node.call("bank", "charge", payment, "500ms")
        return {"receipt": reply.body`,
			],
		],
		"does not sync": [without("await node.disk.sync()")],
	},
	"lamport-clocks": {
		"ignores the sender's time": [['tick(body["time"])', "tick()"]],
		"reads the clock after it has waited for the disk": [["return stamp", "return clock"]],
		"does not sync": [without("await node.disk.sync()")],
	},
	"load-balancer": {
		"has no health checks": [without('node.every("400ms", check_all)')],
		"never retries": [["TRIES_MAX = 8", "TRIES_MAX = 1"]],
		"never takes a backend back": [without("dead.discard(backend)")],
	},
	broadcast: {
		"tries three times": [["while True:", "for _ in range(3):"]],
		"waits for its peers before it answers": [
			['node.spawn(deliver(peer, body["message"]))', 'await deliver(peer, body["message"])'],
		],
		"passes on every copy": [
			[
				"def share(body):",
				`def share(body):
        for peer in node.peers:
            node.send(peer, "share", body)`,
			],
		],
	},
	"leader-election": {
		"trusts that it still leads": [[' and await self.ask_majority("heartbeat", own_term)', ""]],
		"needs every vote": [["agreed > len(self.node.nodes) / 2", "agreed == len(self.node.nodes)"]],
		"keeps terms only in memory": [["Election(node, **saved)", "Election(node)"]],
	},
	raft: {
		"does not sync": [without("await self.node.disk.sync()")],
		"votes for a candidate with any log": [
			['request["term"] > self.term and request["last"] >= self.last()', 'request["term"] > self.term'],
			['is_free and request["last"] >= self.last()', "is_free"],
		],
		"reads its own copy": [['await self.submit({"key": request["key"]})', 'self.store.get(request["key"])']],
	},
	register: {
		"waits for all replicas": [["len(replies) > len(node.nodes) / 2", "len(replies) == len(node.nodes)"]],
		"does not write back what it reads": [
			without('await ask_majority("store", {"key": body["key"], "entry": latest})'),
		],
		"does not sync": [without("await node.disk.sync()")],
	},
} satisfies { readonly [exercise: string]: { readonly [title: string]: readonly Edit[] } };

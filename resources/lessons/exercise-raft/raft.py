from quorate import Node


class Raft:
    def __init__(self, node: Node):
        self.node = node
        # TODO: These three must survive a crash.
        self.current_term = 0
        self.voted_for = None
        # Each entry is a dict such as {"term": 1, "key": 0, "value": 7}. The paper's index 1 is log[0].
        self.log = []

        self.role = "follower"

    # TODO (stage 1): Elect a leader. The winner reports:
    #   self.node.send("judge", "leader", {"term": self.current_term, "log": [entry["term"] for entry in self.log]})

    # TODO (stage 2): Replicate each write. Every node reports each entry that it applies:
    #   self.node.send("judge", "applied", {"index": index, "term": entry["term"], "value": entry.get("value")})
    async def on_write(self, body):
        raise self.node.error(11, "not the leader")

    # TODO (stage 3): Answer with {"value": value}.
    async def on_read(self, body):
        raise self.node.error(11, "not the leader")


async def main(node: Node):
    raft = Raft(node)
    node.on("write", raft.on_write)
    node.on("read", raft.on_read)
    node.show(lambda: {"role": raft.role, "term": raft.current_term, "voted_for": raft.voted_for, "log": raft.log})

"""Raft with pre-vote, long timeouts, one task for each follower, and a no-op entry. Reads go through the log."""

import asyncio

from quorate import Node, ms


class Raft:
    def __init__(self, node: Node, term=0, vote=None, log=()):
        self.node = node
        self.term = term
        self.vote = vote
        self.log = list(log)
        self.is_leader = False
        self.commit_index = 0
        self.match = {}
        self.news = {}
        self.store = {}
        self.waiting = {}
        self.saving = None
        self.timer = None
        self.restart_timer()

    def term_at(self, index):
        if index > len(self.log):
            return None
        return self.log[index - 1]["term"] if index > 0 else 0

    def last(self):
        return [self.term_at(len(self.log)), len(self.log)]

    async def write_state(self):
        await self.node.disk.put("state", {"term": self.term, "vote": self.vote, "log": self.log})
        await self.node.disk.sync()

    def save(self):
        self.saving = self.node.spawn(self.write_state())

    async def saved(self):
        if self.saving is not None:
            await self.saving

    def restart_timer(self):
        if self.timer is not None:
            self.timer.cancel()
        self.timer = self.node.after(ms(400 + 400 * self.node.random()), self.campaign)

    def adopt(self, term):
        if term > self.term:
            if self.is_leader:
                self.restart_timer()
            self.term, self.vote, self.is_leader = term, None, False
            self.save()

    async def ask(self, peer, kind, request):
        reply = await self.node.call(peer, kind, request, "400ms")
        if not reply.ok:
            return False
        self.adopt(reply.body["term"])
        return reply.body["granted"]

    async def wins(self, kind, term):
        request = {"term": term, "last": self.last()}
        votes = 1
        for answer in asyncio.as_completed([self.node.spawn(self.ask(peer, kind, request)) for peer in self.node.peers]):
            votes += await answer
            if votes > len(self.node.nodes) / 2:
                return True
        return False

    async def campaign(self):
        self.restart_timer()
        term = self.term + 1
        if not await self.wins("pre_vote", term) or self.term != term - 1 or self.is_leader:
            return
        self.term, self.vote = term, self.node.id
        self.restart_timer()
        self.save()
        await self.saved()
        if await self.wins("vote", term) and self.term == term:
            await self.lead()

    def on_pre_vote(self, request):
        return {"term": self.term, "granted": request["term"] > self.term and request["last"] >= self.last()}

    async def on_vote(self, request, message):
        self.adopt(request["term"])
        is_free = request["term"] == self.term and self.vote in (None, message.sender)
        reply = {"term": self.term, "granted": is_free and request["last"] >= self.last()}
        if reply["granted"]:
            self.vote = message.sender
            self.restart_timer()
            self.save()
        await self.saved()
        return reply

    async def lead(self):
        self.is_leader = True
        self.timer.cancel()
        self.node.send("judge", "leader", {"term": self.term, "log": [entry["term"] for entry in self.log]})
        self.match = {name: 0 for name in self.node.nodes}
        self.news = {peer: asyncio.Event() for peer in self.node.peers}
        for peer in self.node.peers:
            self.node.spawn(self.replicate(peer, self.term, self.news[peer]))
        await self.append({})

    def leads(self, term):
        return self.is_leader and self.term == term

    async def replicate(self, peer, term, news):
        previous = len(self.log)
        while self.leads(term):
            news.clear()
            entries = self.log[previous:]
            request = {"term": term, "previous": [previous, self.term_at(previous)], "entries": entries, "commit": self.commit_index}
            reply = await self.node.call(peer, "append", request, "200ms")
            if not reply.ok:
                continue
            self.adopt(reply.body["term"])
            if not self.leads(term):
                return
            if not reply.body["success"]:
                previous = min(previous - 1, reply.body["commit"])
                continue
            previous += len(entries)
            self.count_copy(peer, previous)
            pause = self.node.after("120ms", news.set)
            await news.wait()
            pause.cancel()

    def count_copy(self, name, index):
        self.match[name] = max(self.match[name], index)
        on_majority = sorted(self.match.values())[(len(self.match) - 1) // 2]
        if self.term_at(on_majority) == self.term:
            self.commit(on_majority)

    async def on_append(self, request):
        self.adopt(request["term"])
        previous, previous_term = request["previous"]
        if request["term"] == self.term:
            self.restart_timer()
        success = request["term"] == self.term and self.term_at(previous) == previous_term
        if success:
            self.merge(previous, request["entries"])
            self.commit(min(request["commit"], previous + len(request["entries"])))
        reply = {"term": self.term, "success": success, "commit": self.commit_index}
        await self.saved()
        return reply

    def merge(self, previous, entries):
        for offset, entry in enumerate(entries):
            if self.term_at(previous + offset + 1) != entry["term"]:
                self.log[previous + offset :] = entries[offset:]
                self.save()
                return

    def commit(self, index):
        while self.commit_index < index:
            entry = self.log[self.commit_index]
            self.commit_index += 1
            if "value" in entry:
                self.store[entry["key"]] = entry["value"]
            self.node.send("judge", "applied", {"index": self.commit_index, "term": entry["term"], "value": entry.get("value")})
            future = self.waiting.pop((self.commit_index, entry["term"]), None)
            if future is not None:
                future.set_result(self.store.get(entry.get("key")))

    async def append(self, command):
        term = self.term
        self.log.append({"term": term, **command})
        index = len(self.log)
        self.save()
        await self.saved()
        if self.leads(term):
            self.count_copy(self.node.id, index)
            for news in self.news.values():
                news.set()

    async def submit(self, command):
        if not self.is_leader:
            raise self.node.error(11, "not the leader")
        applied = asyncio.get_running_loop().create_future()
        self.waiting[len(self.log) + 1, self.term] = applied
        await self.append(command)
        return await applied

    async def on_write(self, request):
        await self.submit({"key": request["key"], "value": request["value"]})
        return {}

    async def on_read(self, request):
        value = await self.submit({"key": request["key"]})
        if value is None:
            raise self.node.error(20, "no such key")
        return {"value": value}


async def main(node: Node):
    raft = Raft(node, **(await node.disk.get("state") or {}))
    node.on("pre_vote", raft.on_pre_vote)
    node.on("vote", raft.on_vote)
    node.on("append", raft.on_append)
    node.on("write", raft.on_write)
    node.on("read", raft.on_read)
    node.show(lambda: {"term": raft.term, "is_leader": raft.is_leader, "commit_index": raft.commit_index})

// Figure 2 of the paper, without a no-op entry. Reads go through the log.
export default async function (node) {
  let { currentTerm, votedFor, log } = (await node.disk.get("state")) ?? { currentTerm: 0, votedFor: null, log: [] };
  let role = "follower";
  let commitIndex = 0;
  let lastApplied = 0;
  let nextIndex = {};
  let matchIndex = {};
  let saving = Promise.resolve();
  let timer = null;
  const store = new Map();
  const waiting = new Map();

  const termAt = (index) => (index === 0 ? 0 : log[index - 1]?.term);
  const isMajority = (count) => count > node.nodes.length / 2;

  function save() {
    saving = node.disk.put("state", { currentTerm, votedFor, log }).then(() => node.disk.sync());
    return saving;
  }

  function resetTimer() {
    timer?.cancel();
    timer = node.after(250 + 250 * node.random(), campaign);
  }

  function observe(term) {
    if (term <= currentTerm) return;
    if (role === "leader") resetTimer();
    currentTerm = term;
    votedFor = null;
    role = "follower";
    save();
  }

  async function campaign() {
    role = "candidate";
    currentTerm++;
    votedFor = node.id;
    resetTimer();
    const request = { term: currentTerm, lastIndex: log.length, lastTerm: termAt(log.length) };
    await save();
    let votes = 1;
    node.peers.forEach(async (peer) => {
      const reply = await node.call(peer, "vote", request, 500);
      if (!reply.ok) return;
      observe(reply.body.term);
      if (role !== "candidate" || currentTerm !== request.term) return;
      if (reply.body.granted) votes++;
      if (isMajority(votes)) lead();
    });
  }

  node.on("vote", async ({ term, lastIndex, lastTerm }, { from }) => {
    observe(term);
    const isUpToDate = lastTerm > termAt(log.length) || (lastTerm === termAt(log.length) && lastIndex >= log.length);
    const isFree = votedFor === null || votedFor === from;
    const granted = term === currentTerm && isFree && isUpToDate;
    if (granted) {
      votedFor = from;
      resetTimer();
      save();
    }
    const reply = { term: currentTerm, granted };
    await saving;
    return reply;
  });

  function lead() {
    role = "leader";
    nextIndex = Object.fromEntries(node.peers.map((peer) => [peer, log.length + 1]));
    matchIndex = Object.fromEntries(node.nodes.map((name) => [name, 0]));
    node.send("judge", "leader", { term: currentTerm, log: log.map((entry) => entry.term) });
    heartbeat();
  }

  function heartbeat() {
    timer.cancel();
    timer = node.after(100, heartbeat);
    node.peers.forEach(replicate);
  }

  async function replicate(peer) {
    const prevIndex = nextIndex[peer] - 1;
    const request = { term: currentTerm, prevIndex, prevTerm: termAt(prevIndex), entries: log.slice(prevIndex), commitIndex };
    const reply = await node.call(peer, "append", request, 500);
    if (!reply.ok) return;
    observe(reply.body.term);
    if (role !== "leader" || currentTerm !== request.term) return;
    if (reply.body.success) {
      matchIndex[peer] = Math.max(matchIndex[peer], prevIndex + request.entries.length);
      nextIndex[peer] = matchIndex[peer] + 1;
      advanceCommit();
    } else if (nextIndex[peer] === prevIndex + 1) {
      nextIndex[peer] = Math.max(matchIndex[peer] + 1, reply.body.retryIndex);
      replicate(peer);
    }
  }

  /** The first index of the conflicting term, or the end of a log that is too short. */
  function retryIndexBefore(prevIndex) {
    if (prevIndex > log.length) return log.length + 1;
    return log.findIndex((entry) => entry.term === termAt(prevIndex)) + 1;
  }

  function merge(prevIndex, entries) {
    const offset = entries.findIndex((entry, position) => termAt(prevIndex + position + 1) !== entry.term);
    if (offset < 0) return;
    log = [...log.slice(0, prevIndex + offset), ...entries.slice(offset)];
    save();
  }

  node.on("append", async ({ term, prevIndex, prevTerm, entries, commitIndex: leaderCommit }) => {
    observe(term);
    if (term < currentTerm) return { term: currentTerm, success: false };
    role = "follower";
    resetTimer();
    const success = termAt(prevIndex) === prevTerm;
    const reply = { term, success, retryIndex: success ? 0 : retryIndexBefore(prevIndex) };
    if (success) {
      merge(prevIndex, entries);
      commit(Math.min(leaderCommit, prevIndex + entries.length));
    }
    await saving;
    return reply;
  });

  function advanceCommit() {
    for (let index = log.length; index > commitIndex; index--) {
      const copies = node.nodes.filter((name) => matchIndex[name] >= index).length;
      if (isMajority(copies) && termAt(index) === currentTerm) commit(index);
    }
  }

  function commit(index) {
    commitIndex = Math.max(commitIndex, index);
    while (lastApplied < Math.min(commitIndex, log.length)) {
      const entry = log[lastApplied++];
      if (entry.value !== undefined) store.set(entry.key, entry.value);
      node.send("judge", "applied", { index: lastApplied, term: entry.term, value: entry.value });
      for (const resolve of waiting.get(lastApplied) ?? []) resolve({ term: entry.term, value: store.get(entry.key) });
      waiting.delete(lastApplied);
    }
  }

  /** Resolves with the key's value after the entry. */
  async function submit(command) {
    if (role !== "leader") throw node.error(11, "not the leader");
    const term = currentTerm;
    const index = log.push({ term, ...command });
    const applied = new Promise((resolve) => waiting.set(index, [...(waiting.get(index) ?? []), resolve]));
    await save();
    if (role === "leader" && currentTerm === term) {
      matchIndex[node.id] = Math.max(matchIndex[node.id], index);
      advanceCommit();
      node.peers.forEach(replicate);
    }
    const result = await applied;
    if (result.term !== term) throw node.error(11, "another leader has replaced the entry");
    return result.value;
  }

  node.on("write", async ({ key, value }) => {
    await submit({ key, value });
    return {};
  });

  node.on("read", async ({ key }) => {
    const value = await submit({ key });
    if (value === undefined) throw node.error(20, "no such key");
    return { value };
  });

  node.show(() => ({ role, currentTerm, votedFor, commitIndex, log }));
  resetTimer();
}

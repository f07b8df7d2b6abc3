/** @param {import("quorate").Node} node */
export default async function (node) {
  let { term, vote } = (await node.disk.get("state")) ?? { term: 0, vote: null };
  let isLeader = false;
  let timer;

  async function save() {
    await node.disk.put("state", { term, vote });
    await node.disk.sync();
  }

  function restartTimer() {
    timer?.cancel();
    timer = node.after(250 + 250 * node.random(), campaign);
  }

  function adopt(seenTerm) {
    if (seenTerm <= term) return;
    term = seenTerm;
    vote = null;
    isLeader = false;
    restartTimer();
  }

  /** Resolves to true as soon as a majority agrees, and to false after all timeouts. */
  function askMajority(type, body) {
    return new Promise((resolve) => {
      let agreed = 1;
      const calls = node.peers.map(async (peer) => {
        const reply = await node.call(peer, type, body, "100ms");
        if (!reply.ok) return;
        adopt(reply.body.term);
        if (reply.body.agrees && ++agreed > node.nodes.length / 2) resolve(true);
      });
      Promise.all(calls).then(() => resolve(false));
    });
  }

  async function campaign() {
    adopt(term + 1);
    vote = node.id;
    const ownTerm = term;
    await save();
    if (!(await askMajority("vote", { term: ownTerm })) || term !== ownTerm) return;
    isLeader = true;
    timer.cancel();
    while (isLeader && term === ownTerm) {
      for (const peer of node.peers) node.send(peer, "heartbeat", { term });
      await node.sleep("200ms");
    }
  }

  node.on("vote", async (request, { from }) => {
    adopt(request.term);
    const agrees = request.term === term && (vote ?? from) === from;
    if (agrees) {
      vote = from;
      await save();
    }
    return { term, agrees };
  });

  node.on("heartbeat", (request) => {
    adopt(request.term);
    if (request.term === term) restartTimer();
    return { term, agrees: request.term === term };
  });

  node.on("status", async () => {
    const ownTerm = term;
    // A successor has the vote of a majority, so one node of any majority knows its term.
    const leader = isLeader && (await askMajority("heartbeat", { term: ownTerm }));
    return { leader, term: ownTerm };
  });

  node.show(() => ({ term, vote, isLeader }));
  restartTimer();
}

/** @param {import("quorate").Node} node */
export default async function (node) {
  // TODO: These three must survive a crash.
  let currentTerm = 0;
  let votedFor = null;
  // Each entry is an object such as { term, key, value }. The paper's index 1 is log[0].
  let log = [];

  let role = "follower";

  // TODO (stage 1): Elect a leader. The winner reports:
  //   node.send("judge", "leader", { term: currentTerm, log: log.map((entry) => entry.term) });

  // TODO (stage 2): Replicate each write. Every node reports each entry that it applies:
  //   node.send("judge", "applied", { index, term: entry.term, value: entry.value });
  node.on("write", async () => {
    throw node.error(11, "not the leader");
  });

  // TODO (stage 3): Answer with { value }.
  node.on("read", async () => {
    throw node.error(11, "not the leader");
  });

  node.show(() => ({ role, currentTerm, votedFor, log }));
}

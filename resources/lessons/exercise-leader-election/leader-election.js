/** @param {import("quorate").Node} node */
export default async function (node) {
  // TODO: The first node always leads, even if the others cannot reach it. Elect the leader instead.
  let term = 1;
  let isLeader = node.id === node.nodes[0];

  node.on("status", async () => {
    return { leader: isLeader, term };
  });

  node.show(() => ({ term, isLeader }));
}

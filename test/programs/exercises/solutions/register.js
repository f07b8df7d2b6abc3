const empty = { counter: 0, tag: 0, value: null };
const isNewer = (a, b) => a.counter > b.counter || (a.counter === b.counter && a.tag > b.tag);

/** @param {import("quorate").Node} node */
export default async function (node) {
  const entries = (await node.disk.get("entries")) ?? {};

  const replica = {
    get: ({ key }) => entries[key] ?? empty,
    async store({ key, entry }) {
      if (isNewer(entry, entries[key] ?? empty)) {
        entries[key] = entry;
        await node.disk.put("entries", entries);
      }
      // Also for an older entry, because the newer one may not be synced yet.
      await node.disk.sync();
      return {};
    },
  };

  /** Resolves to the replies of the first majority. */
  async function askMajority(type, body) {
    const replies = [await replica[type](body)];
    const hasMajority = await new Promise((resolve) => {
      const calls = node.peers.map(async (peer) => {
        const reply = await node.call(peer, type, body, "200ms");
        if (reply.ok && replies.push(reply.body) > node.nodes.length / 2) resolve(true);
      });
      Promise.all(calls).then(() => resolve(false));
    });
    if (!hasMajority) throw node.error(13, "no majority");
    return replies;
  }

  async function findLatest(key) {
    const replies = await askMajority("get", { key });
    return replies.reduce((latest, entry) => (isNewer(entry, latest) ? entry : latest));
  }

  node.on("get", replica.get);
  node.on("store", replica.store);

  node.on("write", async ({ key, value }) => {
    const { counter } = await findLatest(key);
    await askMajority("store", { key, entry: { counter: counter + 1, tag: node.random(), value } });
    return {};
  });

  node.on("read", async ({ key }) => {
    const latest = await findLatest(key);
    await askMajority("store", { key, entry: latest });
    return { value: latest.value };
  });

  node.show(() => entries);
}

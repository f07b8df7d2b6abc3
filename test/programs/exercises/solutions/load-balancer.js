/** @param {import("quorate").Node} node */
export default function (node) {
  const { backends } = node.config;
  const dead = new Set();
  let turn = 0;

  async function checkHealth(backend) {
    const reply = await node.call(backend, "health", {}, "50ms");
    if (reply.ok) dead.delete(backend);
    else dead.add(backend);
  }

  node.every("400ms", () => backends.forEach(checkHealth));

  node.on("request", async ({ id }) => {
    for (let tries = 0; tries < 8; tries++) {
      const alive = backends.filter((backend) => !dead.has(backend));
      if (alive.length === 0) break;
      const backend = alive[turn++ % alive.length];
      const reply = await node.call(backend, "work", { id }, "100ms");
      if (reply.ok) return { result: reply.body.result };
    }
    throw node.error(11, "no backend answers");
  });

  node.show(() => ({ dead: [...dead] }));
}

/** @param {import("quorate").Node} node */
export default async function (node) {
  let clock = (await node.disk.get("clock")) ?? 0;

  async function tick(received = 0) {
    clock = Math.max(clock, received) + 1;
    const time = clock;
    await node.disk.put("clock", time);
    await node.disk.sync();
    return time;
  }

  node.on("local", async () => ({ time: await tick() }));

  node.on("send", async ({ event, to }) => {
    const time = await tick();
    node.send(to, "note", { event, time });
    return { time };
  });

  node.on("note", async ({ event, time }) => {
    node.send("judge", "received", { event, time: await tick(time) });
  });

  node.show(() => ({ clock }));
}

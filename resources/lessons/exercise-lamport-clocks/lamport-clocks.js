/** @param {import("quorate").Node} node */
export default async function (node) {
  // TODO: The nodes' clocks differ. Replace this with a Lamport clock.
  const timestamp = () => Math.floor(node.now());

  node.on("local", () => ({ time: timestamp() }));

  node.on("send", ({ event, to }) => {
    const time = timestamp();
    node.send(to, "note", { event });
    return { time };
  });

  node.on("note", ({ event }) => {
    node.send("judge", "received", { event, time: timestamp() });
  });

  node.show(() => ({ time: timestamp() }));
}

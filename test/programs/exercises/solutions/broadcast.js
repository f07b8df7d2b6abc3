/** @param {import("quorate").Node} node */
export default function (node) {
  const messages = new Set();

  async function deliver(peer, message) {
    for (;;) {
      const reply = await node.call(peer, "share", { message }, "500ms");
      if (reply.ok) return;
    }
  }

  node.on("broadcast", ({ message }) => {
    messages.add(message);
    for (const peer of node.peers) deliver(peer, message);
    return {};
  });

  // No node crashes, so only the first node needs to send a message.
  node.on("share", ({ message }) => {
    messages.add(message);
    return {};
  });

  node.on("read", () => ({ messages: [...messages] }));

  node.show(() => ({ messages: [...messages] }));
}

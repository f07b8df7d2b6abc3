/** @param {import("quorate").Node} node */
export default function (node) {
  const messages = new Set();

  node.on("broadcast", ({ message }) => {
    messages.add(message);
    // TODO: Get the message to all of node.peers.
    return {};
  });

  node.on("read", () => ({ messages: [...messages] }));

  node.show(() => ({ messages: [...messages] }));
}

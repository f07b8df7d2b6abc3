/** @param {import("quorate").Node} node */
export default function (node) {
  const { backends } = node.config;

  // TODO: Check the health of the backends.

  node.on("request", async ({ id }) => {
    // TODO: Share the requests, and try another backend if one does not answer.
    const reply = await node.call(backends[0], "work", { id }, "100ms");
    if (!reply.ok) throw node.error(11, "the backend did not answer");
    return { result: reply.body.result };
  });

  node.show(() => ({ backends }));
}

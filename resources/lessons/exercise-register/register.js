/** @param {import("quorate").Node} node */
export default async function (node) {
  // TODO: Each node has only its own values, and a crash erases them.
  const values = new Map();

  node.on("write", async ({ key, value }) => {
    values.set(key, value);
    return {};
  });

  node.on("read", async ({ key }) => {
    return { value: values.get(key) ?? null };
  });

  node.show(() => ({ values: Object.fromEntries(values) }));
}

/** @param {import("quorate").Node} node */
export default function (node) {
  /** The promise of each payment's answer, so that a repeat waits for the first try. */
  const answers = new Map();

  async function execute(key, payment) {
    // A payment that began before a crash may have been charged.
    if ((await node.disk.get(key)) !== undefined) return { receipt: null };
    await node.disk.put(key, "begun");
    await node.disk.sync();
    const reply = await node.call("bank", "charge", payment, "500ms");
    return { receipt: reply.ok ? reply.body.receipt : null };
  }

  node.on("pay", ({ customer, number, amount }) => {
    const key = `${customer}-${number}`;
    if (!answers.has(key)) answers.set(key, execute(key, { customer, number, amount }));
    return answers.get(key);
  });

  node.show(() => ({ payments: [...answers.keys()] }));
}

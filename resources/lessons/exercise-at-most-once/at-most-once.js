/** @param {import("quorate").Node} node */
export default async function (node) {
  let charges = 0;

  node.on("pay", async ({ customer, number, amount }) => {
    // TODO: This charges a payment again each time that the customer repeats it.
    charges++;
    const result = await node.call("bank", "charge", { customer, number, amount }, "500ms");
    return { receipt: result.ok ? result.body.receipt : null };
  });

  node.show(() => ({ charges }));
}

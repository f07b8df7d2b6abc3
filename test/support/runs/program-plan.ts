/** The plan of the fixed run for the service `program`. Its programs use most of the API, and stdin. */

import type { Plan } from "../../../src/shared/plan/plan.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan } from "./lab-run.ts";

const lab = `
format: 1
id: program
title: Program
shows: Programs of both kinds.
duration: 1s
nodes:
  - { name: server, services: [{ service: ./server.js }] }
  - { name: client, services: [{ service: ./client.js, judge: true }] }
links:
  - { between: [server, client], latency: 10ms, loss: 0.1 }
story:
  - 400ms crash client
  - 500ms restart client
`;

const server = `
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  console.error("got", body, Date.now());
  const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, id: crypto.randomUUID() };
  setImmediate(() => console.log(JSON.stringify({ src: dest, dest: src, body: reply })));
});`;

const client = `
export default async function (node) {
  node.log(await node.disk.keys(), await node.disk.get("id"));
  node.every("50ms", async () => {
    await node.sleep(node.random() * 10);
    const result = await node.call("server", "generate", {}, "40ms");
    if (!result.ok) return;
    await node.disk.put("id", result.body.id);
    await node.disk.sync();
    node.judge.pass();
  });
}`;

export const programPlan = (): Plan =>
	labPlan("program", {}, attachFiles(lab, new Map(Object.entries({ "server.js": server, "client.js": client }))));

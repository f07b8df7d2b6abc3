/** The starter program of the editor's palette, and the lab template that runs and judges it. Pure. */

import { isPythonPath, isTypeScriptPath } from "../../shared/program/source-path.ts";

export const starterPath = "program.js";

export const starterSource = `// Each node runs this function when it starts, and again after a restart.
// This example finds out which of the other nodes are alive. Replace it with your own protocol.

/** @param {import('quorate').Node} node */
export default function (node) {
  const alive = new Set();

  // The returned value is the reply.
  node.on("ping", () => ({}));
  node.on("status", () => ({ alive: [...alive] }));

  async function check(peer) {
    const result = await node.call(peer, "ping", {}, "300ms");
    if (result.ok) alive.add(peer);
    else alive.delete(peer);
  }

  node.every("500ms", () => node.peers.forEach(check));

  // The window shows this beside the node.
  node.show(() => ({ alive: [...alive].sort() }));
}
`;

const pythonStarterSource = `# Each node runs main when it starts, and again after a restart.
# This example finds out which of the other nodes are alive. Replace it with your own protocol.
from quorate import Node


def main(node: Node):
    alive = set()

    # The returned dict is the reply.
    node.on("ping", lambda body: {})
    node.on("status", lambda body: {"alive": sorted(alive)})

    async def check(peer):
        result = await node.call(peer, "ping", {}, "300ms")
        if result.ok:
            alive.add(peer)
        else:
            alive.discard(peer)

    def check_all():
        for peer in node.peers:
            node.spawn(check(peer))

    node.every("500ms", check_all)

    # The window shows this beside the node.
    node.show(lambda: {"alive": sorted(alive)})
`;

export function starterFor(path: string): string {
	if (isPythonPath(path)) return pythonStarterSource;
	if (!isTypeScriptPath(path)) return starterSource;
	return starterSource
		.replace(/\/\*\* @param.*/, 'import type { Node } from "quorate";\n')
		.replace("function (node)", "function (node: Node)")
		.replace("check(peer)", "check(peer: string)");
}

export const judgeSource = `// A judge is a client that decides whether a run passes.

/** @param {import('quorate').Node} node */
export default async function (node) {
  const { servers } = node.config;
  // All faults have ended by then.
  await node.sleep("9s");
  for (const server of servers) {
    const result = await node.call(server, "status", {}, "300ms");
    if (!result.ok) return node.judge.fail(\`\${server} did not answer.\`);
    const missing = servers.find((peer) => peer !== server && !result.body.alive.includes(peer));
    if (missing) return node.judge.fail(\`\${server} thinks that \${missing} is down.\`);
  }
  node.judge.pass();
}
`;

export const pythonJudgeSource = `# A judge is a client that decides whether a run passes.
from quorate import Node


async def main(node: Node):
    servers = node.config["servers"]
    # All faults have ended by then.
    await node.sleep("9s")
    for server in servers:
        result = await node.call(server, "status", {}, "300ms")
        if not result.ok:
            return node.judge.fail(f"{server} did not answer.")
        for peer in servers:
            if peer != server and peer not in result.body["alive"]:
                return node.judge.fail(f"{server} thinks that {peer} is down.")
    node.judge.pass_()
`;

export const programLab = `duration: 10s

nodes:
  - name: node-{n}
    count: 3
    services:
      # A file beside this one, in JavaScript, TypeScript or Python.
      - service: ./${starterPath}
  - name: judge
    role: client
    services:
      - service: ./judge.js
        judge: true
        config: { servers: [node-1, node-2, node-3] }

links:
  - between: [node-*, node-*]
    latency: 5ms
  - between: [judge, node-*]
    latency: 5ms

# Commands with their times.
scenario:
  - 2s crash node-3
  - 5s restart node-3

checks:
  - id: all-alive
    expression: holds program.judge
    shows: In the end, each node knows that the others are alive.

# What a test of the program tries.
search:
  seeds: 50
  faults: [crash, partition]
`;

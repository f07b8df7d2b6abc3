/**
 * A tiny lab with programs: the judge asks the greeter to start, and must get a greeting that is first sent after one
 * second.
 */

export const greetingLab = `format: 1
id: greeting
title: Greeting
shows: A greeting must survive a cut link.
duration: 6s
nodes:
  - name: greeter
    services:
      - service: ./greeter.js
  - name: judge
    role: client
    services:
      - service: ./judge.js
        judge: true
links:
  - between: [greeter, judge]
    latency: 5ms
checks:
  - id: greeted
    expression: holds program.judge
    shows: The greeting arrives.
search:
  seeds: 12
  faults: [cut]
  faultDuration: 2s
`;

const greeter = (onStart: string): string => `export default function (node) {
  node.on("start", async () => {
    ${onStart}
  });
}
`;

export const greetingPrograms = {
	judge: `export default async function (node) {
  let isGreeted = false;
  node.on("hello", () => { isGreeted = true; });
  node.after("5500ms", () => (isGreeted ? node.judge.pass() : node.judge.fail("No greeting arrived")));
  node.every("400ms", () => node.send("greeter", "start"));
}
`,
	once: greeter(
		'if (!globalThis.isStarted) node.after("1s", () => node.send("judge", "hello"));\n    globalThis.isStarted = true;',
	),
	retrying: greeter('node.log("greeting");\n    node.send("judge", "hello");'),
	throwing: greeter("node.missing();"),
} as const;

/** A small design task that is quick to test, and designs for it. The balancer is given, and web servers crash. */

const cluster = (machines: string): string => `id: canteen
title: The canteen's website
shows: Visitors read the menu.
duration: 3s
regions:
  - { name: east, latency: 1ms }
  - { name: west, latency: 1ms }
nodes:
  - { name: crowd, role: client, services: [{ service: crowd, config: { target: door, ratePerSecond: 20 } }] }
  - name: door
    role: balancer
    services:
      - service: balancer
        config: { servers: "role:web", retries: 3, tryTimeout: 100ms, healthPeriod: 100ms, healthTimeout: 50ms }
${machines}
links:
  - { between: [crowd, door], latency: 5ms }
  - { between: [door, [east, west]], latency: 2ms }
`;

/** One web server in each of these regions. */
export function designWith(...regions: readonly string[]): string {
	const lines = regions.map(
		(region, index) =>
			`  - { name: web-${index + 1}, role: web, region: ${region}, services: [{ service: web-server }] }`,
	);
	return cluster(lines.join("\n"));
}

export const taskLab = `${designWith("east")}checks:
  - { id: served, expression: answered 100% of visit within 800ms after 1.5s, shows: Visitors are served. }
design:
  budget: 2
  given: [crowd, door]
  regions: [east, west]
  parts:
    - id: web
      title: Web server
      sole: Every visit needs the same web server.
      node: { role: web, services: [{ service: web-server }] }
  settings: [balancer.retries]
  links:
    - { between: [web, web], latency: 3ms }
  faults:
    - { shows: A machine crashes and stays down., commands: ["1s crash <machine>"] }
    - { shows: A region is lost., commands: ["1s crash <region>"] }
  randomRuns: 2
`;

export const designs = {
	right: designWith("east", "west"),
	/** Passes two levels. */
	oneRegion: designWith("east", "east"),
	overBudget: designWith("east", "west", "west"),
	tampered: designWith("east", "west").replace("ratePerSecond: 20", "ratePerSecond: 1"),
} as const;

export const taskLesson = `---
title: Design the canteen's website
summary: Keep the menu online.
lab: lab.yaml
---

## Keep it online

:::design{#site solution=model.yaml weights="0 1 1 2"}
Visitors must be served when a machine or a region is lost.

- Use both regions.
:::
`;

/** The lesson's folder. */
export const taskFiles = { "lesson.md": taskLesson, "lab.yaml": taskLab, "model.yaml": designs.right } as const;

import { expect, test } from "vitest";
import { engineContext } from "../../main/run/engine-context.ts";
import { testInline } from "./inline-test.ts";

/** The server keeps its counter in memory, so a restart repeats a ticket. */
function causeWith(scenario: readonly string[]) {
	const text = `
id: tickets
title: Tickets
shows: Tickets.
duration: 3s
nodes:
  - { name: client, role: client, services: [{ service: ticket-client, config: { server: server, period: 200ms } }] }
  - { name: server, services: [{ service: ticket-server, config: { storage: memory } }] }
links: [{ between: [client, server], latency: 5ms }]
scenario: [${scenario.join(", ")}]
search: { seeds: 1, faults: [] }
`;
	return testInline(engineContext, { text, fileName: "lab.yaml", guide: "" }).cause;
}

test("a verdict for marking says if its run has faults that it does not list", () => {
	const needed = causeWith(["2s restart server"]);
	expect(needed?.faults).toEqual(["2s restart server (scenario)"]);
	expect(causeWith(["500ms pause server for 100ms", "2s restart server"])).toEqual({
		faults: needed?.faults,
		notes: [
			...(needed?.notes ?? []),
			expect.stringContaining("faults from the scenario that the failure does not need"),
		],
	});
});

/** A leader that does not step down, in the example of docs/reference/os/raft.md. */
import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { exampleLab } from "../../../test/support/runs/doc-example.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";
import { serverState } from "./fact-names.ts";

const example = exampleLab({ page: "raft", id: "stale-leader" });

test.each([
	["unchecked", "off", ["fresh"], "leader"],
	["index", "off", [], "leader"],
	["lease", "off", [], "leader"],
	["unchecked", "on", [], "preCandidate"],
])(
	"with reads %s and checkQuorum %s, the checks that fail in a partition are %j",
	(reads, checkQuorum, failures, role) => {
		const text = example.replace('checkQuorum: "off"', `checkQuorum: "${checkQuorum}"`);
		const plan = labPlan("stale-leader", { parameters: { reads } }, text);
		const list = new EventList(plan);
		expect(runPlan(plan, 1, { observers: [list] })).toMatchObject({ failures, failed: failures });
		expect(list.facts(serverState, "s1").at(-1)?.body.role).toBe(role);
	},
);

test("a leader that stays refuses the reads that it cannot confirm, and follows a newer term", () => {
	const cluster = RaftCluster.withLeader(["a", "b", "c"], { checkQuorum: false });
	const permits: unknown[] = [];
	cluster.onReady = (_, { reads }) => permits.push(...reads);
	cluster.server("a").raft.read(1, false, cluster.nowUs);
	for (let beats = 0; beats < 20; beats++) cluster.timeOut("a");
	expect([cluster.leaders(), permits]).toEqual([["a"], [{ id: 1, index: -1 }]]);
	cluster.inFlight = [];
	cluster.elect("b", ["c"]);
	expect(cluster.leaders()).toEqual(["a", "b"]);
	cluster.deliverAll();
	expect(cluster.leaders()).toEqual(["b"]);
});

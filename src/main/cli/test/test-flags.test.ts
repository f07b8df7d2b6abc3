import { Command } from "commander";
import { expect, test } from "vitest";
import { compile } from "../../../engine/run/lab-text.ts";
import { workloadNames } from "../../../os/maelstrom/config.ts";
import { registry } from "../../../os/registry.ts";
import { errorSentences, type QuorateError } from "../../../shared/errors.ts";
import { type WorkloadOptions, workloadLab } from "../../maelstrom/workload-lab.ts";
import { addTestOptions, parseWorkloadOptions, type TestFlags } from "./test-flags.ts";

const parse = (line: string): WorkloadOptions =>
	parseWorkloadOptions(addTestOptions(new Command()).parse(line.split(" "), { from: "user" }).opts<TestFlags>());

function refusal(line: string): string {
	try {
		parse(line);
		return "accepted";
	} catch (error) {
		return errorSentences(error as QuorateError).join(" ");
	}
}

test("options have Maelstrom's defaults and units", () => {
	const defaults = {
		nodes: ["n0", "n1", "n2", "n3", "n4"],
		clientCount: 5,
		timeLimitUs: 60e6,
		ratePerSecond: 5,
		latencyUs: 0,
		latencyDistribution: "constant",
		topology: "grid",
	};
	expect(() => parse("-w broadcast --nemesis partition --rate 0")).toThrow("needs requests");
	expect(parse("-w broadcast --nemesis partition")).toMatchObject({
		...defaults,
		nemesis: { kinds: ["partition"], intervalUs: 10e6 },
	});
	expect(
		parse("-w g-set --node-count 3 --concurrency 4n --time-limit 20 --latency 100 --rate 0.5 --availability total"),
	).toMatchObject({
		...{ clientCount: 12, timeLimitUs: 20e6, latencyUs: 100e3 },
		...{ ratePerSecond: 0.5, availabilityRatio: 1, nemesis: null },
	});
	expect(parse("-w lin-kv --time-limit 500ms --latency 1s")).toMatchObject({
		clientCount: 10,
		timeLimitUs: 500e3,
		latencyUs: 1e6,
	});
});

test.each([
	["-w brodcast", /did you mean broadcast/],
	["--rate 5", /Give --workload NAME or --exercise NAME/],
	["-w echo --nemesis partition,crash", /Unknown nemesis: "crash"; did you mean kill/],
	["-w echo --nemesis kill,", /Unknown nemesis: ""/],
	["-w echo --nemesis pause --rate 0", /needs requests/],
	["-w echo --nemesis kill,partition --nemesis-interval 0.3", /from 600ms/],
	["-w echo --nemesis partition --node-count 1", /at least 2 nodes/],
	["-w echo --nemesis-interval 3", /needs --nemesis/],
	["-w echo --nemesis partition --nemesis-interval 0.01", /from 300ms/],
	["-w echo --nodes n1,n1", /"n1": another node has that name/],
	["-w echo --nodes n1,c1", /"c1": c0, c1 and so on are the clients/],
	["-w echo --node lin-kv", /that is a service/],
	["-w echo --nodes db.example", /begins with a letter/],
	["-w echo --nodes ,", /1 to 100 nodes; found 0/],
	["-w echo --nodes-file no-such-file", /no-such-file cannot be read/],
	["-w txn-list-append --consistency-models serializable,causal", /cannot check the consistency model "causal"/],
	["-w txn-list-append --consistency-models serialisable", /no consistency model "serialisable"/],
	["-w txn-list-append --max-txn-length 0", /--max-txn-length must be a whole number from 1 to 100/],
	["-w kafka --key-count 101", /--key-count must be a whole number from 1 to 100/],
	["-w echo --topology ring", /grid, line, total, tree, tree2, tree3, tree4/],
	["-w echo --concurrency 0n", /1 to 500 clients/],
	["-w echo --availability 99", /from 0 to 1, or total/],
	["-w echo --time-limit 0", /--time-limit must be a number of seconds/],
	["-w echo --latency 1,5", /--latency must be a number of milliseconds/],
])("%s is refused", (line, message) => {
	expect(refusal(line)).toMatch(message);
});

test.each(workloadNames)("the lab of %s compiles without warnings", (workload) => {
	const program = { service: "./node.js", files: new Map([["node.js", "export default function () {}"]]) };
	for (const options of ["--node-count 1", "--node-count 3 --concurrency 1 --latency 7 --latency-dist uniform"]) {
		const { plan, warnings } = compile(workloadLab(parse(`-w ${workload} ${options}`), program), registry, {});
		expect(warnings).toEqual([]);
		expect(plan.nodes.map(({ name }) => name)).toEqual(
			expect.arrayContaining(["n0", "c1", "lin-kv", "seq-kv", "lww-kv", "lin-tso"]),
		);
	}
});

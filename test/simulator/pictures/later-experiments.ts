/** The second and third experiments of Try this as data. Each continues the run of those before it. */

export interface LaterExperiment {
	/** As in a scenario. If a step leaves a choice, they have one of its targets, and the test tries all. */
	readonly commands: readonly string[];
	/** When its effects are evaluated, and the next one begins. */
	readonly seconds: number;
	/** Checks for what the suggestion promises. */
	readonly effects: readonly string[];
}

export interface ExperimentSeries {
	/** The commands of the first experiment, whose effects first-experiments.ts has. */
	readonly first: readonly string[];
	readonly later: readonly LaterExperiment[];
}

const step = (commands: readonly string[], seconds: number, ...effects: readonly string[]): LaterExperiment => ({
	commands,
	seconds,
	effects,
});

export const experimentSeries: { readonly [lab: string]: ExperimentSeries } = {
	"budget-pdf": {
		first: ["6s crash leader of *-1"],
		later: [
			step(["12s crash tokyo-1"], 24, "throughput of shell.open == 0 after 13s", "errors at laptop >= 1 after 13s"),
			step(
				["24s restart *-1", "36s cut laptop texas-1"],
				48,
				"throughput of shell.open > 0 between 24s and 36s",
				"throughput of shell.open > 0 after 37s",
			),
		],
	},
	"failure-detectors": {
		first: ["2s crash node-3", "2500ms pause node-5"],
		later: [
			step(
				["8s cut node-1 node-2"],
				16,
				"dropped from node-1 to node-2 >= 1",
				"facts membership.state with key=node-1 with state=dead == 0",
				"facts membership.state with key=node-2 with state=dead == 0",
			),
			step(
				["16s partition {node-1} {*}"],
				26,
				"facts membership.state of node-4 with key=node-1 with state=dead >= 1",
				"facts membership.state of node-1 with key=node-4 with state=dead >= 1",
			),
		],
	},
	"fifty-servers": {
		first: ["2s crash web-1", "2300ms crash web-12", "2600ms crash web-23"],
		later: [
			step(['5s ask crowd "rate 600"'], 12, "highest balancer.refused >= 10 after 5s"),
			step(["12s crash balancer"], 15, "throughput of visit == 0 after 12500ms"),
		],
	},
	"front-door": {
		first: ['1s ask crowd "rate 300"'],
		later: [
			step(
				["4s restart web-6 web-7 web-8 web-9 web-10", "8s crash web-3"],
				12,
				"lowest balancer.waiting == 0 between 5s and 8s",
				"errors of visit == 0 after 7s",
			),
			step(["12s set link crowd balancer latency 2s"], 16, "throughput of visit == 0 after 14s"),
		],
	},
	"leader-election": {
		first: ["3s crash leader of server-*"],
		later: [
			step(["8s crash leader of server-*"], 14, "facts raft.server with role=leader >= 1 after 8s"),
			step(
				["14s crash server-1", "20s restart server-*"],
				28,
				"facts raft.server with role=leader == 0 between 14100ms and 20s",
				"throughput of store-load.request == 0 between 14500ms and 20s",
				"throughput of store-load.request > 0 after 20s",
			),
		],
	},
	"movie-night": {
		first: ["9s crash chicago-door"],
		later: [
			step(["16s crash ohio-door"], 28, "throughput of player.segment at laptop == 0 after 17s"),
			step(
				["28s restart chicago-door ohio-door", "40s crash chicago-edge-1"],
				50,
				"facts player.stall of laptop >= 1 between 28s and 38s",
				"requests to chicago-edge-2 from chicago-door >= 1 after 40s",
				"facts player.stall of laptop == 0 after 38s",
			),
		],
	},
	"one-box-or-many": {
		first: ["4s crash worker-2"],
		later: [
			step(
				["8s crash box"],
				15,
				"facts coupling.result of box == 0 after 8s",
				"facts coupling.result of lead >= 1 after 8s",
			),
			step(["15s crash lead"], 22, "facts coupling.result == 0 after 15s"),
		],
	},
	"one-computer": {
		first: ['4s ask laptop "primes 1000000 &"', "6s crash a1"],
		later: [
			step(
				['8s ask laptop "echo milk >> notes.txt"', "12s crash @rack-b", '13s ask laptop "cat notes.txt"'],
				34,
				"throughput of shell.command > 0 after 13s",
				"errors of shell.command == 0",
			),
			step(["34s crash @rack-c", '35s ask laptop "cat notes.txt"'], 58, "errors of shell.command >= 1"),
		],
	},
	"one-computer-500": {
		first: ['4s ask laptop "primes 200000000 -j 400 &"', "6s crash @rack-e"],
		later: [
			step(
				['9s ask laptop "echo milk >> notes.txt"', "14s crash names-a", '15s ask laptop "cat notes.txt"'],
				24,
				"throughput of shell.command > 0 after 15s",
				"errors of shell.command == 0",
			),
			step(["24s crash names-b", '25s ask laptop "cat notes.txt"'], 47, "errors of shell.command >= 1"),
		],
	},
	"quorum-of-three": {
		first: ["3s cut server-1 server-2"],
		later: [
			step(
				["6s cut server-1 witness"],
				11,
				"facts pair.role of server-2 with role=active >= 1 after 6s",
				"holds pair.oneWriter",
			),
			step(["11s crash witness"], 20, "throughput of pair-customer.order == 0 after 14s"),
		],
	},
	"server-on-fire": {
		first: ["8s crash machine-3"],
		later: [
			step(["14s crash db-1"], 45, "throughput of shell.run > 0 after 16s", "errors of shell.run == 0"),
			step(["45s crash db-2", '46s ask laptop "run primes 590000"'], 70, "errors of shell.run >= 1 after 45s"),
		],
	},
	"shopping-cart": {
		first: ["5s crash web-2"],
		later: [
			step(["10s crash db-1"], 16, "errors of carts.add == 0 after 10s", "throughput of carts.add > 0 after 11s"),
			step(["16s crash door"], 22, "throughput of carts.add == 0 after 17s"),
		],
	},
	"slowest-answer": {
		first: ["3s crash server-1"],
		later: [
			step(["5s crash server-2"], 10, "errors of query >= 1", "throughput of query == 0 after 6500ms"),
			step(
				["10s restart server-1 server-2", "13s crash server-1", "14s crash server-3"],
				20,
				"errors of query == 0 after 13s",
				"throughput of query > 0 after 15s",
			),
		],
	},
	"split-brain": {
		first: ["3s cut server-1 server-2"],
		later: [
			step(
				["7s crash server-1"],
				14,
				"errors of pair-customer.order == 0 after 10s",
				"throughput of pair-customer.order at ann-* > 0 after 10s",
				"throughput of pair-customer.order at bob-* > 0 after 10s",
			),
			step(["14s crash database"], 19, "throughput of pair-customer.order == 0 after 15s"),
		],
	},
	"ten-thousand-drives": {
		first: ["600s crash texas-a-1"],
		later: [
			step(["1500s crash @texas"], 2400, "highest drives.lost <= 0", "highest drives.missing >= 1000"),
			step(["2400s crash coordinator"], 4000, "delivered drives.rebuild == 0 after 2500s"),
		],
	},
	"three-copies": {
		first: ["12s crash @texas"],
		later: [
			step(["24s crash @ireland"], 40, "throughput of files.open > 0 after 26s"),
			step(
				["40s crash @tokyo", "52s restart @tokyo"],
				70,
				"throughput of files.open == 0 between 41s and 52s",
				"throughput of files.open > 0 after 52s",
			),
		],
	},
	"which-came-first": {
		first: ['2s ask B "write hello"', '3s ask A "write hello"', "4s clock B -30s"],
		later: [step(['6s ask A "write again"'], 8, "highest clock.discarded >= 1 after 6s")],
	},
};

/**
 * Correct and incorrect attempts at every task of the built-in lessons, as sequences of student inputs. See
 * `TaskAttempt.inputs` for the notation.
 */
type Inputs = readonly string[];

export interface TaskCase {
	/** Input sequences that solve the task. The first is the solution that the lesson intends. */
	readonly solutions: readonly [Inputs, ...Inputs[]];
	/** Input sequences that must leave the task unsolved. */
	readonly mistakes: readonly [Inputs, ...Inputs[]];
	/**
	 * By default, the first solution is also tested after waiting past the end of the lab's duration. This field skips
	 * that test and gives the reason. `expires`: the task can only be solved early in the run, so a hint must offer a
	 * restart. `costly`: the simulation takes too long.
	 */
	readonly lateSolutionSkipReason?: "expires" | "costly";
}

export const laptopCommand = (line: string): string => `ask laptop "${line}"`;
export const waits = (count: number): Inputs => Array.from({ length: count }, () => "wait");

const openBudget = laptopCommand("open budget.pdf");
const openPhoto = laptopCommand("open photo.jpg");
const destroyRegion = (region: string): string => `crash ${region}-*; wipe ${region}-*; restart ${region}-*`;
const destroyRacks = (...racks: string[]): Inputs => [
	...racks.map((rack) => `crash ${rack}-*; wipe ${rack}-*`),
	"wait",
];

export const taskCases: { readonly [lesson: string]: { readonly [task: string]: TaskCase } } = {
	"who-has-my-file": {
		"wait:1": {
			solutions: [
				[laptopCommand("whereis budget.pdf")],
				[laptopCommand("where is budget.pdf"), laptopCommand("whereis budget.pdf")],
			],
			mistakes: [[laptopCommand("whereis budgte.pdf")], [laptopCommand("whereis")], [openBudget]],
		},
		"wait:2": {
			solutions: [
				["crash ireland-1", openBudget],
				["crash tokyo-1", openBudget],
				["restart texas-1", "crash tokyo-1", "crash ireland-1", openBudget],
			],
			mistakes: [
				[openBudget],
				["crash ireland-1", "wait"],
				["crash ireland-1", laptopCommand("open budgte.pdf")],
				[laptopCommand("open budgte.pdf"), "crash ireland-1"],
				["crash ireland-1", "crash tokyo-1", openBudget],
				["cut laptop ireland-1", "cut laptop tokyo-1", openBudget],
				[laptopCommand("rm budget.pdf"), openBudget],
			],
		},
		repair: {
			solutions: [
				["restart texas-1", openBudget],
				["restart ireland-1", openBudget],
			],
			mistakes: [[openBudget], ["restart texas-1", laptopCommand("open budgte.pdf")]],
		},
	},
	"shared-memory-or-messages": { nodes: { solutions: [["8"], ["4", "12", "8"]], mistakes: [["7"], ["9"]] } },
	"which-event-came-first": {
		error: { solutions: [["499"]], mistakes: [["500"], ["100"]] },
		same: {
			solutions: [["cut A B"]],
			mistakes: [["crash B"], ["crash A"], ["pause B"], ["pause A", "resume A"]],
			lateSolutionSkipReason: "expires",
		},
	},
	"load-balancer": {
		"wait:1": {
			solutions: [
				["crash web-1", "crash web-2"],
				["crash web-5", "crash web-4"],
			],
			mistakes: [["crash web-1", "wait"], ["crash balancer"], ["cut crowd balancer"]],
		},
		refuse: {
			solutions: [["crash balancer"], ["cut crowd balancer"], ["crash web-1", "pause balancer"]],
			mistakes: [["crash crowd"], ["crash web-1", "crash web-2", "crash web-3", "crash web-4"]],
		},
	},
	"fifty-servers": {
		enough: { solutions: [["50"], ["55"]], mistakes: [["40"], ["48"]] },
		smallest: { solutions: [["47"]], mistakes: [["46"], ["48"]] },
	},
	"slowest-answer": { fewer: { solutions: [["5"], ["2"]], mistakes: [["30"]] } },
	"job-goes-on": {
		again: {
			solutions: [
				["crash machine-1", "crash machine-2"],
				["crash machine-2", "crash machine-1", "crash machine-3"],
			],
			mistakes: [
				["crash machine-1", "wait"],
				["crash machine-3", "crash machine-4"],
			],
			lateSolutionSkipReason: "expires",
		},
	},
	"copies-in-three-regions": {
		"wait:1": {
			solutions: [
				["texas", "tokyo"].map(destroyRegion),
				["ireland", "tokyo"].map(destroyRegion),
				[destroyRegion("texas"), openPhoto, "wait", destroyRegion("ireland")],
			],
			mistakes: [["texas", "texas"].map(destroyRegion), [openPhoto]],
		},
		"wait:2": { solutions: [[openPhoto]], mistakes: [[destroyRegion("ireland"), openPhoto]] },
		race: {
			solutions: [
				[...["texas", "ireland", "tokyo"].map(destroyRegion), openPhoto, "wait"],
				[...["tokyo", "texas", "ireland"].map(destroyRegion), "wait", openPhoto, "wait"],
			],
			mistakes: [
				[...["texas", "ireland"].map(destroyRegion), openPhoto, "wait"],
				[...["texas", "ireland", "tokyo"].flatMap((region) => [destroyRegion(region), ...waits(2)]), openPhoto, "wait"],
			],
		},
	},
	"files-on-cheap-drives": {
		racks: {
			solutions: [destroyRacks("texas-a", "ireland-a", "tokyo-a"), destroyRacks("tokyo-b", "kenya-a", "ireland-a")],
			mistakes: [destroyRacks("texas-a", "texas-b")],
			lateSolutionSkipReason: "costly",
		},
	},
	"stateless-servers": {
		lost: { solutions: [["event 1909"], ["event 2026"]], mistakes: [["event 1908"], ["node web-2"]] },
		database: {
			solutions: [
				["crash db-1", "crash db-2"],
				["crash db-3", "crash db-1"],
				["crash db-2", "crash db-3"],
			],
			mistakes: [
				["crash db-1", "wait"],
				["crash db-2", "wait"],
				["crash db-3", "wait"],
				["crash web-1", "crash web-2", "crash web-3"],
			],
			lateSolutionSkipReason: "expires",
		},
	},
	"split-brain": {
		lost: { solutions: [["event 1372"], ["event 1414"]], mistakes: [["event 1371"], ["node server-1"]] },
		"no-cut": {
			solutions: [
				["pause server-1", "resume server-1"],
				["pause server-1", "wait", "resume server-1"],
			],
			mistakes: [
				["cut server-1 server-2", "wait"],
				["crash server-1", "restart server-1"],
				["pause server-1", "wait"],
			],
		},
	},
	quorum: {
		attack: {
			solutions: [
				["pause server-1", "resume server-1"],
				["pause server-1", "wait", "resume server-1"],
			],
			mistakes: [
				["cut server-1 server-2", "heal server-1 server-2"],
				["crash server-1", "restart server-1"],
				["pause witness", "resume witness"],
			],
		},
	},
	"film-goes-on": {
		smallest: { solutions: [["4"]], mistakes: [["3"], ["5"]] },
		answer: { solutions: [["1"]], mistakes: [["2"]] },
	},
	review: { node: { solutions: [["node web-3"]], mistakes: [["node web-2"], ["node door"]] } },
	"lost-messages": {
		"wait:1": {
			solutions: [["pause server-1"], ["crash server-1"]],
			mistakes: [["cut client-1 server-1"], ["crash client-1"], ["pause client-1", "resume client-1"]],
		},
		again: {
			solutions: [
				["cut client-1 server-1", "heal client-1 server-1"],
				["cut client-1 server-1", "wait", "heal client-1 server-1"],
			],
			mistakes: [
				["cut client-1 server-1", "wait"],
				["crash server-1", "restart server-1", "wait"],
			],
		},
	},
	"failure-detectors": {
		"wait:1": {
			solutions: [["pause node-5"], ["cut node-1 node-2"]],
			mistakes: [
				["crash node-5", "wait"],
				["crash node-5", "restart node-5"],
			],
		},
		others: {
			solutions: [
				["cut node-1 node-2", "pause node-5"],
				["pause node-1", "resume node-1"],
			],
			mistakes: [
				["cut node-1 node-2", "wait"],
				["crash node-5", "restart node-5"],
			],
		},
	},
	gossip: {
		"wait:1": {
			solutions: [["restart node-3"], ["crash node-7", "restart node-3", "restart node-7"]],
			mistakes: [["crash node-7", "restart node-3"]],
		},
		stop: {
			solutions: [["crash node-1"], ["pause node-1", "crash node-1"]],
			mistakes: [["pause node-1"], ["crash node-2", "crash node-1"]],
			lateSolutionSkipReason: "expires",
		},
	},
	"clock-sync": {
		alone: {
			solutions: [["cut server slow"], ["crash server", "restart server", "cut server slow"]],
			mistakes: [["crash server", "wait"], ["pause slow"], ["crash slow"], ["cut server fast", "cut server slow"]],
		},
	},
	"causal-order": {
		"wait:1": {
			solutions: [["cut node-1 node-3"]],
			mistakes: [["crash node-3"], ["cut node-2 node-3"], ["pause node-3"]],
			lateSolutionSkipReason: "expires",
		},
		many: {
			solutions: [["cut node-1 node-2"], ["cut node-3 node-4"]],
			mistakes: [["pause node-1", "wait"]],
			lateSolutionSkipReason: "expires",
		},
	},
	snapshot: {
		"wait:1": {
			solutions: [["cut branch-1 branch-2"], ["cut branch-2 branch-3"], ["crash branch-3"]],
			mistakes: [["crash branch-1"], ["pause branch-2", "resume branch-2"]],
		},
		price: { solutions: [["10"]], mistakes: [["9"], ["11"]] },
	},
	"mutual-exclusion": {
		"wait:1": {
			solutions: [
				["pause node-2", "resume node-2"],
				["pause node-1", "pause node-4", "resume node-1", "resume node-4"],
			],
			mistakes: [
				["pause node-2", "wait"],
				["crash node-2", "restart node-2"],
				["cut node-1 node-2", "heal node-1 node-2"],
				["pause node-1", "pause node-4", "resume node-1"],
			],
		},
		price: { solutions: [["10"]], mistakes: [["9"], ["11"]] },
	},
	deadlock: {
		patience: { solutions: [["100"], ["50"]], mistakes: [["2000"]] },
		probe: { solutions: [["100"], ["50"]], mistakes: [["2000"]] },
	},
	tickets: {
		"wait:1": {
			solutions: [
				["crash server", "restart server"],
				["pause server", "crash server", "wait", "restart server"],
			],
			mistakes: [
				["crash server", "wait"],
				["pause server", "resume server"],
				["crash client-1", "restart client-1"],
			],
		},
		missing: {
			solutions: [["cut client-1 server"], ["pause server"]],
			mistakes: [["crash server"], ["crash client-1"]],
		},
	},
	elections: {
		"wait:1": {
			solutions: [
				["crash node-5", "crash node-4"],
				["pause node-4", "pause node-5"],
			],
			mistakes: [["crash node-5"], ["crash node-1", "crash node-2"]],
		},
		alone: {
			solutions: [
				[2, 3, 4, 5].map((node) => `cut node-1 node-${node}`),
				[5, 4, 3, 2].map((node) => `pause node-${node}`),
			],
			mistakes: [[2, 3, 4, 5].map((node) => `crash node-${node}`), ["cut node-1 node-5", "wait"]],
		},
	},
	raft: {
		"wait:1": {
			solutions: [
				["crash server-2", "crash server-3"],
				["crash server-5", "crash server-4"],
			],
			mistakes: [
				["crash server-2", "wait"],
				["crash server-3", "wait"],
				["restart server-1", "crash server-2", "crash server-3"],
			],
		},
		two: {
			solutions: [["pause server-1"], ["crash server-5", "pause server-1"]],
			mistakes: [
				["crash server-1", "restart server-1"],
				["pause server-2", "resume server-2"],
			],
		},
	},
	commit: {
		"wait:1": {
			solutions: [["restart coordinator"], ["crash participant-1", "restart participant-1", "restart coordinator"]],
			mistakes: [
				[1, 2, 3].flatMap((node) => [`crash participant-${node}`, `restart participant-${node}`]),
				["crash participant-2", "restart coordinator", "wait"],
			],
		},
		majority: {
			solutions: [
				["crash coordinator", "crash participant-3", ...waits(2)],
				["crash participant-1", "crash coordinator", ...waits(2)],
			],
			mistakes: [
				["crash coordinator", ...waits(2)],
				["crash coordinator", "crash participant-1", "crash participant-2", ...waits(4)],
				["wait", "crash coordinator", "crash participant-3", ...waits(2)],
			],
			lateSolutionSkipReason: "expires",
		},
	},
	leaderless: {
		read: { solutions: [["2"]], mistakes: [["1"], ["3"]] },
		stop: {
			solutions: [
				["crash store-2", "crash store-4"],
				["crash store-5", "crash store-2"],
			],
			mistakes: [
				["crash store-2", "wait"],
				["crash ann", "crash bob"],
			],
			lateSolutionSkipReason: "expires",
		},
	},
	misbehaving: {
		"wait:1": {
			solutions: [["restart bad"], ["crash good", "restart good", "restart bad"]],
			mistakes: [["crash good", "restart good"]],
		},
		silent: {
			solutions: [["pause good"], ["cut watcher good"]],
			mistakes: [["crash good"], ["pause bad"], ["pause watcher", "resume watcher"]],
		},
	},
};

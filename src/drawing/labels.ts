/** All user-facing text of the drawings. */

import type { FlowFailure } from "../shared/events/traffic.ts";
import { pluralise, pluraliseUngrouped } from "../shared/plural.ts";
import { nodeStatusLabels } from "../shared/projection/common-labels.ts";
import { formatThousands } from "../shared/units.ts";
import type { BandKind } from "./bands.ts";
import type { LinkState, NodeState } from "./node-state.ts";

const failingVerbs = { lost: "are lost", error: "fail", timeout: "time out" };

export const drawingLabels = {
	nodeStates: {
		...nodeStatusLabels,
		leader: "leader",
		slow: "slow",
		draining: "draining",
		drained: "drained",
		suspected: "suspected",
		consideredDead: "considered dead",
	} satisfies {
		readonly [state in NodeState]: string;
	},
	linkStates: {
		up: "up",
		changed: "changed",
		oneWay: "cut one way",
		clogged: "holds messages",
		cut: "cut",
		blocked: "blocked",
		lossy: "loses all",
	} satisfies {
		readonly [state in LinkState]: string;
	},
	programFailures: { exception: "program error", hung: "program hung", outOfMemory: "out of memory" },
	failing: "failing",
	addSpare: { server: "Add a server", machine: "Add a machine", client: "Add a client" },
	/** A title may be a plural, but a sentence needs a singular. */
	titledGroup: (title: string) => `the group “${title}”`,
	ownLink: (fault: string) => `link ${fault}`,
	stepsInFold: "unfold it to see the steps inside",
	cutOff: "cut off",
	flows: {
		rate: (count: number) => `${formatThousands(count)} a second`,
		failures: { lost: "lost", error: "error", timeout: "no answer" } satisfies {
			readonly [kind in FlowFailure]: string;
		},
		failingShare: (isAll: boolean, failure: FlowFailure) => `${isAll ? "all" : "most"} ${failingVerbs[failure]}`,
		failedCount: (count: number) => `${formatThousands(count)} ${count === 1 ? "fails" : "fail"}`,
		none: "gets none",
		between: (from: string, to: string) => `${from} to ${to}`,
	},
	/** Above a queue whose length is unknown. */
	unreadQueue: "queue",
	restarted: "restarted",
	shelves: {
		unreachable: "out of reach",
		more: (count: number) => `${formatThousands(count)} more`,
		/** From the longest. */
		omitted: (count: number) => [`+${formatThousands(count)} more`, `+${count}`],
	},
	/** Lists of texts go from the longest to the shortest. */
	racks: {
		heading: "What really happens",
		noFile: "No file is in use",
		nameServers: "Name servers",
		noVote: "no vote",
		voteless: (names: readonly string[]) => [`no vote: ${names.join(", ")}`, `${names.length} without a vote`],
		machines: "Machines",
		otherMachines: "Other machines",
		more: (count: number) => `+${count}`,
		results: (count: number) => pluralise(count, "result"),
		clock: (skew: string) => `clock ${skew}`,
		step: (number: number, text: string) => `Step ${number} of the last command: ${text}`,
		tasks({ count, movedCount }: { readonly count: number; readonly movedCount: number }): readonly string[] {
			const all = pluralise(count, "task");
			if (movedCount === 0) return count === 0 ? ["idle"] : [all, String(count)];
			return movedCount === count ? [`+${all}`, `+${count}`] : [`${count - movedCount}+${movedCount} tasks`, all];
		},
		key: {
			core: "core",
			process: "process",
			idle: "idle machine",
			busy: (coreCount: number) => (coreCount === 1 ? "busy machine" : `1 of ${coreCount} cores busy`),
			tasks: { takeover: "task taken over", move: "moved task", backup: "backup task" },
			copies: { held: "has a copy of the file", new: "new copy", unreachable: "out of reach" },
			omitted: "more copies",
			moved: "process moved",
			copied: "block copied",
			result: "results",
			shuffle: "shuffle",
			takenOver: "taken over",
			command: "last command",
		},
	},
	request: "message",
	reply: "reply",
	lost: "lost",
	held: "held",
	fates: { lost: "lost", held: "held", inTransit: "in transit" },
	copy: "duplicate",
	queue: (count: number) => `queue ${count}`,
	suspectedBy: (who: string | number, isDead = false) => `${isDead ? "considered dead" : "suspected"} by ${who}`,
	/** Where "considered dead" does not fit. */
	quotedDead: "“dead”",
	someOf: (count: number, total: number) => `${count} of ${total}`,
	each: (text: string) => `${text} each`,
	linkCount: (count: number | string) => `${count} links`,
	faultyLinks: (count: number, fault: string) => `${pluraliseUngrouped(count, "link")} ${fault}`,
	linkFaults: { cut: "cut", blocked: "blocked", lossy: "losing all", clogged: "holding", changed: "changed" },
	via: (names: string) => `detour via ${names}`,
	partitionGroups: (groups: readonly string[]) => `partition: ${groups.join(" | ")}`,
	topologyLegend: {
		links: {
			up: "link",
			changed: "changed link",
			clogged: "holds messages",
			lossy: "loses all",
			blocked: "blocked",
			cut: "cut",
		},
		flow: "requests in the last second",
		failingFlow: "failing",
		abandoned: "given up on",
		routine: "heartbeat or health check",
		timer: (name: string) => `timer: ${name}`,
		troubled: "running, but failing or faulty",
		failingClient: "its requests fail",
		foldedGroup: "folded group",
		oneWay: "one direction",
		detour: "detour",
		bundle: "several links",
		ungrouped: "nodes outside the walls reach all groups",
		letter: "group of the partition",
		load: "load: low, over 60%, over 80%",
		titledLeader: (title: string) => `${title} (leader)`,
		tile: "node, filled by its load",
		collapsedGroup: "collapsed group",
		expandedGroup: "expanded group",
		queue: "waiting",
		clock: "clock skew",
		selected: "selected",
		marked: "selected for a partition",
		causes: "causes",
		effects: "effects",
		/** Used when all nodes are among the causes or effects. */
		nearestCauses: "nearest causes",
		nearestEffects: "nearest effects",
	},
	clockDrifts: { fast: "fast", slow: "slow" },
	skewedClocks: (count: number) => (count === 1 ? "1 clock off" : `${count} clocks off`),
	commonLatency: (text: string) => `most links: ${text}`,
	partition: "partition",
	/** Labels of fault bands. */
	bands: {
		down: "down",
		paused: "paused",
		slow: "slow",
		drift: "clock",
		jump: "clock set",
		partition: "partition",
		cut: "cut",
		clogged: "held",
		changed: "changed",
	} satisfies {
		readonly [kind in BandKind]: string;
	},
	bandActive: (title: string, from: string, length: string) => `${title} since ${from}, for ${length} so far`,
	bandEnded: (title: string, from: string, length: string) => `${title} from ${from} for ${length}`,
	groupSize: (count: number, noun: string) => `${count} ${noun}`,
	network: "network",
	moreBands: (count: number) => `${count} more`,
	/** Explains why network faults are missing when the axis shows logical time. */
	faultsNotShown: (count: number) =>
		count === 1 ? "1 network fault is not shown in this order" : `${count} network faults are not shown in this order`,
	faultsNotShownShort: (count: number) => `${count} not shown in this order`,
	/** Label of the time axis. */
	axes: { true: "simulation time", local: "node clocks", causal: "L  Lamport time", vector: "Σ  sum of vector clock" },
	simulationTime: (time: string) => `simulation time ${time}`,
	consistentCut: (time: string, lanes: string) =>
		`Consistent cut at ${time}: ${lanes}. All causes of an event before the cut are before it, too.`,
	clockReadings: (time: string, lanes: string) => `Clocks at simulation time ${time}: ${lanes}.`,
	cutAfter: (name: string, event: string) => `${name} after ${event}`,
	cutBefore: (name: string) => `${name} before its first event here`,
	cutReading: (name: string, reading: string) => `${name} ${reading}`,
	cutMore: (count: number) => `and ${count} more`,
	seed: (seed: number) => `seed ${seed}`,
	at: (time: string) => `at ${time}`,
	linkChange: (link: string, state: string) => `${link}: ${state}`,
	omitted: (count: number) => `${count} messages are not drawn`,
} as const;

/**
 * Gossip: one member knows a rumour, and in every round members call each other at random until all know it. No member
 * is essential, and losing a tenth of all messages costs only one or two rounds.
 */

import type { Fact, Invariant, Message, NodeContext, Service, ServiceDefinition } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import type { MessageShapes } from "../../shared/plan/body-shape.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { offerActions } from "../common/actions.ts";
import { endlessConfig, isEndlessConfig } from "../common/config/endless.ts";
import { type Group, groupOf } from "../common/group/group.ts";
import type { Inspected } from "../common/inspection.ts";
import { type GossipConfig, gossipSettings, readGossipConfig } from "./config.ts";
import { type memberInspection, rumourKnown, rumourLearned, rumourStarted, spreadExpected } from "./fact-names.ts";
import { predictSpread, pushRounds } from "./formulas.ts";
import {
	answerMessage,
	callMessage,
	type Exchange,
	learnedMeasure,
	RumourStream,
	roundTimer,
} from "./rumour-stream.ts";
import { SpreadTracker, spreadRoundsMax } from "./spread-tracker.ts";
import { type GossipKind, gossipKinds, Spreader } from "./spreading.ts";

export const serviceName = "gossip";
const messageName = (kind: GossipKind): string => `gossip.${kind}`;
const everyoneLearns = "gossip.everyoneLearns";
const spreadsInTime = "gossip.spreadsInTime";

/** Members with a single rumour and those with many do not understand each other. */
const whenEndless = { key: "endless", choices: ["on"] };
const firstMessages = [
	{ message: callMessage, onlyWith: whenEndless },
	{ message: messageName(gossipKinds[0]), unless: whenEndless },
];

class Gossip {
	readonly #ctx: NodeContext;
	readonly #config: GossipConfig;
	readonly #group: Group;
	readonly #spreader: Spreader;
	#round = 0;
	#learnedInRound = -1;
	#sent = 0;

	constructor(ctx: NodeContext, config: GossipConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#group = groupOf(ctx, serviceName);
		this.#spreader = new Spreader(config);
	}

	boot(): void {
		const ctx = this.#ctx;
		if (this.#group.me === 0 && ctx.incarnation === 1) {
			ctx.fact(rumourStarted, this.#group.names.length);
			ctx.fact(spreadExpected, predictSpread(this.#config, this.#group.names.length));
			this.#spreader.learn();
			this.#learned();
		}
		const timer = ctx.every(this.#config.roundUs, roundTimer, () => {
			if (++this.#round > this.#config.rounds) timer.cancel();
			else this.#call();
		});
	}

	#call(): void {
		const kind = this.#spreader.call();
		const others = this.#group.names.filter((_, index) => index !== this.#group.me);
		if (kind !== null && others.length > 0) this.#send(this.#ctx.random.pick(others), kind);
	}

	#learned(): void {
		this.#learnedInRound = this.#round;
		this.#ctx.fact(rumourLearned, this.#round);
		this.#ctx.measure(learnedMeasure, this.#round);
	}

	receive(kind: GossipKind, { from }: Message): void {
		if (this.#group.indexOf(from) < 0) return;
		const knew = this.#spreader.knows;
		const answer = this.#spreader.receive(kind);
		if (!knew && this.#spreader.knows) this.#learned();
		if (answer !== null) this.#send(from, answer);
	}

	#send(to: string, kind: GossipKind): void {
		this.#sent++;
		this.#ctx.send(to, messageName(kind), this.#round);
	}

	inspect(): Inspected<typeof memberInspection> {
		const members = this.#group.names.length;
		return {
			mode: this.#config.mode,
			round: Math.min(this.#round, this.#config.rounds),
			knows: this.#spreader.knows,
			interested: this.#spreader.isInterested,
			learnedInRound: this.#learnedInRound < 0 ? null : this.#learnedInRound,
			messagesSent: this.#sent,
			roundsExpected: `push: log2 N + ln N = ${Math.round(10 * pushRounds(members)) / 10}`,
		};
	}
}

const gossipInvariants: readonly Invariant[] = [
	{
		name: everyoneLearns,
		shows: "Every member learns the rumour before the run ends (Demers 1987).",
		facts: [rumourStarted, rumourLearned],
		isAboutEnd: true,
		start() {
			let members = 0;
			const knowing = new Set<string>();
			return {
				onFact(fact: Fact): null {
					if (isFact(fact, rumourStarted)) members = fact.value;
					else if (isFact(fact, rumourLearned)) knowing.add(fact.node);
					return null;
				},
				affectedCount: () => members - knowing.size,
				end: () =>
					knowing.size >= members ? null : `${members - knowing.size} of ${members} members did not learn the rumour`,
			};
		},
	},
	{
		name: spreadsInTime,
		shows: `With endless gossip, every running member learns each rumour within ${spreadRoundsMax} rounds.`,
		facts: [rumourKnown],
		appliesTo: (cluster) => cluster.nodesWith(serviceName).some(({ config }) => isEndlessConfig(config)),
		start(cluster) {
			const members = cluster.nodesWith(serviceName).map(({ name }) => name);
			const tracker = new SpreadTracker(members);
			return {
				onNodeEvent({ node, kind }): null {
					if (kind === "booted" && members.includes(node)) tracker.onBoot(node);
					if (kind === "crashed") tracker.onCrash(node);
					return null;
				},
				onFact(fact: Fact): string | null {
					if (isFact(fact, rumourKnown)) tracker.onFact(fact.node, fact.value, fact.atUs);
					const overdue = tracker.findOverdue(fact.atUs);
					if (overdue === undefined) return null;
					return `${overdue.origin}'s rumour had not reached ${pluraliseUngrouped(overdue.missing.size, "running member")} after ${spreadRoundsMax} rounds`;
				},
			};
		},
	},
];

function startStream(ctx: NodeContext, config: GossipConfig): Service {
	const stream = new RumourStream(ctx, config, groupOf(ctx, serviceName));
	const receive = (message: Message<Exchange>): void => stream.receive(message);
	return {
		boot: () => stream.boot(),
		on: { [callMessage]: receive, [answerMessage]: receive },
		...offerActions(true, { spread: () => stream.start() }),
		inspect: () => stream.inspect(),
	};
}

const bodies: MessageShapes = Object.fromEntries(gossipKinds.map((kind) => [messageName(kind), { body: "round" }]));

export const gossipDefinition: ServiceDefinition = {
	name: serviceName,
	version: 2,
	names: [
		...gossipKinds.map(messageName),
		roundTimer,
		learnedMeasure,
		rumourStarted,
		rumourLearned,
		spreadExpected,
		everyoneLearns,
	],
	optionalNames: (config) => (isEndlessConfig(config) ? [callMessage, answerMessage, rumourKnown, spreadsInTime] : []),
	freePlay: { config: endlessConfig, actions: [{ title: "Spread a rumour", request: "spread" }] },
	invariants: gossipInvariants,
	bodies,
	settings: gossipSettings,
	needs: {
		isCluster: true,
		sendsTo: [{ service: serviceName }],
		calls: firstMessages.map((need) => ({ ...need, service: serviceName })),
		answers: firstMessages,
	},
	configure: readGossipConfig,
	start(ctx, config: GossipConfig): Service {
		if (config.endless) return startStream(ctx, config);
		const gossip = new Gossip(ctx, config);
		return {
			boot: () => gossip.boot(),
			on: Object.fromEntries(
				gossipKinds.map((kind) => [messageName(kind), (message: Message) => gossip.receive(kind, message)]),
			),
			inspect: () => gossip.inspect(),
		};
	},
};

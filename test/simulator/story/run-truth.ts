/** What happened in a run, from its raw events. It shares no code with the story engine or with the projection. */
import { decode, type PlainValue } from "../../../src/shared/codec.ts";
import { required } from "../../../src/shared/errors.ts";
import { decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { EventKind } from "../../../src/shared/events/event-schema.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type ListedEvent, toListedEvent } from "../../support/kernel/event-list.ts";
import type { ToldRun } from "../../support/runs/told-run.ts";

export interface TrueEvent extends ListedEvent {
	readonly index: number;
}

export type TrueFact<Name extends string> = Omit<TrueEvent, "body"> & { readonly body: FactValue<Name> };

export interface TrueMessage {
	readonly index: number;
	readonly atUs: number;
	readonly from: string;
	readonly to: string;
	readonly name: string;
	readonly sequence: number;
	/** Equal for the messages of one trace. */
	readonly trace: string;
	readonly body: PlainValue;
	readonly expectsReply: boolean;
	/** The message that it answers. */
	readonly call: TrueMessage | null;
	readonly replies: TrueMessage[];
	/** Of all its copies. */
	readonly deliveries: TrueEvent[];
	readonly drops: TrueEvent[];
	readonly holds: TrueEvent[];
}

export type NodeStatus = "up" | "down" | "paused";

const statusAfter: { readonly [Kind in EventKind]?: NodeStatus } = {
	nodeBooted: "up",
	nodeCrashed: "down",
	nodePaused: "paused",
	nodeResumed: "up",
};
const nodeKinds = Object.keys(statusAfter) as readonly EventKind[];
const linkKinds = ["linkCut", "linkClogged", "linkHealed", "networkHealed"] as const;
const partitionKinds = ["networkPartitioned", "partitionHealed", "networkHealed"] as const;

export class RunTruth {
	readonly plan: Plan;
	readonly names: readonly string[];
	readonly #run: ToldRun;
	readonly #eventsByKinds = new Map<string, readonly TrueEvent[]>();
	#messages: readonly TrueMessage[] | null = null;

	constructor(run: ToldRun) {
		this.#run = run;
		this.plan = run.plan;
		this.names = run.plan.nodes.map(({ name }) => name);
	}

	nameOf(node: number): string {
		return required(this.names[node], `node ${node}`);
	}

	nodesOf(service: string): readonly string[] {
		return this.plan.nodes.flatMap(({ name, services }) => (services.some((s) => s.service === service) ? name : []));
	}

	settingsOf<Settings>(node: string, service: string): Settings {
		const services = this.plan.nodes[this.names.indexOf(node)]?.services;
		return required(
			services?.find((one) => one.service === service),
			`${service} on ${node}`,
		).config as Settings;
	}

	/** In log order. */
	events(...kinds: readonly EventKind[]): readonly TrueEvent[] {
		const known = this.#eventsByKinds.get(String(kinds));
		if (known !== undefined) return known;
		const ids = new Set(kinds.map(kindId));
		const events = this.#run.events
			.filter(({ words }) => ids.has(words[recordKindWord] as number))
			.map(({ words, index }): TrueEvent => {
				const event = decodeRecord(words, 0);
				if (typeof event === "string") throw new Error(event);
				const { kind, atUs, node, fields, lamport } = toListedEvent({ ...event, body: noBody }, this.plan);
				return new LazyEvent({ kind, atUs, node, fields, lamport, index }, event.body);
			});
		this.#eventsByKinds.set(String(kinds), events);
		return events;
	}

	/** Those up to a time, with their values. */
	facts<Name extends string>(name: Name, untilUs: number): readonly TrueFact<Name>[] {
		const facts = this.events("factStated").filter(({ fields, atUs }) => fields.name === name && atUs <= untilUs);
		return facts as unknown as TrueFact<Name>[];
	}

	get messages(): readonly TrueMessage[] {
		this.#messages ??= this.#linkMessages();
		return this.#messages;
	}

	/** For what the log cannot show. Undefined if the node is down. */
	inspect<State>(node: string, service: string, atUs: number): State | undefined {
		return this.#run.stateAt(atUs).get(node)?.[service] as State | undefined;
	}

	/** After all events of that time. */
	statusOf(node: string, atUs: number): NodeStatus {
		const last = this.events(...nodeKinds).findLast((event) => event.node === node && event.atUs <= atUs);
		return (last && statusAfter[last.kind]) ?? "down";
	}

	/** The first time of a period, and each later one at which a node or the network changed. */
	changesIn(fromUs: number, toUs: number): readonly number[] {
		const changes = [nodeKinds, linkKinds, partitionKinds].flatMap((kinds) => this.events(...kinds));
		return [fromUs, ...new Set(changes.map(({ atUs }) => atUs).filter((atUs) => atUs > fromUs && atUs <= toUs))];
	}

	isPartitioned(nodes: readonly [string, string], atUs: number): boolean {
		const last = this.events(...partitionKinds).findLast((event) => event.atUs <= atUs);
		const groups = last?.kind === "networkPartitioned" ? (last.body as number[][]) : [];
		const [first, second] = nodes.map((node) => groups.findIndex((group) => group.includes(this.names.indexOf(node))));
		return first !== second && first !== -1 && second !== -1;
	}

	/** Whether working links and switches lead from one node to the other, and no partition parts them. */
	hasRoute({ from, to }: { readonly from: string; readonly to: string }, atUs: number): boolean {
		if (this.isPartitioned([from, to], atUs)) return false;
		const changes = this.events(...linkKinds).filter((event) => event.atUs <= atUs);
		const works = (link: string, direction: string): boolean => {
			const last = changes.findLast(
				({ kind, fields }) =>
					kind === "networkHealed" || (fields.link === link && ["both", direction].includes(String(fields.direction))),
			);
			return last?.kind !== "linkCut" && last?.kind !== "linkClogged";
		};
		const start = this.names.indexOf(from);
		const reached = new Set([start]);
		for (const vertex of reached) {
			// Only switches forward, and they follow the nodes among the vertices.
			if (vertex !== start && vertex < this.names.length) continue;
			for (const { name, a, b } of this.plan.links) {
				if (a === vertex && works(name, "forward")) reached.add(b);
				if (b === vertex && works(name, "backward")) reached.add(a);
			}
		}
		return reached.has(this.names.indexOf(to));
	}

	/** Whether the network stops a call or its reply. */
	isCutOff([one, other]: readonly [string, string], atUs: number): boolean {
		return !this.hasRoute({ from: one, to: other }, atUs) || !this.hasRoute({ from: other, to: one }, atUs);
	}

	#linkMessages(): readonly TrueMessage[] {
		const byId = new Map<string, TrueMessage>();
		for (const event of this.events("messageSent")) {
			const { index, atUs, node: from, fields } = event;
			const call = byId.get(`${fields.to} ${fields.inReplyTo}`) ?? null;
			const message: TrueMessage = {
				index,
				atUs,
				from,
				to: String(fields.to),
				name: String(fields.name),
				sequence: Number(fields.sequence),
				trace: `${fields.traceNode} ${fields.traceSequence}`,
				expectsReply: fields.expects === "reply",
				call,
				replies: [],
				deliveries: [],
				drops: [],
				holds: [],
				get body() {
					return event.body;
				},
			};
			call?.replies.push(message);
			byId.set(`${from} ${fields.sequence}`, message);
		}
		for (const event of this.events("messageDelivered"))
			byId.get(`${event.fields.from} ${event.fields.sequence}`)?.deliveries.push(event);
		for (const event of this.events("messageDropped", "messageHeld"))
			byId
				.get(`${event.node} ${event.fields.sequence}`)
				?.[event.kind === "messageHeld" ? "holds" : "drops"].push(event);
		return [...byId.values()];
	}
}

const noBody = new Uint8Array(0);

/** Most bodies are never read, and decoding them would double the cost of the tests. */
class LazyEvent implements TrueEvent {
	readonly kind: EventKind;
	readonly atUs: number;
	readonly node: string;
	readonly fields: TrueEvent["fields"];
	readonly lamport: number;
	readonly index: number;
	readonly #bytes: Uint8Array;

	constructor(event: Omit<TrueEvent, "body">, bytes: Uint8Array) {
		this.kind = event.kind;
		this.atUs = event.atUs;
		this.node = event.node;
		this.fields = event.fields;
		this.lamport = event.lamport;
		this.index = event.index;
		this.#bytes = bytes;
	}

	get body(): PlainValue {
		return this.#bytes.length === 0 ? null : decode(this.#bytes);
	}
}

/** The time at which a message first arrived; infinite if it never did. */
export const arrivalUs = ({ deliveries }: TrueMessage): number => deliveries[0]?.atUs ?? Number.POSITIVE_INFINITY;

/** Whether a reply has reached the caller by that time. */
export const isAnswered = ({ replies }: TrueMessage, atUs: number): boolean =>
	replies.some((reply) => arrivalUs(reply) <= atUs);

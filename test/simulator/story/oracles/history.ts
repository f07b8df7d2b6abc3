/** The questions that oracles ask of a run. Each answer ends at the story's time. */
import { asMap, type PlainMap } from "../../../../src/shared/encoding/plain-value.ts";
import { arrivalUs, type TrueFact, type TrueMessage } from "../run-truth.ts";
import type { Claims, Told } from "./oracle.ts";

interface MessageFilter {
	readonly name?: string;
	readonly from?: string;
	readonly to?: string;
	readonly sinceUs?: number;
}

const fits = (message: TrueMessage, { name, from, to, sinceUs = 0 }: MessageFilter): boolean =>
	message.call === null &&
	message.atUs >= sinceUs &&
	(name ?? message.name) === message.name &&
	(from ?? message.from) === message.from &&
	(to ?? message.to) === message.to;

/** Without replies. */
export const sent = ({ truth, atUs }: Told, filter: MessageFilter): readonly TrueMessage[] =>
	truth.messages.filter((message) => message.atUs <= atUs && fits(message, filter));

export const arrived = (told: Told, filter: MessageFilter): readonly TrueMessage[] =>
	sent(told, filter).filter((message) => arrivalUs(message) <= told.atUs);

/** The calls and one-way messages that the story draws, also by their replies. */
export const drawn = (told: Told, filter: MessageFilter): readonly TrueMessage[] =>
	[...new Set(told.drawn.map((message) => message.call ?? message))].filter((message) => fits(message, filter));

/** The messages that were sent together with this one. */
export const roundOf = (told: Told, one: TrueMessage | undefined): readonly TrueMessage[] =>
	one === undefined ? [] : sent(told, { name: one.name, from: one.from }).filter(({ atUs }) => atUs === one.atUs);

export const isLost = ({ drops, deliveries }: TrueMessage, atUs: number): boolean =>
	deliveries.length === 0 && drops.some((drop) => drop.atUs <= atUs);

export const bodyOf = (message: TrueMessage | undefined): PlainMap => asMap(message?.body);

export const itemsOf = (message: TrueMessage | undefined): readonly unknown[] => [message?.body].flat();

export function facts<Name extends string>(told: Told, name: Name, node?: string): readonly TrueFact<Name>[] {
	return told.truth.facts(name, told.atUs).filter((fact) => (node ?? fact.node) === fact.node);
}

/** The latest one since the node started. */
export function currentFact<Name extends string>(told: Told, name: Name, node: string): TrueFact<Name> | undefined {
	const crashUs = crashesOf(told, node).at(-1) ?? -1;
	return facts(told, name, node).findLast(({ atUs }) => atUs > crashUs);
}

export const crashesOf = ({ truth, atUs }: Told, node: string): readonly number[] =>
	truth.events("nodeCrashed").flatMap((crash) => (crash.node === node && crash.atUs <= atUs ? crash.atUs : []));

export const hasCrashed = (told: Told, node: string, sinceUs = 0): boolean =>
	crashesOf(told, node).some((atUs) => atUs >= sinceUs);

export const wasWiped = ({ truth, atUs }: Told, node: string): boolean =>
	truth.events("diskWiped").some((wipe) => wipe.node === node && wipe.atUs <= atUs);

export const isUp = ({ truth, atUs }: Told, node: string): boolean => truth.statusOf(node, atUs) === "up";

/** Whether `to` runs, and a call and its reply can travel. */
export const canAnswer = (told: Told, { from, to }: { readonly from: string; readonly to: string }): boolean =>
	isUp(told, to) && (from === to || !told.truth.isCutOff([from, to], told.atUs));

/** As the lab gives it; undefined for a default. */
export const settingOf = ({ truth }: Told, node: string, service: string, key: string): unknown =>
	truth.settingsOf<PlainMap | null>(node, service)?.[key];

/** The claim that the node with the bubble has this setting. */
export const isSet = (told: Told, service: string, key: string, value: unknown): Claims => ({
	[`${key} is ${value}`]: settingOf(told, told.node, service, key) === value,
});

/** The claim that a clause such as "node-2 is down" is about this node. */
export const blames = (clause: string, node: string | undefined): Claims => ({
	[`“${clause}” is about ${node}`]: clause.split(" ").includes(node ?? ""),
});

/** The claim behind "which is down", "which are paused" and "which is out of reach". */
export const areSilent = (told: Told, nodes: readonly string[], from = told.node): Claims => ({
	[`${nodes} cannot answer ${from}`]: nodes.every((to) => !canAnswer(told, { from, to })),
});

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

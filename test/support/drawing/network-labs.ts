/** Labs whose network is their subject, generated from their links. */
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labPlan } from "../runs/lab-run.ts";

export type Link = readonly [string, string];

export interface Network {
	/** A name that starts with `sw` is a switch, `user` is a client, and any other name a node. */
	readonly links: readonly Link[];
	readonly positions?: { readonly [name: string]: readonly [number, number] };
	/** Further sections of the lab file. */
	readonly more?: string;
}

export const numbered = (stem: string, count: number): readonly string[] =>
	Array.from({ length: count }, (_, index) => `${stem}${index + 1}`);

export const lineOf = (names: readonly string[]): readonly Link[] =>
	names.slice(1).map((name, index) => [names[index] as string, name]);

export const ringOf = (names: readonly string[]): readonly Link[] => lineOf([...names, ...names.slice(0, 1)]);

export const starOf = (centre: string, names: readonly string[]): readonly Link[] =>
	names.map((name) => [centre, name]);

/** The entries are sorted by name, so their order tells nothing about the links. */
export function networkLab({ links, positions = {}, more = "" }: Network): string {
	const entries = [...new Set(links.flat())].sort().map((name) => ({ name, position: positions[name] }));
	const switches = entries.filter(({ name }) => name.startsWith("sw"));
	const nodes = entries
		.filter((entry) => !switches.includes(entry))
		.map((entry) => ({ ...entry, role: entry.name === "user" ? "client" : "node", services: [{ service: "echo" }] }));
	return `id: network
title: Network
shows: A network.
duration: 1s
switches: ${JSON.stringify(switches)}
nodes: ${JSON.stringify(nodes)}
links: ${JSON.stringify(links.map((between) => ({ between, latency: "1ms" })))}
${more}
`;
}

export const networkPlan = (network: Network): Plan => labPlan("network", {}, networkLab(network));

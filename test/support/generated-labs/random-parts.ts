/** Adds the items of the editor's palette to a lab, and links them as a user would. */

import type { Choices } from "../../../src/engine/faults/choices.ts";
import type { LabEdit, OutlineVertex, PartKind } from "../../../src/lab-editor/model.ts";
import { type PaletteItem, paletteEntries } from "../../../src/lab-editor/palette/palette-entries.ts";
import { catalogue } from "../../teaching/lab-editor/editing.ts";
import type { LabBuilder } from "./lab-builder.ts";

export const paletteItems: readonly PaletteItem[] = paletteEntries(catalogue).map(({ item }) => item);

export const nameOfItem = (item: PaletteItem): string => Object.entries(item).flat().join(" ");

/** The services of the nodes to which a part is linked. The other parts are linked to any node. */
const neighbourServices: { readonly [part in PartKind]?: readonly string[] } = {
	client: ["balancer", "web-server", "cart-server", "store", "db-server"],
	balancer: ["web-server", "cart-server"],
	server: ["balancer"],
	group: ["balancer"],
	backend: ["web-server"],
	database: ["web-server", "store"],
};

const link = (a: string, b: string): LabEdit => ({ kind: "connect", between: [a, b] });
const namesOf = (vertices: readonly OutlineVertex[]): readonly string[] => vertices.map(({ name }) => name);

function addedNames(lab: LabBuilder, edits: readonly LabEdit[]): readonly string[] {
	const before = new Set(namesOf(lab.outline.vertices));
	return namesOf(lab.preview(edits).vertices).filter((name) => !before.has(name));
}

/** Spreads all nodes over two regions. */
function addRegions(lab: LabBuilder, choices: Choices): boolean {
	const additions: readonly LabEdit[] = [0, 1].map(() => ({ kind: "addPart", part: "region" }));
	const [first = "", second = ""] = addedNames(lab, additions);
	const nodes = lab.plan.nodes.map(({ name }) => name);
	if (nodes.length < 2) return false;
	const moves = choices
		.split(nodes)
		.map((names, side): LabEdit => ({ kind: "setRegion", names, region: side === 0 ? first : second }));
	return [[link(first, second)], []].some((links) => lab.attempt([...additions, ...links, ...moves]));
}

function addPart(lab: LabBuilder, part: PartKind, choices: Choices): boolean {
	if (part === "region") return addRegions(lab, choices);
	const wanted = neighbourServices[part];
	const neighbours = choices.shuffle(
		lab.plan.nodes.filter(({ services }) => services.some(({ service }) => wanted?.includes(service) ?? true)),
	);
	if (neighbours.length === 0) return false;
	// A balancer needs its own client, and a switch has two sides.
	const parts: readonly PartKind[] = part === "balancer" ? [part, "client"] : [part];
	const additions = parts.map((kind): LabEdit => ({ kind: "addPart", part: kind }));
	const [name = "", client = ""] = addedNames(lab, additions);
	const links = neighbours.slice(0, part === "switch" ? 2 : 1).map((neighbour) => link(name, neighbour.name));
	return lab.attempt([...additions, ...links, ...(part === "balancer" ? [link(client, name)] : [])]);
}

/** @returns false if the item does not fit into the lab */
export function addItem(lab: LabBuilder, item: PaletteItem, choices: Choices): boolean {
	if ("part" in item) return addPart(lab, item.part, choices);
	return lab.attempt([
		"service" in item
			? { kind: "addServiceNode", service: item.service }
			: { kind: "addReadyPart", part: item.readyPart },
	]);
}

/** The services whose recipes share a service with the lab, such as another kind of client. */
export function relatedItems({ plan }: LabBuilder): readonly PaletteItem[] {
	const present = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const isRelated = (name: string): boolean =>
		(catalogue.find((service) => service.name === name)?.recipe?.members ?? []).some(({ services }) =>
			services.some(({ service }) => present.has(service)),
		);
	return paletteItems.filter((item) => "service" in item && isRelated(item.service));
}

/** The read model of the lab editor: a lab's entries and its drawing, with their places in the text. Pure. */
import type { PlainValue } from "../shared/codec.ts";
import type { Path } from "../shared/lab/problems.ts";
import { readGraph } from "./lab-graph.ts";
import type { EntryKind, Outline, OutlineEdge, OutlineEntry, TextRange } from "./model.ts";
import { asList, asMap, asText, mapsAt, rawAt, stringsWithin } from "./raw-data.ts";
import {
	isBlock,
	lineEnd,
	lineStart,
	originalRange,
	readTree,
	type Slot,
	slotsAlong,
	slotsOf,
	startOf,
	type YamlTree,
} from "./text/yaml-tree.ts";

const kindsBySection: ReadonlyMap<string | number, EntryKind> = new Map([
	["parameters", "parameter"],
	["regions", "region"],
	["switches", "switch"],
	["nodes", "node"],
	["links", "link"],
	["scenario", "scenario"],
	["story", "scenario"],
	["checks", "check"],
	["variants", "variant"],
]);

function labelOf(kind: EntryKind, value: PlainValue | undefined): string {
	const { name, id, between } = asMap(value);
	if (kind !== "link") return asText(kind === "scenario" ? value : (name ?? id));
	const ends = asList(between).map((end) => stringsWithin(end).map((target) => target.value));
	return ends.map((targets) => targets.join(", ")).join(" – ");
}

function readEntries(tree: YamlTree): readonly OutlineEntry[] {
	return slotsOf(tree.text, tree.root).flatMap((section) => {
		const kind = kindsBySection.get(section.segment);
		if (kind === undefined) return [];
		return slotsOf(tree.text, section.node).map((slot) => {
			const path = [section.segment, slot.segment];
			const services = mapsAt(tree.data, [...path, "services"]).map((entry) => ({
				service: asText(entry.value.service),
				path: entry.path,
			}));
			return {
				kind,
				path,
				label: labelOf(kind, rawAt(tree.data, path)),
				services: kind === "node" ? services : [],
				...originalRange(tree, slot),
			};
		});
	});
}

function rangeOf(tree: YamlTree, path: Path): TextRange {
	const slot = slotsAlong(tree, path).at(-1);
	if (slot === undefined) return { from: 0, to: 0 };
	return originalRange(tree, { from: slot.node === undefined ? slot.from : startOf(slot.node), to: slot.to });
}

function pathAt(tree: YamlTree, offset: number): Path {
	const { text } = tree;
	const contains = (slot: Slot): boolean => {
		// A block slot includes its indentation and its trailing comment.
		const { from, to } = originalRange(
			tree,
			isBlock(slot.parent) ? { from: lineStart(text, slot.from), to: lineEnd(text, slot.to) } : slot,
		);
		return offset >= from && offset <= to;
	};
	const path: (string | number)[] = [];
	for (
		let slot = slotsOf(text, tree.root).find(contains);
		slot !== undefined;
		slot = slotsOf(text, slot.node).find(contains)
	)
		path.push(slot.segment);
	return path;
}

/** @returns undefined if the text is not a readable YAML map */
export function readOutline(text: string): Outline | undefined {
	const tree = readTree(text);
	if (tree === undefined) return undefined;
	const entries = readEntries(tree);
	const entriesByPath = new Map(entries.map((entry) => [entry.path.join(), entry]));
	const entryOf = (path: Path): OutlineEntry => entriesByPath.get(path.join()) as OutlineEntry;
	const { vertices, edges } = readGraph(tree.data);
	return {
		data: tree.data,
		entries,
		vertices: vertices.map(({ name, kind, role, region, position, hasGroupPosition, isSpare, path }) => ({
			...(isSpare && { isSpare }),
			name,
			kind,
			role,
			region,
			position,
			hasGroupPosition,
			entry: entryOf(path),
		})),
		edges: edges.map(({ path, ...edge }) => ({ ...edge, entry: entryOf(path) })),
		rangeOf: (path) => rangeOf(tree, path),
		pathAt: (offset) => pathAt(tree, offset),
	};
}

/** The entry that contains a path, such as that of a field. */
export function entryOfPath({ entries }: Outline, [section, index]: Path): OutlineEntry | undefined {
	return entries.find(({ path }) => path[0] === section && path[1] === index);
}

/** The entry at a cursor position or at the start of a problem. */
export function entryAt(outline: Outline, offset: number): OutlineEntry | undefined {
	return entryOfPath(outline, outline.pathAt(offset));
}

/** Such as "10 ms", or "100 ms to n2, 5 ms back". */
export function latencyLabel({ between, latency, latencyBack }: OutlineEdge): string {
	const [there, back] = [latency, latencyBack].map((text) =>
		text.replace(/^([\d.]+)(?=[a-zµ])/, "$1 ").replace(/ us$/, " µs"),
	);
	return there === back ? `${there}` : `${there || "?"} to ${between[1]}, ${back || "?"} back`;
}

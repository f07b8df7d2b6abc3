/**
 * Builds a plan's network graph from the sections of a lab file: expands node groups, creates a switch per region and
 * expands link ends to pairs. Reports unknown names and unreachable nodes. Pure.
 */

import type { z } from "zod";
import type { PlainValue } from "../codec.ts";
import {
	type LinkModel,
	type LinkPlan,
	type NodePlan,
	nodesMax,
	type SwitchPlan,
	totalDrivesMax,
} from "../plan/plan.ts";
import { globMatches } from "../plan/plan-index.ts";
import { suggestionHint } from "../text/nearest.ts";
import { groupNumbers } from "./group-numbers.ts";
import {
	findLinkSettingsConflict,
	overrideLinkModel,
	toClockModel,
	toDiskPlan,
	toLinkModel,
} from "./hardware-settings.ts";
import type { ProblemCause } from "./problem-cause.ts";
import type { Path } from "./problems.ts";
import type { LinkFile, LinkSettingsFile, NodeFile, regionSchema, switchSchema } from "./schema.ts";
import type { Entries, Entry } from "./shape.ts";
import type { LabSource } from "./source.ts";

const linksMax = 20_000;
export const bootDelayUsDefault = 100_000;

type RegionFile = z.output<typeof regionSchema>;
type SwitchFile = z.output<typeof switchSchema>;

export interface TopologyInput {
	readonly regions: Entries<RegionFile>;
	readonly switches: Entries<SwitchFile>;
	readonly nodes: Entries<NodeFile>;
	readonly links: Entries<LinkFile>;
	/** A variant's overrides of existing links. */
	readonly linkOverrides: readonly Entry<LinkFile>[];
}

/** A node and its source entry; services.ts fills in its services. */
export interface DraftNode {
	readonly plan: NodePlan;
	readonly entry: Entry<NodeFile>;
	/** One-based number within its group. */
	readonly number: number;
}

export interface Topology {
	readonly regions: readonly string[];
	readonly nodes: readonly DraftNode[];
	readonly switches: readonly SwitchPlan[];
	readonly links: readonly LinkPlan[];
	/** For each link, the entry of `links` or `regions` that made it. */
	readonly linkPaths: readonly Path[];
	/** False if invalid entries were skipped, so that an unknown name may be a follow-on error. */
	readonly isComplete: boolean;
}

/** Replaces `{n}` in all strings of a value. */
export function substituteNumber(value: PlainValue, number: number): PlainValue {
	if (typeof value === "string") return value.replaceAll("{n}", String(number));
	if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
	if (Array.isArray(value)) return value.map((item: PlainValue) => substituteNumber(item, number));
	return Object.fromEntries(
		Object.entries(value).map(([key, item]) => [key, substituteNumber(item as PlainValue, number)]),
	);
}

const memberOf = ({ members }: NodeFile, number: number) => members?.find((member) => member.number === number);

/** @param index zero-based, within the group */
function computePosition(file: NodeFile, index: number): readonly [number, number] | undefined {
	if (file.positions === undefined) return file.position;
	const { from, to } = file.positions;
	const count = file.count ?? 1;
	const fraction = count === 1 ? 0.5 : index / (count - 1);
	return [from[0] + (to[0] - from[0]) * fraction, from[1] + (to[1] - from[1]) * fraction];
}

class TopologyBuilder {
	readonly #source: LabSource;
	readonly #input: TopologyInput;
	readonly #isComplete: boolean;
	readonly #regions: string[] = [];
	readonly #nodes: DraftNode[] = [];
	#driveCount = 0;
	readonly #switches: SwitchPlan[] = [];
	/** Names of nodes, then switches. */
	readonly #vertexNames: string[] = [];
	readonly #vertexByName = new Map<string, number>();
	readonly #links: LinkPlan[] = [];
	readonly #linkPaths: Path[] = [];
	readonly #linkByPairKey = new Map<number, number>();

	constructor(source: LabSource, input: TopologyInput) {
		this.#source = source;
		this.#input = input;
		this.#isComplete = input.regions.isComplete && input.switches.isComplete && input.nodes.isComplete;
	}

	build(): Topology {
		this.#registerRegions();
		for (const entry of this.#input.nodes.entries) this.#addNodes(entry);
		this.#addSwitches();
		this.#addAccessLinks();
		for (const entry of this.#input.links.entries) this.#addLinks(entry);
		for (const entry of this.#input.linkOverrides) this.#applyOverride(entry);
		if (this.#isComplete && this.#input.links.isComplete) this.#checkConnectivity();
		return {
			regions: this.#regions,
			nodes: this.#nodes,
			switches: this.#switches,
			links: this.#links,
			linkPaths: this.#linkPaths,
			isComplete: this.#isComplete,
		};
	}

	#registerRegions(): void {
		for (const { value, path } of this.#input.regions.entries) {
			if (this.#regions.includes(value.name)) this.#source.report([...path, "name"], `duplicate region: ${value.name}`);
			else this.#regions.push(value.name);
		}
	}

	/** Assigns a name to the next vertex. @returns false if the name is taken */
	#claimName(name: string, path: Path): boolean {
		if (this.#vertexByName.has(name)) {
			this.#source.report([...path, "name"], `duplicate name: ${name}`);
			return false;
		}
		this.#vertexByName.set(name, this.#vertexNames.length);
		this.#vertexNames.push(name);
		return true;
	}

	#regionIndex(name: string | undefined, path: Path): number {
		if (name === undefined) return -1;
		const region = this.#regions.indexOf(name);
		if (region < 0 && this.#input.regions.isComplete)
			this.#source.report([...path, "region"], `unknown region: ${name}${suggestionHint(name, this.#regions)}`);
		return region;
	}

	/** The region index of each member that has its own. A number that the count does not reach has no effect. */
	#readMemberRegions({ value: file, path }: Entry<NodeFile>): ReadonlyMap<number, number> {
		for (const key of ["skip", "members"] as const)
			if (file[key] !== undefined && file.count === undefined)
				this.#source.report([...path, key], `${key} needs a group; add a count, and {n} to the name`);
		const regions = new Map<number, number>();
		for (const [index, member] of (file.members ?? []).entries()) {
			const memberPath = [...path, "members", index];
			if (memberOf(file, member.number) !== member)
				this.#source.report([...memberPath, "number"], `duplicate member: ${member.number}`);
			else if (member.region !== undefined)
				regions.set(member.number, this.#regionIndex(member.region ?? undefined, memberPath));
		}
		return regions;
	}

	#addNodes(entry: Entry<NodeFile>): void {
		const { value: file, path } = entry;
		const isGroup = file.name.includes("{n}");
		if (file.count !== undefined && !isGroup)
			this.#source.report(
				[...path, "name"],
				`expected {n} in the name of a group, such as ${file.name}-{n}; found "${file.name}"`,
			);
		if (file.count === undefined && isGroup)
			this.#source.report([...path, "name"], `{n} needs a count; add the number of nodes for ${file.name}`);
		const region = this.#regionIndex(file.region, path);
		const memberRegions = this.#readMemberRegions(entry);
		const clock = toClockModel(file.clock);
		if (typeof clock === "string") this.#source.report([...path, "clock"], clock);
		const count = isGroup ? (file.count ?? 1) : 1;
		const spareCount = file.spare ?? 0;
		if (spareCount > count)
			this.#source.report(
				[...path, "spare"],
				`expected at most ${count}, because the count includes the spares; found ${spareCount}`,
			);
		for (const [index, number] of groupNumbers(count, file.skip).entries()) {
			if (this.#nodes.length >= nodesMax) {
				this.#source.report(path, `a cluster has at most ${nodesMax} nodes`);
				return;
			}
			const disk = toDiskPlan(file.disk);
			if (this.#driveCount + disk.drives > totalDrivesMax) {
				this.#source.report([...path, "disk"], `a cluster has at most ${totalDrivesMax} drives`);
				return;
			}
			this.#driveCount += disk.drives;
			const name = file.name.replace("{n}", String(number));
			if (!this.#claimName(name, path)) continue;
			const position = memberOf(file, number)?.position ?? computePosition(file, index);
			const plan: NodePlan = {
				name,
				role: file.role ?? "node",
				region: memberRegions.get(number) ?? region,
				cores: file.cores ?? 1,
				clock: typeof clock === "string" ? { kind: "perfect", offsetUs: 0 } : clock,
				disk,
				bootDelayUs: file.bootDelay ?? bootDelayUsDefault,
				...(index >= count - spareCount && { startsOff: true }),
				services: [],
				...(position === undefined ? {} : { position: [position[0], position[1]] as const }),
			};
			this.#nodes.push({ plan, entry, number });
		}
	}

	#addSwitches(): void {
		for (const { value, path } of this.#input.regions.entries) {
			const region = this.#regions.indexOf(value.name);
			if (
				!this.#switches.some((other) => other.name === value.name && other.region === region) &&
				this.#claimName(value.name, path)
			) {
				this.#switches.push({ name: value.name, region });
			}
		}
		for (const { value, path } of this.#input.switches.entries) {
			const region = this.#regionIndex(value.region, path);
			if (this.#claimName(value.name, path)) this.#switches.push({ name: value.name, region });
		}
	}

	#addAccessLinks(): void {
		for (const [node, { plan, entry, number }] of this.#nodes.entries()) {
			const latency = memberOf(entry.value, number)?.region === undefined ? entry.value.latency : undefined;
			if (plan.region < 0) {
				if (latency !== undefined && entry.value.region === undefined)
					this.#source.report(
						[...entry.path, "latency"],
						"latency needs a region: it is the latency of the link from the node to its region",
					);
				continue;
			}
			const region = this.#input.regions.entries.find(
				({ value }) => value.name === this.#regions[plan.region],
			) as Entry<RegionFile>;
			const model = this.#buildLinkModel(
				{ ...region.value, ...(latency === undefined ? {} : { latency }) },
				region.path,
			);
			const vertex = this.#vertexByName.get(region.value.name);
			if (model !== undefined && vertex !== undefined) this.#addLink(node, vertex, model, model, region.path);
		}
	}

	#buildLinkModel(file: LinkSettingsFile, path: Path): LinkModel | undefined {
		const conflict = findLinkSettingsConflict(file);
		if (conflict !== undefined) this.#source.report([...path, conflict.key], conflict.message);
		return toLinkModel(file);
	}

	#pairKey(a: number, b: number): number {
		return Math.min(a, b) * (nodesMax + 2_048) + Math.max(a, b);
	}

	#addLink(a: number, b: number, forward: LinkModel, backward: LinkModel, path: Path): void {
		const key = this.#pairKey(a, b);
		const names = `${this.#vertexNames[a]} and ${this.#vertexNames[b]}`;
		const isFull = this.#links.length >= linksMax;
		if (isFull) this.#source.report(path, `a cluster has at most ${linksMax} links`);
		else if (this.#linkByPairKey.has(key)) this.#source.report(path, `duplicate link between ${names}`);
		if (isFull || this.#linkByPairKey.has(key)) return;
		this.#linkByPairKey.set(key, this.#links.length);
		this.#linkPaths.push(path);
		this.#links.push({ name: `${this.#vertexNames[a]}--${this.#vertexNames[b]}`, a, b, forward, backward });
	}

	/** Resolves one end of a link to vertices, and reports targets that match nothing. */
	#resolveEnd(end: LinkFile["between"][0], path: Path): readonly number[] {
		const matched = new Set<number>();
		const list =
			typeof end === "string"
				? [{ target: end, at: path }]
				: end.map((target, index) => ({ target, at: [...path, index] }));
		for (const { target, at } of list) {
			const vertices = this.#verticesMatching(target);
			for (const vertex of vertices) matched.add(vertex);
			if (vertices.length > 0 || !this.#isComplete) continue;
			const candidates = target.startsWith("@") ? this.#regions.map((name) => `@${name}`) : this.#vertexNames;
			this.#source.report(at, `unknown name "${target}"${suggestionHint(target, candidates)}`);
		}
		return [...matched];
	}

	#verticesMatching(target: string): readonly number[] {
		if (target.startsWith("@")) {
			const region = this.#regions.indexOf(target.slice(1));
			return region < 0 ? [] : this.#nodes.flatMap(({ plan }, index) => (plan.region === region ? [index] : []));
		}
		if (target.includes("*"))
			return this.#vertexNames.flatMap((name, index) => (globMatches(target, name) ? [index] : []));
		const vertex = this.#vertexByName.get(target);
		return vertex === undefined ? [] : [vertex];
	}

	/** The distinct pairs of the two ends, without self-links. */
	#expandPairs({ value: file, path }: Entry<LinkFile>): readonly (readonly [number, number])[] {
		const ends = [
			this.#resolveEnd(file.between[0], [...path, "between", 0]),
			this.#resolveEnd(file.between[1], [...path, "between", 1]),
		] as const;
		const seen = new Set<number>();
		const pairs: (readonly [number, number])[] = [];
		for (const a of ends[0]) {
			for (const b of ends[1]) {
				const key = this.#pairKey(a, b);
				if (a === b || seen.has(key) || pairs.length > linksMax) continue;
				seen.add(key);
				pairs.push([a, b]);
			}
		}
		// A parameter may reduce a group whose members are linked to each other to one node.
		const isMesh = file.between.every((end) => typeof end === "string" && end.includes("*"));
		const isSelfLink = pairs.length === 0 && ends[0].length > 0 && ends[1].length > 0 && !isMesh;
		if (isSelfLink) this.#source.report([...path, "between"], "a link needs two different ends");
		return pairs;
	}

	#addLinks(entry: Entry<LinkFile>): void {
		const { value: file, path } = entry;
		const { between: _between, forward, backward, ...common } = file;
		const forwardModel = this.#buildLinkModel({ ...common, ...forward }, path);
		const backwardModel = this.#buildLinkModel({ ...common, ...backward }, path);
		const pairs = this.#expandPairs(entry);
		if (forwardModel === undefined || backwardModel === undefined) {
			this.#source.report(path, '"latency" is missing; expected a duration of at least 1us, such as 5ms');
			return;
		}
		for (const [a, b] of pairs) this.#addLink(a, b, forwardModel, backwardModel, path);
	}

	#applyOverride(entry: Entry<LinkFile>): void {
		const { between: _between, forward, backward, ...common } = entry.value;
		const forwardSettings = { ...common, ...forward };
		const backwardSettings = { ...common, ...backward };
		this.#buildLinkModel(forwardSettings, entry.path);
		this.#buildLinkModel(backwardSettings, entry.path);
		for (const [a, b] of this.#expandPairs(entry)) {
			const index = this.#linkByPairKey.get(this.#pairKey(a, b));
			const link = index === undefined ? undefined : this.#links[index];
			if (index === undefined || link === undefined) {
				this.#source.report(
					[...entry.path, "between"],
					`there is no link between ${this.#vertexNames[a]} and ${this.#vertexNames[b]}`,
				);
				continue;
			}
			const [toB, toA] = link.a === a ? [forwardSettings, backwardSettings] : [backwardSettings, forwardSettings];
			this.#links[index] = {
				...link,
				forward: overrideLinkModel(link.forward, toB),
				backward: overrideLinkModel(link.backward, toA),
			};
		}
	}

	/** Reports nodes that are not connected to the rest; loss ratios are ignored. */
	#checkConnectivity(): void {
		if (this.#nodes.length < 2) return;
		const neighbours: number[][] = this.#vertexNames.map(() => []);
		for (const { a, b } of this.#links) {
			neighbours[a]?.push(b);
			neighbours[b]?.push(a);
		}
		const reached = new Set([0]);
		for (const vertex of reached) for (const next of neighbours[vertex] as number[]) reached.add(next);
		const first = this.#vertexNames[0];
		for (const [node, { plan, entry }] of this.#nodes.entries()) {
			const isIsolated = neighbours[node]?.length === 0;
			const cause: ProblemCause = { code: "node-unconnected" };
			if (isIsolated)
				this.#source.report([...entry.path, "name"], `${plan.name} has no links, so no node can reach it`, cause);
			else if (!reached.has(node) && neighbours[0]?.length !== 0)
				this.#source.report(
					[...entry.path, "name"],
					`${plan.name} cannot be reached from ${first}: there is no path of links between them`,
					cause,
				);
		}
	}
}

export function buildTopology(source: LabSource, input: TopologyInput): Topology {
	return new TopologyBuilder(source, input).build();
}

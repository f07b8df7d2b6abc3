/**
 * Builds a plan from an outline, for drawing and completion. It has default hardware and no configuration, so it cannot
 * be run. Pure.
 */
import { required } from "../shared/errors.ts";
import { toDiskPlan, toLinkModel } from "../shared/lab/hardware-settings.ts";
import { isProgramReference } from "../shared/lab/program-references.ts";
import type { LinkModel, NodePlan, Plan } from "../shared/plan/plan.ts";
import { programService } from "../shared/program/program.ts";
import { tryParseDurationUs } from "../shared/units.ts";
import type { Catalogue, Outline } from "./model.ts";
import { asMap, asText, rawAt } from "./raw-data.ts";

/** Vertex and link indices are those of `outline.vertices` and `outline.edges`. */
export function outlinePlan({ data, vertices, edges }: Outline, catalogue: Catalogue = []): Plan {
	const head = asMap(data);
	const regions = vertices.filter(({ kind }) => kind === "region").map(({ name }) => name);
	const indices = new Map(vertices.map(({ name }, index) => [name, index]));
	const nodes = vertices
		.filter(({ kind }) => kind === "node")
		.map(
			({ name, role, region, position, isSpare, entry }): NodePlan => ({
				name,
				role,
				region: regions.indexOf(region ?? ""),
				cores: 1,
				clock: { kind: "perfect", offsetUs: 0 },
				disk: toDiskPlan(undefined),
				bootDelayUs: 0,
				...(isSpare && { startsOff: true }),
				services: entry.services.map(({ service }) => ({
					service: isProgramReference(service) ? programService : service,
					config: {},
				})),
				...(position === undefined ? {} : { position }),
			}),
		);
	const used = new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	return {
		labId: asText(head.id),
		labVersion: 1,
		title: asText(head.title),
		variant: "",
		parameters: {},
		untilUs: tryParseDurationUs(asText(head.duration)) ?? 1,
		exploreRaces: false,
		regions,
		nodes,
		switches: vertices.slice(nodes.length).map(({ name, region }) => ({ name, region: regions.indexOf(region ?? "") })),
		links: edges.map(({ between: [a, b], latency }) => {
			const model = toLinkModel({ latency: tryParseDurationUs(latency) ?? 1 }) as LinkModel;
			return {
				name: `${a}--${b}`,
				a: indices.get(a) as number,
				b: indices.get(b) as number,
				forward: model,
				backward: model,
			};
		}),
		story: [],
		checks: [],
		names: [...new Set(catalogue.flatMap(({ name, names = [] }) => (used.has(name) ? names : [])))].sort(),
	};
}

/** The nodes of `outlinePlan` with their configs as written, in which parameters are not filled in. */
export function nodesWithConfigs(outline: Outline): readonly NodePlan[] {
	const entries = outline.vertices.filter(({ kind }) => kind === "node").map(({ entry }) => entry);
	return outlinePlan(outline).nodes.map((node, index) => ({
		...node,
		services: node.services.map(({ service }, position) => {
			const { path } = required(entries[index]?.services[position], "a service of the outline");
			return { service, config: asMap(rawAt(outline.data, [...path, "config"])) };
		}),
	}));
}

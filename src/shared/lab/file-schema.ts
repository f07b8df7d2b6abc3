/** The schema of a whole lab file: its top-level keys and its sections. Pure. */
import { z } from "zod";
import { describeFormatLimit } from "../newer-format.ts";
import { designSchema } from "./design-section.ts";
import { drawingSchema } from "./drawing-section.ts";
import { incidentSchema } from "./incident-section.ts";
import {
	booleanSchema,
	cardSchema,
	checkSchema,
	freePlaySchema,
	linkSchema,
	nodeSchema,
	parameterSchema,
	regionSchema,
	scenario,
	section,
	switchSchema,
	variantSchema,
	withDefault,
	yearUs,
} from "./schema.ts";
import { searchSchema } from "./search-section.ts";
import { labTopics } from "./topics.ts";
import { duration, fields, id, sentence, title, wholeNumber } from "./values.ts";

/** The report of a problem adds the value that was found. */
const formatError = ({ input }: { readonly input?: unknown }): string =>
	typeof input === "number" && input > 1
		? describeFormatLimit({ name: "lab format", versionMax: 1 })
		: "expected the number 1, the only format";

const headShape = {
	format: z.literal(1, { error: formatError }).optional().describe("Version of the file format: 1."),
	id: id.describe("The name of the lab in commands and files."),
	version: withDefault(wholeNumber(1, 1_000_000).optional(), {
		help: "Increase it when the lab changes.",
		text: "1",
	}),
	title: title.describe("The heading of the lab."),
	shows: sentence.describe("What the lab shows, in one sentence."),
	topic: z
		.enum(labTopics, { error: `expected one of ${labTopics.join(", ")}` })
		.optional()
		.describe("Its topic on the page of labs. Default: other labs."),
	place: wholeNumber(0, 1_000).optional().describe("Position within the topic. Labs without it come last."),
	duration: duration({ minUs: 1, maxUs: yearUs }).describe("Length of a run, in simulation time."),
	exploreRaces: booleanSchema.optional().describe("The seed orders simultaneous events."),
};

/** The top-level keys other than the sections. */
export const headSchema = fields(headShape);
export type HeadFile = z.output<typeof headSchema>;

const sectionShape = {
	parameters: section(parameterSchema, "parameters").optional().describe("Values that the user may set."),
	regions: section(regionSchema, "regions").optional().describe("Locations, each with a switch of the same name."),
	switches: section(switchSchema, "switches").optional().describe("Switches forward messages and run no services."),
	nodes: section(nodeSchema, "nodes")
		.min(1, { error: "expected at least one node" })
		.describe("The computers of the cluster."),
	links: section(linkSchema, "links").optional().describe("Connections between nodes, switches and regions."),
	scenario: scenario.optional().describe("Commands with their times, such as 6s crash web-3."),
	story: scenario.optional().describe("The same as scenario. Use only one of the two."),
	checks: section(checkSchema, "checks").optional().describe("Conditions that a run must meet."),
	variants: section(variantSchema, "variants").optional().describe("Versions of the lab with one change."),
	search: searchSchema.optional(),
	freePlay: freePlaySchema.optional(),
	card: cardSchema.optional(),
	design: designSchema.optional(),
	incident: incidentSchema.optional(),
	drawing: drawingSchema.optional(),
};

export const headKeys: readonly string[] = Object.keys(headShape);
export const sectionKeys: readonly string[] = Object.keys(sectionShape);

/** The whole file; source of the published JSON Schema. */
export const labSchema = fields({ ...headShape, ...sectionShape }).describe("A Quorate lab");

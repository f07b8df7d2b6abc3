/**
 * Reads the sections of a lab file entry by entry, so that one error does not hide others, and checks the ids that
 * sections share. Pure.
 */

import type { z } from "zod";
import type { PlainValue } from "../codec.ts";
import { asMap, isPlainMap, type PlainMap } from "../encoding/plain-value.ts";
import { suggestionHint, unknownKeyHint } from "../text/nearest.ts";
import { type DesignFile, designSchema } from "./design-section.ts";
import { type DrawingFile, readDrawing } from "./drawing-section.ts";
import { type HeadFile, headKeys, headSchema, sectionKeys } from "./file-schema.ts";
import { type IncidentFile, incidentSchema } from "./incident-section.ts";
import { checkParameters } from "./parameters.ts";
import type { Path } from "./problems.ts";
import {
	type CardFile,
	cardSchema,
	checkSchema,
	entriesMax,
	type FreePlayFile,
	freePlaySchema,
	linkSchema,
	nodeSchema,
	type ParameterFile,
	parameterSchema,
	regionSchema,
	scenarioLine,
	scenarioLinesMax,
	switchSchema,
	type VariantFile,
	variantCheckKeys,
	variantSchema,
} from "./schema.ts";
import { type LabSearch, readSearch } from "./search-section.ts";
import { type Entries, type Entry, readEntries, readShape } from "./shape.ts";
import type { LabSource } from "./source.ts";

type EntriesOf<Schema extends z.ZodType> = Entries<z.output<Schema>>;

/** The parts of the file that are needed before parameter substitution. */
export interface LabHead {
	readonly parameters: Entries<ParameterFile>;
	/** Names of the parameters whose declarations are invalid. */
	readonly invalidParameters: readonly string[];
	/** Unvalidated variants; their schema is checked after substitution. */
	readonly variants: readonly {
		readonly id: PlainValue | undefined;
		readonly parameters: PlainMap;
		readonly path: Path;
		readonly raw: PlainValue;
	}[];
	/** Unvalidated, like those of the variants. */
	readonly freePlayParameters: PlainMap;
}

/** The validated sections after parameter substitution. */
export interface LabSections {
	readonly head: HeadFile;
	readonly regions: EntriesOf<typeof regionSchema>;
	readonly switches: EntriesOf<typeof switchSchema>;
	readonly nodes: EntriesOf<typeof nodeSchema>;
	readonly links: EntriesOf<typeof linkSchema>;
	readonly checks: EntriesOf<typeof checkSchema>;
	readonly variants: EntriesOf<typeof variantSchema>;
	/** The scenario lines, unparsed. */
	readonly story: readonly Entry<string>[];
	readonly search: LabSearch | undefined;
	/** Empty if the section is absent or invalid. */
	readonly freePlay: FreePlayFile;
	readonly card: CardFile;
	readonly design: DesignFile | undefined;
	readonly incident: IncidentFile | undefined;
	readonly drawing: DrawingFile | undefined;
}

/** Reads the parameters and raw variants, and reports invalid parameters. */
export function readHead(source: LabSource): LabHead {
	const data = asMap(source.data);
	const parameters = readEntries(source, parameterSchema, data.parameters, ["parameters"], entriesMax.parameters);
	checkParameters(source, parameters.entries);
	const list = Array.isArray(data.variants) ? (data.variants as readonly PlainValue[]) : [];
	const variants = list.slice(0, entriesMax.variants).map((item, index): LabHead["variants"][number] => {
		const fields = asMap(item);
		return {
			id: fields.id,
			parameters: isPlainMap(fields.parameters) ? fields.parameters : {},
			path: ["variants", index],
			raw: item,
		};
	});
	const validIndices = new Set(parameters.entries.map(({ path }) => path.at(-1)));
	const raw = Array.isArray(data.parameters) ? (data.parameters as readonly PlainValue[]) : [];
	const invalidParameters = raw.flatMap((item, index) =>
		!validIndices.has(index) && isPlainMap(item) && typeof item.name === "string" ? [item.name] : [],
	);
	return { parameters, invalidParameters, variants, freePlayParameters: asMap(asMap(data.freePlay).parameters) };
}

const keyAliases = { scenario: "story", addScenario: "addStory" } as const;
type AliasedKey = keyof typeof keyAliases;
type AliasedFields = { readonly [Key in AliasedKey | (typeof keyAliases)[AliasedKey]]?: unknown };

/** The spelling of `key` that the file uses, so that problems point to the right line. */
function usedKey(fields: AliasedFields, key: AliasedKey): keyof AliasedFields {
	return fields[key] === undefined ? keyAliases[key] : key;
}

function rejectDuplicateAliases(
	source: LabSource,
	{ value, path }: Entry<AliasedFields>,
	keys: readonly AliasedKey[],
): void {
	for (const key of keys) {
		const alias = keyAliases[key];
		if (value[key] !== undefined && value[alias] !== undefined)
			source.reportKey(path, alias, `"${key}" and "${alias}" mean the same; put all commands under "${key}"`);
	}
}

/** Placeholder for an invalid head, so that validation can continue. */
const placeholderHead: HeadFile = { id: "lab", title: "", shows: "", duration: 1 };

function readTopLevelKeys(source: LabSource, data: PlainMap): HeadFile {
	for (const key of Object.keys(data)) {
		if (headKeys.includes(key) || sectionKeys.includes(key)) continue;
		source.reportKey([], key, `unknown key "${key}"${unknownKeyHint(key, [...headKeys, ...sectionKeys])}`);
	}
	const head = Object.fromEntries(headKeys.filter((key) => Object.hasOwn(data, key)).map((key) => [key, data[key]]));
	return readShape(source, headSchema, head, []) ?? placeholderHead;
}

/** Reads all sections except the parameters; reports schema errors and invalid check and variant ids. */
export function readSections(source: LabSource, data: PlainValue): LabSections {
	if (!isPlainMap(data)) {
		source.report([], "expected a map that begins with id, title and shows");
		data = {};
	}
	const fields = asMap(data);
	const read = <Schema extends z.ZodType>(schema: Schema, name: keyof typeof entriesMax): EntriesOf<Schema> =>
		readEntries(source, schema, fields[name], [name], entriesMax[name]);
	const scenarioKey = usedKey(fields, "scenario");
	const sections: LabSections = {
		head: readTopLevelKeys(source, fields),
		regions: read(regionSchema, "regions"),
		switches: read(switchSchema, "switches"),
		nodes: read(nodeSchema, "nodes"),
		links: read(linkSchema, "links"),
		checks: read(checkSchema, "checks"),
		variants: read(variantSchema, "variants"),
		story: readEntries(source, scenarioLine, fields[scenarioKey], [scenarioKey], scenarioLinesMax).entries,
		search: readSearch(source, fields.search),
		freePlay: readShape(source, freePlaySchema, fields.freePlay ?? {}, ["freePlay"]) ?? {},
		card: readShape(source, cardSchema, fields.card ?? {}, ["card"]) ?? {},
		design: fields.design === undefined ? undefined : readShape(source, designSchema, fields.design, ["design"]),
		incident:
			fields.incident === undefined ? undefined : readShape(source, incidentSchema, fields.incident, ["incident"]),
		drawing: readDrawing(source, fields.drawing),
	};
	if (fields.nodes === undefined || (Array.isArray(fields.nodes) && fields.nodes.length === 0))
		source.report(["nodes"], '"nodes" is missing; expected at least one node', { code: "no-nodes" });
	validateIds(source, sections);
	rejectDuplicateAliases(source, { value: fields, path: [] }, ["scenario"]);
	for (const variant of sections.variants.entries) rejectDuplicateAliases(source, variant, ["scenario", "addScenario"]);
	return sections;
}

function validateIds(source: LabSource, { checks, variants, freePlay }: LabSections): void {
	const checkIds = new Set<string>();
	for (const { value, path } of checks.entries) {
		if (checkIds.has(value.id)) source.report([...path, "id"], `duplicate check id: ${value.id}`);
		checkIds.add(value.id);
	}
	for (const { value: id, path } of toEntries(freePlay.keepChecks, ["freePlay", "keepChecks"]))
		if (checks.isComplete && !checkIds.has(id))
			source.report(path, `unknown check id: ${id}${suggestionHint(id, [...checkIds])}`);
	const freePlayIds = new Set(checkIds);
	for (const { value, path } of toEntries(freePlay.checks, ["freePlay", "checks"])) {
		if (freePlayIds.has(value.id)) source.report([...path, "id"], `duplicate check id: ${value.id}`);
		freePlayIds.add(value.id);
	}
	const variantIds = new Set<string>();
	for (const { value, path } of variants.entries) {
		if (variantIds.has(value.id)) source.report([...path, "id"], `duplicate variant id: ${value.id}`);
		variantIds.add(value.id);
		for (const key of variantCheckKeys) {
			const id = value[key];
			const isKnown = id === undefined || checkIds.has(id) || !checks.isComplete;
			if (!isKnown) source.report([...path, key], `unknown check id: ${id}${suggestionHint(id, [...checkIds])}`);
		}
	}
}

/** Wraps the items of a nested list as entries with their own paths. */
export function toEntries<Value>(list: readonly Value[] | undefined, path: Path): readonly Entry<Value>[] {
	return (list ?? []).map((value, index) => ({ value, path: [...path, index] }));
}

/** The effective scenario: the lab's or the variant's replacement, plus the variant's additions. */
export function resolveScenario(
	sections: LabSections,
	variant: Entry<VariantFile> | undefined,
): readonly Entry<string>[] {
	if (variant === undefined) return sections.story;
	const { value, path } = variant;
	const replaceKey = usedKey(value, "scenario");
	const addKey = usedKey(value, "addScenario");
	const base = value[replaceKey] === undefined ? sections.story : toEntries(value[replaceKey], [...path, replaceKey]);
	return [...base, ...toEntries(value[addKey], [...path, addKey])];
}

/**
 * Describes the forms of the lab editor. Keys, types and help come from the lab's schema and the services' settings.
 * Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import { headKeys } from "../../shared/lab/file-schema.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { scenarioLine } from "../../shared/lab/schema.ts";
import { effectiveType, type Setting, settingHelp } from "../../shared/lab/settings.ts";
import type { Catalogue, EntryKind, Field, FieldGroup, FieldType, Outline, OutlineEntry } from "../model.ts";
import { asList, asMap, asText, rawAt } from "../raw-data.ts";
import { formatInput } from "./field-input.ts";
import { type SchemaKey, schemaKeysAt } from "./schema-fields.ts";

/** Labels of the keys that are not plain words. Other labels are the capitalised key. */
const labels: ReadonlyMap<string, string> = new Map(
	Object.entries({
		shows: "Description",
		place: "Position in the topic",
		exploreRaces: "Explore races",
		count: "Number of nodes",
		spare: "Spares among them",
		bootDelay: "Time to restart",
		offset: "Clock skew",
		between: "Ends",
		duplicate: "Duplicates",
		corrupt: "Corrupted messages",
		fifo: "Keep the order",
		queue: "Queue size",
		write: "Time to write",
		read: "Time to read",
		sync: "Time to sync",
		readErrors: "Read errors",
		torn: "Half-written writes",
		cacheLoss: "Loss of the whole cache",
		annualFailures: "Failures per year",
		startFailures: "Failures at a restart",
		expression: "Condition",
		min: "Minimum",
		max: "Maximum",
		breaks: "Check that fails",
		fixes: "Check that it fixes",
		addScenario: "Added commands",
	}),
);

const basicKeys: readonly string[] = [
	"count",
	"cores",
	"region",
	"jitter",
	"loss",
	"offset",
	"drift",
	"drives",
	"capacity",
	"breaks",
];
/** The values that apply to these keys when they are not set, which their help does not state. */
const neutralValues: ReadonlyMap<string, PlainValue> = new Map(
	Object.entries({
		count: 1,
		spare: 0,
		jitter: "none",
		loss: 0,
		duplicate: 0,
		corrupt: 0,
		bandwidth: "unlimited",
		offset: "0s",
		drift: "0ppm",
		readErrors: 0,
		torn: 0,
		cacheLoss: 0,
		startFailures: 0,
		exploreRaces: false,
	}),
);
/** Keys that have a form of their own, are set in the drawing, or are best edited as text. */
const hiddenKeys: readonly string[] = [
	"format",
	"services",
	"clock",
	"disk",
	"position",
	"positions",
	"members",
	"skip",
	"links",
	"story",
	"addStory",
];

const titles: { readonly [kind in EntryKind]: string } = {
	node: "Node",
	switch: "Switch",
	region: "Region",
	link: "Link",
	parameter: "Parameter",
	scenario: "Command",
	check: "Check",
	variant: "Variant",
};

const labelOf = (key: string): string => labels.get(key) ?? key.charAt(0).toUpperCase() + key.slice(1);

function toField({ data }: Outline, path: Path, description: Omit<Field, "path" | "input">): Field {
	return { ...description, path, input: formatInput(rawAt(data, path), description.type) };
}

/** Narrows the type of a key whose valid values are defined elsewhere in the lab. */
function typeIn({ data, entries }: Outline, path: Path, { key, type }: SchemaKey): FieldType {
	const choiceOf = (kind: EntryKind): FieldType => ({
		kind: "choice",
		choices: entries.filter((entry) => entry.kind === kind).map(({ label }) => label),
	});
	if (key === "region") return choiceOf("region");
	if (key === "breaks" || key === "fixes") return choiceOf("check");
	if (key === "default" && rawAt(data, [...path, "type"]) === "choice")
		return { kind: "choice", choices: asList(rawAt(data, [...path, "choices"])).map(asText) };
	return key === "choices" ? { kind: "texts" } : type;
}

function neutralValueOf({ data }: Outline, path: Path, key: string): PlainValue | undefined {
	// A clock has only one kind of error, so even a drift of zero conflicts with another.
	const isExcluded = key === "drift" && Object.keys(asMap(rawAt(data, path))).some((other) => other !== "offset");
	return isExcluded ? undefined : neutralValues.get(key);
}

/** Nested maps are flattened: `swing: { period }` becomes the field "Swing: period". */
function schemaFields(outline: Outline, path: Path, parent?: Pick<Field, "key" | "label" | "help">): readonly Field[] {
	return schemaKeysAt(outline.data, path).flatMap((schemaKey) => {
		const { key: ownKey, form, defaultText } = schemaKey;
		if (hiddenKeys.includes(ownKey) || (path.length === 0 && !headKeys.includes(ownKey))) return [];
		const key = parent === undefined ? ownKey : `${parent.key}.${ownKey}`;
		const ownLabel = path[0] === "checks" && ownKey === "shows" ? "Sentence" : labelOf(ownKey);
		const label = parent === undefined ? ownLabel : `${parent.label}: ${ownLabel.toLowerCase()}`;
		const help = schemaKey.help || (parent?.help ?? "");
		if (form === "map") return schemaFields(outline, [...path, ownKey], { key, label, help });
		const isRequired = parent === undefined && (schemaKey.isRequired || (key === "latency" && path[0] === "links"));
		const isBasic = isRequired || basicKeys.includes(key) || (key === "latency" && path[0] === "regions");
		const neutralValue = neutralValueOf(outline, path, key);
		const type = typeIn(outline, path, schemaKey);
		return [
			toField(outline, [...path, ownKey], {
				key,
				label,
				help,
				type,
				isRequired,
				isBasic,
				...(defaultText === undefined ? {} : { defaultText }),
				...(neutralValue === undefined ? {} : { default: neutralValue }),
			}),
		];
	});
}

/** Keys that the service does not declare get a field too, so that they can be corrected or cleared. */
function serviceGroup(
	outline: Outline,
	{ service, path }: OutlineEntry["services"][number],
	catalogue: Catalogue,
): FieldGroup {
	const description = catalogue.find(({ name }) => name === service);
	const declared: readonly Setting[] = description?.settings ?? [];
	const isGiven = (key: string): boolean => rawAt(outline.data, [...path, "config", key]) !== undefined;
	const settings = declared.map(({ isBasicWith, ...setting }) => ({
		...setting,
		...(isBasicWith?.some(isGiven) && { isBasic: true }),
		help: settingHelp(setting),
		type: effectiveType(setting.type, rawAt(outline.data, [...path, "config", setting.key])),
	}));
	const unknownKeys = Object.keys(asMap(rawAt(outline.data, [...path, "config"]))).filter(
		(key) => !settings.some((setting) => setting.key === key),
	);
	const unknown = unknownKeys.map((key) => ({
		key,
		label: key,
		help: "",
		type: { kind: "yaml" } as const,
		isBasic: true,
	}));
	const title = description?.title ?? (isProgramReference(service) ? service : labelOf(service));
	return {
		kind: "service",
		title,
		path,
		fields: [...settings, ...unknown].map((setting) => toField(outline, [...path, "config", setting.key], setting)),
	};
}

/** The forms of an entry, or of the lab itself. A node has one for itself, each service, its clock and its disk. */
export function fieldGroups(
	outline: Outline,
	entry: OutlineEntry | undefined,
	catalogue: Catalogue,
): readonly FieldGroup[] {
	const group = (kind: FieldGroup["kind"], title: string, path: Path): FieldGroup => ({
		kind,
		title,
		path,
		fields: schemaFields(outline, path),
	});
	if (entry === undefined) return [group("lab", "Lab", [])];
	const { kind, path, services } = entry;
	if (kind === "scenario") {
		const help = scenarioLine.description ?? "";
		const field = toField(outline, path, {
			key: "line",
			label: "Time and command",
			help,
			type: { kind: "text" },
			isRequired: true,
			isBasic: true,
		});
		return [{ kind, title: titles[kind], path, fields: [field] }];
	}
	const own = group(kind, titles[kind], path);
	if (kind !== "node") return [own];
	const hardware = [group("clock", "Clock", [...path, "clock"]), group("disk", "Disk", [...path, "disk"])];
	// One field cannot show the regions of a group that is spread over several.
	const regions = new Set(outline.vertices.flatMap((vertex) => (vertex.entry === entry ? [vertex.region] : [])));
	const fields = own.fields.filter(({ key }) => key !== "region" || regions.size <= 1);
	return [{ ...own, fields }, ...services.map((service) => serviceGroup(outline, service, catalogue)), ...hardware];
}

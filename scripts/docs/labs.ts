/** The keys of a lab file, and the list of built-in labs. */
import { parse } from "yaml";
import { type SchemaKey, schemaKeysAt } from "../../src/lab-editor/forms/schema-fields.ts";
import { describeLabs, readLab } from "../../src/main/catalog/lab-catalog.ts";
import { groupByTopic } from "../../src/shared/lab/topics.ts";
import { code, table } from "./markdown.ts";

function keyRow({ key, help, type, isRequired }: SchemaKey): readonly string[] {
	if (help === "") throw new Error(`the lab key ${key} has no description in its schema`);
	const choices = type.kind === "choice" ? ` One of ${type.choices.map(code).join(", ")}.` : "";
	return [code(key), help + choices + (isRequired ? " Required." : "")];
}

/** @param path of a map in the file, such as `nodes.0.clock`; empty for the top level */
export function labKeyTable(path: string): string {
	const segments = path === "" ? [] : path.split(".").map((segment) => (segment === "0" ? 0 : segment));
	const keys = schemaKeysAt(null, segments);
	if (keys.length === 0) throw new Error(`a lab file has no keys at ${path}`);
	return table(["key", "meaning"], keys.map(keyRow));
}

function servicesOf(lab: string): readonly string[] {
	const { nodes } = parse(readLab(lab).text) as { nodes: { services?: { service: string }[] }[] };
	return nodes.flatMap(({ services = [] }) => services.map(({ service }) => service));
}

/** @param servicePages the name of each service's page in docs/reference/os */
export function labTable(servicePages: ReadonlyMap<string, string>): string {
	const labs = groupByTopic(describeLabs().labs).flatMap((topic) => topic.labs);
	const rows = labs.map(({ id, shows }) => {
		const pages = new Set(servicesOf(id).flatMap((service) => servicePages.get(service) ?? []));
		return [code(id), shows, [...pages].map((page) => `[${page}](os/${page}.md)`).join(", ")];
	});
	return table(["lab", "what it shows", "services"], rows);
}

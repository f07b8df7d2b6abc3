/** The Markdown tables of settings on the services' reference pages in docs/reference/os. Pure. */
import { formatThousands } from "../units.ts";
import { type Setting, type SettingType, settingHelp } from "./settings.ts";

const code = (text: string): string => `\`${text}\``;
const formatBound = (bound: number): string => (Number.isInteger(bound) ? formatThousands(bound) : String(bound));

function describeValues(type: SettingType): string {
	switch (type.kind) {
		case "duration":
			return type.to === undefined ? `at least ${type.from}` : `${type.from} to ${type.to}`;
		case "integer":
		case "number": {
			const range = `${formatBound(type.from)} to ${formatBound(type.to)}${type.unit === undefined ? "" : ` ${type.unit}`}`;
			return type.kind === "number" && type.allowsOff === true ? `${range}, or ${code("off")}` : range;
		}
		case "choice":
			return type.choices
				.map((choice) => code(choice) + (type.labels?.[choice] === undefined ? "" : ` (${type.labels[choice]})`))
				.join(", ");
		case "text":
			return "a text";
		case "texts":
			return "one text or a list";
		case "node":
			return "a node";
		case "nodes":
			return "one node or a list";
		case "servers":
			return "one name, pattern or role, or a list";
		case "weights":
			return "numbers by name";
		case "serverWeights":
			return "numbers by node";
	}
}

function describeDefault({ default: usual, defaultText, isRequired }: Setting): string {
	if (isRequired === true) return "required";
	return defaultText ?? (usual === undefined ? "none" : [usual].flat().map(String).map(code).join(", "));
}

function formatTable(service: string, settings: readonly Setting[]): string {
	const rows = settings.map((setting) => [
		code(setting.key),
		settingHelp(setting),
		describeValues(setting.type),
		describeDefault(setting),
	]);
	const header = [`key of ${code(service)}`, "meaning", "values", "default"];
	return [header, header.map(() => "---"), ...rows]
		.map((cells) => `| ${cells.map((cell) => cell.replace(/[|*]/g, "\\$&")).join(" | ")} |\n`)
		.join("");
}

/**
 * Rewrites the table between each `<!-- settings: SERVICE -->` and `<!-- /settings -->`, and keeps the rest of the
 * page.
 * @throws Error if a marker names a service that declares no settings
 */
export function withSettingsTables(
	page: string,
	settingsOf: (service: string) => readonly Setting[] | undefined,
): string {
	return page.replace(
		/^(<!-- settings: (\S+) -->\n)(?:\|.*\n)*(?=<!-- \/settings -->)/gm,
		(_, marker: string, service: string) => {
			const settings = settingsOf(service);
			if (settings === undefined) throw new Error(`no service ${service} declares settings`);
			return marker + formatTable(service, settings);
		},
	);
}

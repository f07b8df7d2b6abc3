/** The table of a service's settings. */
import { endlessNote } from "../../src/os/common/config/endless.ts";
import { registry } from "../../src/os/registry.ts";
import { type Setting, settingHelp } from "../../src/shared/lab/settings.ts";
import { formatThousands } from "../../src/shared/units.ts";
import { blocks, code } from "./markdown.ts";
import { type Row, type RowGroup, tableWithoutRepeats } from "./shared-rows.ts";

const formatBound = (bound: number): string => (Number.isInteger(bound) ? formatThousands(bound) : String(bound));

/** A label such as "the primary" only makes its choice a phrase for forms. */
function describeChoice(choice: string, label: string | undefined): string {
	const isRepetition = label?.replace(/^(a|the) /, "") === choice.replaceAll("-", " ");
	return label === undefined || isRepetition ? code(choice) : `${code(choice)} (${label})`;
}

function describeValues({ key, help, type }: Setting): string {
	switch (type.kind) {
		case "duration":
			return type.to === undefined ? `at least ${type.from}` : `${type.from} to ${type.to}`;
		case "integer":
		case "number": {
			const needsUnit = type.unit !== undefined && !`${key} ${help}`.toLowerCase().includes(type.unit);
			const range = `${formatBound(type.from)} to ${formatBound(type.to)}${needsUnit ? ` ${type.unit}` : ""}`;
			return type.kind === "number" && type.allowsOff === true ? `${range}, or ${code("off")}` : range;
		}
		case "choice":
			return type.choices.map((choice) => describeChoice(choice, type.labels?.[choice])).join(", ");
		case "text":
			return "a text";
		case "texts":
			return "texts";
		case "node":
			return type.allowsMany ? "names, patterns or roles" : "a node";
		case "nodes":
			return "nodes";
		case "servers":
			return "names, patterns or roles";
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

function settingsOf(service: string): readonly Setting[] {
	const settings = registry.get(service)?.settings;
	if (settings === undefined) throw new Error(`no service ${service} declares settings`);
	return settings;
}

const isEndless = ({ key }: Setting): boolean => key === "endless";

function settingRows(service: string): RowGroup {
	const rows = settingsOf(service)
		.filter((setting) => !isEndless(setting))
		.map(
			(setting): Row => [code(setting.key), settingHelp(setting), describeValues(setting), describeDefault(setting)],
		);
	return { owner: service, rows };
}

/** The values and the default of `endless` are the same for all services, so docs/README.md gives them once. */
function describeFreePlay(service: string): string {
	const effect = settingsOf(service).find(isEndless)?.help.replace(` ${endlessNote}`, "");
	if (effect === undefined) return "";
	return `In free play, ${effect.charAt(0).toLowerCase()}${effect.slice(1)}`;
}

/** @param earlierServices those above it on its page */
export function settingsTable(service: string, earlierServices: readonly string[]): string {
	const heading = [`key of ${code(service)}`, "meaning", "values", "default"];
	const table = tableWithoutRepeats(heading, settingRows(service), earlierServices.map(settingRows));
	return blocks(table, describeFreePlay(service));
}

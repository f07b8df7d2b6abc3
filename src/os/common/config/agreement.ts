/**
 * Finds settings that are valid by themselves but contradict each other, mostly on different nodes. Checked when a lab
 * is read. A run of an older session keeps its settings, even if they are refused here. Pure.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { type LabContext, SettingError } from "../../../shared/lab/lab-context.ts";
import { formatDurationUs } from "../../../shared/units.ts";

/** A setting as shown to users: `timeout` of `pair`. */
export interface Setting {
	readonly service: string;
	readonly key: string;
	/** A number is a duration in microseconds. */
	readonly value: number | string;
	/** Missing for the node that is being read. */
	readonly node?: string;
}

function named({ service, key, value, node }: Setting): string {
	return `${key} of ${service}${node === undefined ? "" : ` on ${node}`} is ${typeof value === "number" ? formatDurationUs(value) : value}`;
}

/**
 * @param own the setting that is being read; the message refers to its position in the lab
 * @param why what would happen, and how to correct it
 * @throws SettingError with both settings and their values
 */
export function refuseTogether(own: Setting, other: Setting, why: string): never {
	throw new SettingError({
		service: own.service,
		path: [own.key],
		reason: `${named(own)}, and ${named(other)}: ${why}`,
	});
}

function readIfValid<Config>(read: (config: PlainValue) => Config, config: PlainValue): Config | undefined {
	try {
		return read(config);
	} catch (error) {
		if (error instanceof SettingError) return undefined;
		throw error;
	}
}

/** The settings of a service on the other nodes of the lab. Errors in them are reported when those nodes are read. */
export function settingsOfOthers<Config>(
	lab: LabContext,
	service: string,
	read: (config: PlainValue) => Config,
): readonly { readonly node: string; readonly config: Config }[] {
	// Each node of a group asks for all the others, which mostly have equal settings.
	const configsByJson = new Map<string, Config | undefined>();
	return lab.nodes.flatMap(({ name, services }) =>
		services.flatMap((use) => {
			if (use.service !== service || name === lab.self) return [];
			const json = JSON.stringify(use.config);
			if (!configsByJson.has(json)) configsByJson.set(json, readIfValid(read, use.config));
			const config = configsByJson.get(json);
			return config === undefined ? [] : [{ node: name, config }];
		}),
	);
}

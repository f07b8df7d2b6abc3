/** Settings that `player` and `audience` have in common. */
import type { PlainValue } from "../../shared/codec.ts";
import { type LabContext, settingsOf } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import type { ReadSettings, SettingChecks } from "../common/config/read-settings.ts";
import { defaultFilms, defaultName, nameServiceName, originServiceName } from "./contract.ts";
import type { PlaybackOptions } from "./playback.ts";
import type { ResolverOptions } from "./resolver.ts";

export interface Viewing {
	readonly playback: Omit<PlaybackOptions, "film" | "visitor">;
	readonly resolver: ResolverOptions;
}

/** The values of a setting on all nodes with these services, or its default; undefined if there is no such node. */
function valuesInLab(
	lab: LabContext | undefined,
	service: string,
	key: string,
	defaults: readonly string[],
): readonly string[] | undefined {
	const settings = lab && settingsOf(service, lab);
	return settings?.flatMap((config) => {
		const value = (config as { readonly [key: string]: PlainValue } | null)?.[key];
		return value === undefined || value === null ? defaults : [value].flat().map(String);
	});
}

/** Refuses films that are on no origin. */
export function checkFilms<Key extends string>(
	read: SettingChecks<Key>,
	key: NoInfer<Key>,
	lab: LabContext | undefined,
): void {
	read.refuseUnknown(key, "a film that the origin has", valuesInLab(lab, originServiceName, "films", defaultFilms));
}

export const viewingSettings = [
	{ key: "name", label: "Name", help: "The name that it resolves.", type: { kind: "text" }, default: defaultName },
	{
		key: "nameTimeout",
		label: "Name timeout",
		help: "The longest wait for one name server.",
		type: { kind: "duration", from: "1ms", to: "1min" },
		default: "300ms",
	},
	{
		key: "buffer",
		label: "Buffer",
		help: "How much of the film is loaded ahead.",
		type: { kind: "duration", from: "100ms", to: "10min" },
		default: "6s",
		isBasic: true,
	},
	{
		key: "startAfter",
		label: "Start after",
		help: "How much is loaded before the film starts, at most the buffer.",
		type: { kind: "duration", from: "0us", to: "1min" },
		default: "2s",
	},
	{
		key: "parallel",
		label: "Parallel downloads",
		help: "Segments loaded at a time.",
		type: { kind: "integer", from: 1, to: 16, unit: "segments" },
		default: 2,
	},
	{
		key: "tryTimeout",
		label: "Timeout of a try",
		help: "The longest wait for one server, unless it is known to be slow.",
		type: { kind: "duration", from: "1ms", to: "1min" },
		default: "700ms",
	},
	{
		key: "failover",
		label: "Failover",
		help: "Whether the player changes to another server.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "it always uses its first server" } },
		default: "on",
		isBasic: true,
	},
	{
		key: "adapt",
		label: "Adapt the bit rate",
		help: "Whether the player chooses a rendition that fits its link.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "it always loads the best" } },
		default: "on",
	},
	{
		key: "patience",
		label: "Patience",
		help: "How long it tries to load one segment.",
		type: { kind: "duration", from: "1s", to: "1h" },
		default: "1min",
	},
] as const satisfies readonly Setting[];

/** @param lab what settings can name, while a lab is read */
export function readViewing(
	{ config, refuseUnknown }: ReadSettings<typeof viewingSettings>,
	lab: LabContext | undefined,
): Viewing {
	refuseUnknown("name", "a name that a name-service knows", valuesInLab(lab, nameServiceName, "name", [defaultName]));
	const { bufferUs, startAfterUs, parallel, tryTimeoutUs, failover, adapt, patienceUs } = config;
	return {
		playback: { bufferUs, startAfterUs, parallel, tryTimeoutUs, failover, adapt, patienceUs },
		resolver: { name: config.name, timeoutUs: config.nameTimeoutUs },
	};
}

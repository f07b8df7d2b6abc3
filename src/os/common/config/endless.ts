/** The setting with which a service keeps its work coming in free play. Pure. */
import type { PlainValue } from "../../../shared/codec.ts";
import { asMap } from "../../../shared/encoding/plain-value.ts";
import type { Setting } from "../../../shared/lab/settings.ts";

export const endlessNote = "Free play switches it on.";

/** @param help what the service does when the setting is on */
export function endlessSetting(help: string) {
	return {
		key: "endless",
		label: "Endless",
		help: `${help} ${endlessNote}`,
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
	} as const satisfies Setting;
}

/** For a definition's `freePlay.config`. */
export const endlessConfig = { endless: "on" } as const;

/** @param config as written in the lab */
export const isEndlessConfig = (config: PlainValue): boolean => asMap(config).endless === "on";

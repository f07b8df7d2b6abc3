/** Settings of `logical-clocks`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { stampKinds } from "./stamp.ts";

export const clocksSettings = [
	{
		key: "stamp",
		label: "Clock",
		help: "The clock that decides which write is later.",
		type: { kind: "choice", choices: stampKinds },
		default: "hybrid",
		isBasic: true,
	},
	{
		key: "writes",
		label: "Writes",
		help: "The writes that the member makes by itself.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "writes" },
		default: 20,
		isBasic: true,
	},
	{
		key: "period",
		label: "Time between writes",
		help: "The mean time between two writes.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "200ms",
		isBasic: true,
	},
	endlessSetting("The member keeps writing."),
] as const satisfies readonly Setting[];

export type ClocksConfig = ConfigOf<typeof clocksSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readClocksConfig(given: PlainValue): ClocksConfig {
	return readSettings("logical-clocks", clocksSettings, given).config;
}

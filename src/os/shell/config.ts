/** Settings of a shell. */
import type { PlainValue } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";

export const shellSettings = [
	{
		key: "patience",
		label: "Patience",
		help: 'The time until the answer is "try again". With unix: on, the time without progress until an I/O error.',
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "10s",
		isBasic: true,
	},
	{
		key: "jobPatience",
		label: "Patience with jobs",
		help: "How long run waits for the end of a job.",
		type: { kind: "duration", from: "1ms", to: "100h" },
		default: "10min",
	},
	{
		key: "lines",
		label: "Lines",
		help: "Lines that the shell types itself.",
		type: { kind: "texts" },
		defaultText: "none",
		isBasic: true,
	},
	{
		key: "routine",
		label: "Routine",
		help: "Lines that the shell types again and again, after the others.",
		onlyWith: { key: "endless", choices: ["on"] },
		type: { kind: "texts" },
		defaultText: "the same lines",
	},
	{
		key: "pause",
		label: "Pause",
		help: "The pause before each of these lines.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "target",
		label: "Shop",
		help: "The node that receives the requests of cart. With several, the next is tried when one fails.",
		type: { kind: "node", allowsMany: true },
		defaultText: "the first balancer",
	},
	{
		key: "unix",
		label: "Unix commands",
		help: "The shell has the commands of an ordinary computer.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
	},
	{
		key: "blockWork",
		label: "Work per block",
		help: "The CPU time of wc, grep or words for 16 KiB from a pipe.",
		onlyWith: { key: "unix", choices: ["on"] },
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "1s",
	},
	endlessSetting("The shell waits until the store has a leader, and repeats its routine for ever."),
] as const satisfies readonly Setting[];

export type ShellConfig = ConfigOf<typeof shellSettings>;

export function readShellConfig(given: PlainValue, lab?: LabContext): ShellConfig {
	return readSettings("shell", shellSettings, given, lab).config;
}

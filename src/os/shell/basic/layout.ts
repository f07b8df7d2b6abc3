/** Parses the options of `save` that choose copies or Reed-Solomon. Pure. */
import type { SaveOptions } from "../../files/contract.ts";
import type { Option, Options } from "./command.ts";

const coded = "rs-6-3";
const copiesMax = 9;

export const layoutOptions: readonly Option[] = [
	{ name: "copies", value: "N", means: `number of copies of every block, 1 to ${copiesMax}`, values: ["1", "2", "3"] },
	{
		name: "layout",
		value: "LAYOUT",
		means: `copies-N for N copies, or ${coded} for 9 shards of every block on 9 nodes; any 6 of them restore it, and they need the space of 1.5 copies`,
		values: ["copies-1", "copies-2", "copies-3", coded],
	},
];

export type ParsedLayout =
	{ readonly ok: true; readonly layout: SaveOptions } | { readonly ok: false; readonly why: string };

/** Without an option, the file system decides. */
export function parseLayout(options: Options): ParsedLayout {
	const copies = options.get("copies");
	const layout = options.get("layout");
	if (copies !== undefined && layout !== undefined) return { ok: false, why: "use --copies or --layout, not both" };
	if (layout === coded) return { ok: true, layout: { code: true } };
	const count = copies ?? /^copies-(.*)$/.exec(layout ?? "")?.[1];
	if (count === undefined && layout === undefined) return { ok: true, layout: {} };
	if (/^[1-9]$/.test(count ?? "")) return { ok: true, layout: { replication: Number(count) } };
	if (copies !== undefined)
		return { ok: false, why: `--copies must be a whole number from 1 to ${copiesMax}, such as --copies 3` };
	return { ok: false, why: `--layout must be copies-1 to copies-${copiesMax}, or ${coded}` };
}

/** Everything that the palette offers, as one searchable list. Pure. */
import type { ServiceCategory } from "../../shared/lab/service-categories.ts";
import type { Searchable } from "../../shared/text/keyword-search.ts";
import type { Catalogue, PartKind } from "../model.ts";
import { readyPartsOf } from "../recipes/ready-parts.ts";
import { paletteParts } from "./palette.ts";

export type PaletteItem = { readonly readyPart: string } | { readonly part: PartKind } | { readonly service: string };

export type PaletteSection = "ready" | "nodes" | Exclude<ServiceCategory, "internal">;

export interface PaletteEntry extends Searchable {
	readonly item: PaletteItem;
	readonly section: PaletteSection;
}

export function paletteEntries(catalogue: Catalogue): readonly PaletteEntry[] {
	const services = catalogue.flatMap(({ name, title = name, category = "internal", summary = "", keywords = [] }) =>
		category === "internal"
			? []
			: [{ item: { service: name }, section: category, title, summary, keywords: [...keywords, name] }],
	);
	return [
		...readyPartsOf(catalogue).map(
			({ id, title, summary, keywords }): PaletteEntry => ({
				item: { readyPart: id },
				section: "ready",
				title,
				summary,
				keywords,
			}),
		),
		...paletteParts.map(
			({ kind, label, summary, keywords }): PaletteEntry => ({
				item: { part: kind },
				section: "nodes",
				title: label,
				summary,
				keywords,
			}),
		),
		...services.toSorted((a, b) => (a.title < b.title ? -1 : 1)),
	];
}

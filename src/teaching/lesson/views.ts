/** The names of the visualisations that a lesson can request with `::show{view=...}`. Pure. */
import type { ServiceProfile } from "../../shared/service/profile.ts";

export type ViewedService = Pick<ServiceProfile, "view"> & { readonly name: string };

const generalViews = [
	"topology",
	"timeline",
	"terminal",
	"processes",
	"history",
	"queue",
	"replies",
	"cache",
	"shards",
	"ring",
	"vectors",
];

/** A view's own name selects its drawing for lessons. A service's name selects the view's tab, if it has one. */
export function lessonViewsOf(services: readonly ViewedService[]): readonly string[] {
	const shown = services.filter(({ view }) => view !== null);
	return [...new Set([...generalViews, ...shown.flatMap(({ view }) => view ?? []), ...shown.map(({ name }) => name)])];
}

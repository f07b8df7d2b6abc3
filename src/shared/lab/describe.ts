/** The description of a lab for menus and `labs --json`. Needs neither services nor compilation. Pure. */
import type { CardValues } from "./card-section.ts";
import { freePlaySpeed } from "./free-play-section.ts";
import type { IncidentFile } from "./incident-section.ts";
import type { ParameterValues } from "./parameters.ts";
import type { ParameterFile, VariantFile } from "./schema.ts";
import type { LabSearch } from "./search-section.ts";
import type { LabSections } from "./sections.ts";
import type { Entry } from "./shape.ts";
import type { LabTopic } from "./topics.ts";
import type { VariantValues } from "./variant-values.ts";

export type ParameterDescription = ParameterFile;

export interface LabDescription {
	readonly id: string;
	readonly title: string;
	/** One sentence that says what the lab demonstrates. */
	readonly shows: string;
	readonly durationUs: number;
	readonly topic: LabTopic | null;
	/** Sort position within the topic. */
	readonly place: number | null;
	readonly parameters: readonly ParameterDescription[];
	readonly checks: readonly { readonly id: string; readonly expression: string; readonly shows: string }[];
	readonly variants: readonly VariantDescription[];
	/** The speed at which the window starts free play. */
	readonly freePlaySpeed: number | "max";
	/** The parameters whose defaults free play replaces. */
	readonly freePlayValues: ParameterValues;
	/** The parameters with which its card starts free play, if there are any. */
	readonly cardValues?: CardValues;
	/** The parameters that its card suggests as a fix. */
	readonly cardFixes?: readonly CardValues[];
	/** Those of its card. */
	readonly keywords?: readonly string[];
	/** Absent if the lab has no `search` section. */
	readonly search?: LabSearch;
	/** Set if the lab has a `design` section. */
	readonly isDesignTask?: true;
	readonly incident?: IncidentFile;
}

export interface VariantDescription extends VariantValues {
	readonly id: string;
	readonly title: string;
	/** Id of the check that this variant makes fail; may be empty. */
	readonly breaks: string;
	/** Id of a check that fails without this variant. */
	readonly fixes?: string;
	/** False if it changes only the scenario, and so makes no difference in free play. */
	readonly changesCluster: boolean;
}

export function describeSections(
	sections: LabSections,
	parameters: readonly Entry<ParameterFile>[],
	resolveVariantValues: (variant: Entry<VariantFile>) => VariantValues,
): LabDescription {
	const { head, checks, variants, search, incident, card } = sections;
	return {
		id: head.id,
		title: head.title,
		shows: head.shows,
		durationUs: head.duration,
		topic: head.topic ?? null,
		place: head.place ?? null,
		parameters: parameters.map(({ value }) => value),
		checks: checks.entries.map(({ value: { id, expression, shows } }) => ({ id, expression, shows })),
		variants: variants.entries.map((variant: Entry<VariantFile>) => {
			const { id, title, breaks = "", fixes, parameters: values = {}, services = [], links = [] } = variant.value;
			const changesCluster = Object.keys(values).length + services.length + links.length > 0;
			return { id, title, breaks, ...(fixes && { fixes }), changesCluster, ...resolveVariantValues(variant) };
		}),
		freePlaySpeed: freePlaySpeed(sections),
		freePlayValues: (sections.freePlay.parameters ?? {}) as ParameterValues,
		...(card.keywords && { keywords: card.keywords }),
		...(search === undefined ? {} : { search }),
		...(sections.design !== undefined && { isDesignTask: true }),
		...(incident && { incident }),
	};
}

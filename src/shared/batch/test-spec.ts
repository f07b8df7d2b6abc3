/**
 * Applies the `search` section of a lab to a search, and to a test: a search that a program must survive completely.
 * Pure.
 */
import { type SearchSpec, searchSpecDefault } from "../search/search-spec.ts";

/** Far below the limit of a search, because a student waits while a program that floods the network reaches it. */
export const testEventsMaxDefault = 500_000;

/** The defaults of a search of a lab. @param search `LabDescription.search` */
export function labSearchSpec(search: Partial<SearchSpec> = {}): SearchSpec {
	const { testEventsMax: _, ...spec } = { ...searchSpecDefault, ...search };
	return spec;
}

/** @param overrides such as the seeds from a teacher's key */
export function testSpec(search: Partial<SearchSpec> = {}, overrides: Partial<SearchSpec> = {}): SearchSpec {
	return { ...searchSpecDefault, testEventsMax: testEventsMaxDefault, ...search, ...overrides };
}

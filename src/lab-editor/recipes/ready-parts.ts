/** The palette's ready-wired parts: complete systems with their clients, links and checks. Pure. */
import type { ReadyPart, Recipe } from "../../shared/service/recipe.ts";
import type { Catalogue } from "../model.ts";

const isReadyPart = (recipe: Recipe | null | undefined): recipe is ReadyPart => recipe != null && "rank" in recipe;

/** In the order of the palette. */
export function readyPartsOf(catalogue: Catalogue): readonly ReadyPart[] {
	const parts = new Set(catalogue.map(({ recipe }) => recipe).filter(isReadyPart));
	return [...parts].sort((a, b) => a.rank - b.rank);
}

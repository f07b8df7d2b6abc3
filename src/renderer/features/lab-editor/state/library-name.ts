/** Chooses the id and title of a lab that starts from a template, and the name under which a lab enters the library. */

import { isSharedLabId } from "../../../../shared/plan/lab-identity.ts";

/** Drafts and labs of earlier releases have ids such as `web-service-3f9a2c`. */
const randomEndingPattern = /-[0-9a-f]{6}$/;

/** "My lab" with the id `my-lab`, or else "My lab 2" with `my-lab-2`, so that lists tell new labs apart. */
export function freeLabName(
	{ id, title }: { readonly id: string; readonly title: string },
	takenTitles: readonly string[],
): { readonly id: string; readonly title: string } {
	let candidate = { id, title };
	for (let number = 2; takenTitles.includes(candidate.title); number++)
		candidate = { id: `${id}-${number}`, title: `${title} ${number}` };
	return candidate;
}

/** The lab's id, unless it is missing or the editor chose it: then the title says more. */
export function libraryName({ id, title }: { readonly id: string; readonly title: string }): string {
	return id === "" || id === "empty" || isSharedLabId(id.replace(randomEndingPattern, "")) ? title : id;
}

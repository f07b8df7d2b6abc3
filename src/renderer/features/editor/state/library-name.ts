/** Chooses the id and title of a lab that starts from a template, and the name under which a lab enters the library. */

import { sharedLabIds } from "../../../../shared/plan/lab-identity.ts";
import { randomHex } from "../../../state/random-hex.ts";

const suffixBytes = 3;
const suffixPattern = /-[0-9a-f]{6}$/;

/** Such as `web-service-3f9a2c`. Random, because labs and their sessions move between computers. */
export function newLabId(template: string): string {
	const suffix = randomHex(suffixBytes);
	return `${template === "empty" ? "my-lab" : template}-${suffix}`;
}

/** "My lab", or else "My lab 2" and so on, so that the lists of labs and drafts tell new labs apart. */
export function freeTitle(title: string, taken: readonly string[]): string {
	let candidate = title;
	for (let number = 2; taken.includes(candidate); number++) candidate = `${title} ${number}`;
	return candidate;
}

/** The lab's id, unless it is missing or the editor chose it: then the title says more. */
export function libraryName({ id, title }: { readonly id: string; readonly title: string }): string {
	return ["", "empty", ...sharedLabIds].includes(id.replace(suffixPattern, "")) ? title : id;
}

/** The text of a lab, wherever it came from, and its compilation. */

import type { ServiceRegistry } from "../../core/node-api.ts";
import type { CompiledLab, LabOverrides } from "../../shared/lab/compile.ts";
import { compileLab } from "../../shared/lab/compile.ts";

export interface LabText {
	/** With the files of its programs attached. */
	readonly text: string;
	/** Shown in error messages. */
	readonly fileName: string;
	/** Markdown; empty if the lab has no guide. */
	readonly guide: string;
}

/** @throws QuorateError `lab-invalid`, `usage`, `command-invalid`, `check-invalid` */
export function compile(lab: LabText, registry: ServiceRegistry, overrides: LabOverrides): CompiledLab {
	return compileLab({ ...lab, services: registry.values(), overrides });
}

/**
 * A lab whose text a lesson carries. Assignments and keys must stay usable even if it has a mistake that only a later
 * release refuses.
 */
export function embeddedLab(id: string, text: string): LabText & { readonly isSaved: true } {
	return { text, guide: "", isSaved: true, fileName: id.replace(/^alternative-\d+-/, "").replace(/-(ya?ml)$/, ".$1") };
}

/** Chooses the name under which a lab enters the library. */
import { labTemplates } from "../../../../shared/lab-editor/templates.ts";

/** The id of a lab that starts from the empty template. */
export const newLabId = "my-lab";

/** The lab's id, unless it is missing or still that of a template: then the title says more. */
export function libraryName({ id, title }: { readonly id: string; readonly title: string }): string {
	return ["", newLabId, ...labTemplates.map((template) => template.id)].includes(id) ? title : id;
}

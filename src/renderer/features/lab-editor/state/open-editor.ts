/**
 * Loads a lab or a draft and creates its editor. Loaded on demand, because it brings CodeMirror and the YAML parser. No
 * rendering.
 */

import { type LabDocument, newLabDocument } from "../../../../contract/editor-calls.ts";
import { labTemplates, newLabText } from "../../../../lab-editor/palette/templates.ts";
import type { LabSource } from "../../../shell/editor-route.ts";
import { loadCatalogue } from "../../../state/service-catalogue.ts";
import { strings } from "../../../strings.ts";
import { newDraft } from "./draft-keeper.ts";
import { EditorController, type EditorHost } from "./editor-controller.ts";
import { freeLabName } from "./library-name.ts";

async function readSource(
	{ client }: EditorHost,
	source: LabSource,
	takenTitles: readonly string[],
): Promise<LabDocument | undefined> {
	if (source.kind === "task")
		return newLabDocument((await client.call("editor.readTask", { lesson: source.lesson })).labText, "");
	if (source.kind !== "template") return (await client.call("editor.read", { origin: source })).document;
	const template = labTemplates.find(({ id }) => id === source.template);
	if (template === undefined) return undefined;
	const name = template.id === "empty" ? { id: "my-lab", title: strings.editor.newTitle } : template;
	const text = newLabText(template.text, freeLabName(name, takenTitles));
	return newLabDocument(text, "", template.files);
}

/** Opens the draft if it exists, else the source. @returns undefined if neither exists */
export async function openEditor(
	host: EditorHost,
	{ draft, source }: { readonly draft: string | null; readonly source: LabSource | null },
	takenTitles: readonly string[] = [],
): Promise<EditorController | undefined> {
	const [catalogue, stored] = await Promise.all([
		loadCatalogue(host.client),
		draft === null ? null : host.client.call("drafts.read", { draft }).then(({ found }) => found),
	]);
	if (stored !== null)
		return new EditorController(host, {
			catalogue,
			source: stored.document.base?.place ?? source,
			document: stored.document,
			draft: stored,
		});
	const document = source === null ? undefined : await readSource(host, source, takenTitles);
	if (document === undefined) return undefined;
	return new EditorController(host, { catalogue, document, source: document.base?.place ?? source, draft: newDraft() });
}

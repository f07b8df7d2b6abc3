/** Drives the export dialog by the ids of the formats. */
import type { Locator, Page } from "playwright-core";
import type { ExportChoice } from "../../../src/shared/session/export-formats.ts";

export type DialogFormat = ExportChoice | "png-topology" | "png-timeline" | "pdf" | "gif" | "session";
/** A page or a frame. */
type Root = Pick<Page, "locator" | "getByRole">;

const places: { readonly [Format in DialogFormat]?: readonly [choice: string, button: string] } = {
	html: ["Report", "Save as HTML"],
	pdf: ["Report", "Save as PDF"],
	"svg-timeline": ["Timeline", "Save as SVG"],
	"png-timeline": ["Timeline", "Save as PNG"],
	"svg-topology": ["Cluster", "Save as SVG"],
	"png-topology": ["Cluster", "Save as PNG"],
	gif: ["Clip", "Save as GIF"],
	replay: ["Replay", "Save replay"],
};

export const exportDialog = (root: Root): Locator => root.locator(".export-dialog");

/** Matches once the preview is that of the chosen options. */
export const exportPreview = (root: Root): Locator => root.locator(".export-preview[aria-busy=false]");

/** Selects a format in the open dialog. @returns the button that saves it */
export async function selectExport(root: Root, format: DialogFormat): Promise<Locator> {
	const dialog = exportDialog(root);
	const [choice, button] = places[format] ?? ["Data", "Save file"];
	await dialog.getByRole("radio", { name: new RegExp(`^${choice}`) }).check();
	if (choice === "Data") await dialog.locator(`input[value=${format}]`).check();
	return dialog.getByRole("button", { name: button });
}

/** Opens the dialog, and selects a format. @returns the button that saves it */
export async function chooseExport(root: Root, format: DialogFormat): Promise<Locator> {
	await root.getByRole("button", { name: "Export…" }).click();
	return selectExport(root, format);
}

export async function exportAs(root: Root, format: DialogFormat): Promise<void> {
	await (await chooseExport(root, format)).click();
}

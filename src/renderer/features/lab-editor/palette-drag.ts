/** The palette item that a drag carries to the plan, and the edit that adds it. */

import { joinNoteOf } from "../../../lab-editor/forms/part-facts.ts";
import type { OutlineEntry, Point } from "../../../lab-editor/model.ts";
import { paletteParts } from "../../../lab-editor/palette/palette.ts";
import type { PaletteItem } from "../../../lab-editor/palette/palette-entries.ts";
import type { Drop } from "./state/editing-state.ts";
import type { LabEditing } from "./state/lab-editing.ts";

const partType = "application/x-quorate-part";
const readyPartType = "application/x-quorate-ready-part";
const serviceType = "application/x-quorate-service";

export function writeDraggedItem(transfer: DataTransfer, item: PaletteItem): void {
	transfer.effectAllowed = "copy";
	if ("part" in item) transfer.setData(partType, item.part);
	else if ("readyPart" in item) transfer.setData(readyPartType, item.readyPart);
	else transfer.setData(serviceType, item.service);
}

/** The content of a drag is readable only when it is dropped, but its types are known before. */
export const hasDraggedItem = ({ types }: DataTransfer): boolean =>
	[partType, readyPartType, serviceType].some((type) => types.includes(type));

export function readDraggedItem(transfer: DataTransfer): PaletteItem | undefined {
	const part = paletteParts.find(({ kind }) => kind === transfer.getData(partType))?.kind;
	if (part !== undefined) return { part };
	const readyPart = transfer.getData(readyPartType);
	if (readyPart !== "") return { readyPart };
	const service = transfer.getData(serviceType);
	return service === "" ? undefined : { service };
}

/** What lies under a dropped item. */
export interface DropPlace extends Drop {
	readonly position: Point;
	readonly node: OutlineEntry | undefined;
}

function addReadyPart(editing: LabEditing, part: string, drop: DropPlace | undefined): void {
	const { outline, text } = editing.state;
	editing.add({ kind: "addReadyPart", part, position: drop?.position }, drop);
	if (outline !== null && editing.state.text !== text)
		editing.store.set({ note: joinNoteOf(outline, part, editing.catalogue) });
}

/** @param drop absent for a click, which adds the item to the selected region if there is one */
export function addPaletteItem(editing: LabEditing, item: PaletteItem, drop?: DropPlace): void {
	const position = drop?.position;
	if ("part" in item) editing.add({ kind: "addPart", part: item.part, position }, drop);
	else if ("readyPart" in item) addReadyPart(editing, item.readyPart, drop);
	else if (drop?.node?.kind === "node") editing.addService(item.service, drop.node);
	else editing.add({ kind: "addServiceNode", service: item.service, position }, drop);
}

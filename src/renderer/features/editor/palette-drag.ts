/** The palette item that a drag carries to the plan. */
import type { PartKind } from "../../../shared/lab-editor/model.ts";
import { paletteParts } from "../../../shared/lab-editor/palette.ts";

const partType = "application/x-quorate-part";
const serviceType = "application/x-quorate-service";

export type PaletteItem = { readonly part: PartKind } | { readonly service: string };

export function writeDraggedItem(transfer: DataTransfer, item: PaletteItem): void {
	transfer.effectAllowed = "copy";
	if ("part" in item) transfer.setData(partType, item.part);
	else transfer.setData(serviceType, item.service);
}

/** The content of a drag is readable only when it is dropped, but its types are known before. */
export const hasDraggedItem = ({ types }: DataTransfer): boolean =>
	types.includes(partType) || types.includes(serviceType);

export function readDraggedItem(transfer: DataTransfer): PaletteItem | undefined {
	const part = paletteParts.find(({ kind }) => kind === transfer.getData(partType))?.kind;
	const service = transfer.getData(serviceType);
	return part !== undefined ? { part } : service === "" ? undefined : { service };
}

/** Drags files or folders that are on disk, as the system does. Needs Chromium or Electron. */
import type { Locator, Page } from "playwright-core";
import { required } from "../../../src/shared/errors.ts";

/** @param target default: a place in the window's upper left */
export async function dropFromDisk(page: Page, paths: readonly string[], target?: Locator): Promise<void> {
	const box = target && required(await target.boundingBox(), "the box of the drop's target");
	const place = box === undefined ? { x: 300, y: 300 } : { x: box.x + box.width / 2, y: box.y + box.height / 2 };
	const session = await page.context().newCDPSession(page);
	const data = { items: [], files: [...paths], dragOperationsMask: 1 };
	for (const type of ["dragEnter", "dragOver", "drop"] as const)
		await session.send("Input.dispatchDragEvent", { type, ...place, data });
	await session.detach();
}

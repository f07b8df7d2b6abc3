/** Functions that are sent to Electron's main process as text, so they can use nothing outside their bodies. */

export interface MenuItemState {
	/** The labels from the menu bar to the item, without access keys: `File > Open…`. */
	readonly path: string;
	/** The item's position at each level. */
	readonly indexes: readonly number[];
	readonly isEnabled: boolean;
	readonly isVisible: boolean;
	readonly accelerator: string | null;
	readonly role: string | null;
}

export function listMenuItems({ Menu }: typeof import("electron")): readonly MenuItemState[] {
	const list = (menu?: Electron.Menu | null, parent?: MenuItemState): MenuItemState[] =>
		(menu?.items ?? []).flatMap((item, index) => {
			if (item.type === "separator") return [];
			const label = item.label.replaceAll(/&(.)/g, "$1");
			const state: MenuItemState = {
				path: parent === undefined ? label : `${parent.path} > ${label}`,
				indexes: [...(parent?.indexes ?? []), index],
				isEnabled: item.enabled,
				isVisible: item.visible,
				accelerator: item.accelerator ?? null,
				role: item.role ?? null,
			};
			return [state, ...list(item.submenu, state)];
		});
	return list(Menu.getApplicationMenu());
}

export function clickMenuItem({ Menu, BrowserWindow }: typeof import("electron"), indexes: readonly number[]): void {
	let item: Electron.MenuItem | undefined;
	for (const index of indexes) item = (item?.submenu ?? Menu.getApplicationMenu())?.items[index];
	if (item === undefined) throw new Error("the menu item has disappeared");
	const window = BrowserWindow.getFocusedWindow();
	item.click({}, window, window?.webContents);
}

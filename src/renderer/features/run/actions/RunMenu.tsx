/** The entries of one of the menus in `run-menus.ts`. They follow the run while the menu is open. */
import type { ReactElement } from "react";
import type { AppController } from "../../../app/app-controller.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { MenuEntries, type MenuSections } from "../../../parts/Menu.tsx";
import type { RunController } from "../state/run-controller.ts";

interface RunMenuProps {
	menu(app: AppController, run: RunController): MenuSections;
}

export function RunMenu({ menu }: RunMenuProps): ReactElement {
	const app = useApp();
	const run = useRun();
	useRunState(() => JSON.stringify(menu(app, run)));
	return <MenuEntries entries={menu(app, run)} />;
}

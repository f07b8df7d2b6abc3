/** Inspector for a line that stands for several links, such as a route through hidden switches. */
import { Search } from "lucide-react";
import { type MouseEvent, type ReactElement, useState } from "react";
import { useApp, useRun } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { strings } from "../../../../strings.ts";
import { ActionMenu } from "../../actions/ActionMenu.tsx";
import type { MenuAnchor } from "../../actions/perform-action.ts";
import type { LinksTarget } from "../../state/run-state.ts";
import { LatencySliders } from "./ValueSliders.tsx";

export function LinksInspector({ target }: { readonly target: LinksTarget }): ReactElement {
	const app = useApp();
	const run = useRun();
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const openMenu = ({ currentTarget }: MouseEvent): void => {
		const { x, bottom } = currentTarget.getBoundingClientRect();
		setMenu({ target, x, y: bottom });
	};
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<div className="inspect-head">
					<h2>{target.name}</h2>
				</div>
				<LatencySliders links={target.links} />
				<div className="inspect-actions">
					<button type="button" className="button" aria-haspopup="menu" onClick={openMenu}>
						<Search aria-hidden="true" /> {strings.faultTools.links.inspect}
					</button>
					<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
				</div>
			</div>
		</Scroll>
	);
}

/** A compact grid with one cell per server, for clusters too large to draw as nodes. */
import { ArrowDown, Hourglass } from "lucide-react";
import type { CSSProperties, ReactElement } from "react";
import type { ServerCell } from "../../../shared/view/server-cell.ts";
import "./server-grid.css";

const icons = { down: ArrowDown, late: Hourglass } as const;
/** Above this count, cells are drawn small. */
const largeCellsMax = 60;
const columns = { large: 10, small: 20 } as const;

export function ServerGrid({
	label,
	cells,
}: {
	readonly label: string;
	readonly cells: readonly ServerCell[];
}): ReactElement {
	const size = cells.length > largeCellsMax ? "small" : "large";
	return (
		<ul className={`server-grid is-${size}`} aria-label={label} style={{ "--columns": columns[size] } as CSSProperties}>
			{cells.map(({ name, tone, fillRatio, icon, text }) => {
				const Icon = icon === null ? null : icons[icon];
				return (
					<li
						key={name}
						className={`server-cell tone-${tone} ${icon === null ? "" : "has-sign"}`}
						title={`${name}: ${text}`}
					>
						<span className="server-fill" style={{ blockSize: `${Math.round(Math.min(1, fillRatio) * 100)}%` }} />
						<span className="server-name">
							{Icon === null ? (
								<span aria-hidden="true">{/\d+$/.exec(name)?.[0] ?? name}</span>
							) : (
								<Icon aria-hidden="true" />
							)}
							<span className="hidden-visually">{`${name}: ${text}`}</span>
						</span>
					</li>
				);
			})}
		</ul>
	);
}

/** The palette of a design task, and the budget that its parts are paid from. */

import type { ReactElement } from "react";
import { palettes } from "../../../../drawing/palette.ts";
import { nodeSymbolUrl } from "../../../../drawing/topology/node-symbol.ts";
import { costOf } from "../../../../shared/design/task.ts";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { addPaletteItem, writeDraggedItem } from "../palette-drag.ts";
import type { DesignEditing } from "../state/design-editing.ts";

const labels = strings.design;

export function DesignParts({ editing }: { readonly editing: DesignEditing }): ReactElement {
	const { parts, budget } = editing.task.rules;
	const colours = palettes[useActiveTheme()];
	const spent = useStore(editing.design, (state) => state.cost);
	return (
		<section className="design-parts" aria-label={labels.parts}>
			<ul>
				{parts.map((part) => (
					<li key={part.id}>
						<button
							type="button"
							className="palette-piece"
							title={part.help}
							onDragStart={(event) => writeDraggedItem(event.dataTransfer, { readyPart: part.id })}
							onClick={() => addPaletteItem(editing, { readyPart: part.id })}
						>
							<span draggable>
								<img src={nodeSymbolUrl({ role: part.node.role ?? "node" }, colours)} alt="" draggable={false} />
								<span className="hidden-visually">{labels.add}</span> {part.title}
								<small>{labels.cost(costOf(part), part.max)}</small>
							</span>
						</button>
					</li>
				))}
			</ul>
			<p className={spent > budget ? "design-budget tone-bad" : "design-budget"} role="status">
				{labels.budget} <strong className="number">{labels.spent(spent, budget)}</strong>
				<progress max={budget} value={spent} aria-hidden="true" />
			</p>
		</section>
	);
}

/**
 * The searchable palette of ready-wired parts, nodes and services. An item is dragged to the plan, clicked, or
 * activated with the keyboard.
 */
import {
	ChartPie,
	Code,
	DatabaseBackup,
	DatabaseZap,
	Files,
	Globe,
	Layers,
	ListOrdered,
	type LucideIcon,
	MessagesSquare,
	Network,
	Plus,
	Puzzle,
	Repeat2,
	ShoppingCart,
	SquareDashed,
	Vote,
} from "lucide-react";
import { type KeyboardEvent, type ReactElement, useMemo, useState } from "react";
import { palettes } from "../../../drawing/palette.ts";
import { nodeSymbolUrl } from "../../../drawing/topology/node-symbol.ts";
import { paletteParts } from "../../../lab-editor/palette/palette.ts";
import {
	type PaletteEntry,
	type PaletteItem,
	type PaletteSection,
	paletteEntries,
} from "../../../lab-editor/palette/palette-entries.ts";
import { serviceCategories } from "../../../shared/lab/service-categories.ts";
import { searchItems } from "../../../shared/text/keyword-search.ts";
import { useActiveTheme } from "../../drawing/use-theme.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { addPaletteItem, writeDraggedItem } from "./palette-drag.ts";
import { selectedEntry } from "./state/editing-state.ts";
import "./palette.css";

const labels = strings.partPalette;

/** By the id of a ready-wired part, or the kind of a part. The other parts show their node symbol. */
const icons: { readonly [id: string]: LucideIcon } = {
	"raft-cluster": Vote,
	"failover-pair": Repeat2,
	"web-tier": Network,
	"file-system": Files,
	"quorum-store": ShoppingCart,
	cdn: Globe,
	"gossip-group": MessagesSquare,
	"primary-replicas": DatabaseBackup,
	"sharded-database": ChartPie,
	"cached-database": DatabaseZap,
	"queue-with-workers": ListOrdered,
	group: Layers,
	program: Code,
	region: SquareDashed,
};

export function Palette(): ReactElement {
	const editing = useEditing();
	const entries = useMemo(() => paletteEntries(editing.catalogue), [editing]);
	const [query, setQuery] = useState("");
	const found = query.trim() === "" ? undefined : searchItems(entries, query).map(({ item }) => item);
	const onKeyDown = (event: KeyboardEvent): void => {
		const best = found?.[0];
		if (event.key === "Enter" && !event.ctrlKey && !event.metaKey && best !== undefined)
			addPaletteItem(editing, best.item);
		if (event.key !== "Escape" || query === "") return;
		event.stopPropagation();
		setQuery("");
	};
	return (
		<section className="part-palette" aria-label={labels.title}>
			<input
				type="search"
				className="input"
				aria-label={labels.search}
				placeholder={labels.search}
				maxLength={100}
				value={query}
				onChange={(event) => setQuery(event.target.value)}
				onKeyDown={onKeyDown}
			/>
			<div className="part-palette-list" key={found === undefined ? "sections" : "results"}>
				<p role="status">{found === undefined ? labels.hint : labels.found(found.length)}</p>
				{found === undefined ? <Sections entries={entries} /> : <Pieces entries={found} hasSummaries />}
			</div>
		</section>
	);
}

function Sections({ entries }: { readonly entries: readonly PaletteEntry[] }): ReactElement {
	const within = (section: PaletteSection): readonly PaletteEntry[] =>
		entries.filter((entry) => entry.section === section);
	return (
		<>
			<h2>{labels.sections.ready}</h2>
			<Pieces entries={within("ready")} />
			<h2>{labels.sections.nodes}</h2>
			<Pieces entries={within("nodes")} />
			<h2>{labels.services}</h2>
			{serviceCategories
				.filter((category) => category !== "internal")
				.map((category) => (
					<details key={category}>
						<summary>{labels.sections[category]}</summary>
						<Pieces entries={within(category)} hasSummaries />
					</details>
				))}
		</>
	);
}

interface PiecesProps {
	readonly entries: readonly PaletteEntry[];
	/** Otherwise the sentences are tooltips. */
	readonly hasSummaries?: boolean;
}

function Pieces({ entries, hasSummaries = false }: PiecesProps): ReactElement {
	const editing = useEditing();
	const selected = useEditingState(selectedEntry);
	const node = selected?.kind === "node" ? selected : undefined;
	return (
		<ul>
			{entries.map(({ item, title, summary }) => (
				<li key={title}>
					<button
						type="button"
						className="palette-piece"
						aria-label={title}
						aria-description={summary}
						title={hasSummaries ? undefined : summary}
						onDragStart={(event) => writeDraggedItem(event.dataTransfer, item)}
						onClick={() => addPaletteItem(editing, item)}
					>
						{/* Firefox does not start a drag on a button, but does on its content. */}
						<span draggable>
							<ItemIcon item={item} />
							{title}
							{hasSummaries && <small>{summary}</small>}
						</span>
					</button>
					{"service" in item && node !== undefined && (
						<button
							type="button"
							className="palette-add-to"
							aria-label={labels.addServiceTo(title, node.label)}
							onClick={() => editing.addService(item.service, node)}
						>
							<Plus aria-hidden="true" /> {labels.addTo(node.label)}
						</button>
					)}
				</li>
			))}
		</ul>
	);
}

function ItemIcon({ item }: { readonly item: PaletteItem }): ReactElement {
	const colours = palettes[useActiveTheme()];
	if ("service" in item) return <Puzzle aria-hidden="true" />;
	const id = "part" in item ? item.part : item.readyPart;
	const Icon = icons[id];
	if (Icon !== undefined) return <Icon aria-hidden="true" />;
	const role = paletteParts.find(({ kind }) => kind === id)?.role ?? "node";
	return <img src={nodeSymbolUrl({ role }, colours)} alt="" draggable={false} />;
}

/** The palette of nodes and services. An item is dragged to the plan, clicked, or activated with the keyboard. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import {
	Code,
	Ellipsis,
	Globe,
	HardDrive,
	Layers,
	type LucideIcon,
	Puzzle,
	ShoppingCart,
	SquareDashed,
	Users,
	Vote,
} from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { palettes } from "../../../shared/drawing/palette.ts";
import { nodeSymbolUrl } from "../../../shared/drawing/topology/node-symbol.ts";
import type { PartKind } from "../../../shared/lab-editor/model.ts";
import { paletteParts, paletteServices } from "../../../shared/lab-editor/palette.ts";
import { isOfferedService } from "../../../shared/program/program.ts";
import { useActiveTheme } from "../../drawing/use-theme.ts";
import { strings } from "../../strings.ts";
import { useEditing } from "./context.ts";
import { type PaletteItem, writeDraggedItem } from "./palette-drag.ts";

const labels = strings.editor;

/** The other parts show their node symbol. */
const partIcons: { readonly [kind in PartKind]?: LucideIcon } = { group: Layers, program: Code, region: SquareDashed };
const serviceIcons: readonly (readonly [RegExp, LucideIcon])[] = [
	[/crowd/, Users],
	[/web/, Globe],
	[/store|file/, HardDrive],
	[/raft|elect/, Vote],
	[/cart/, ShoppingCart],
];

export function Palette(): ReactElement {
	const colours = palettes[useActiveTheme()];
	return (
		<section className="editor-parts" aria-label={labels.parts}>
			<h2>{labels.nodes}</h2>
			{paletteParts.map(({ kind, label, role }) => {
				const Icon = partIcons[kind];
				return (
					<Piece key={kind} item={{ part: kind }}>
						{Icon === undefined ? (
							<img src={nodeSymbolUrl({ role }, colours)} alt="" draggable={false} />
						) : (
							<Icon aria-hidden="true" />
						)}{" "}
						{label}
					</Piece>
				);
			})}
			<h2>{labels.services}</h2>
			{paletteServices.map(({ service, label }) => {
				const Icon = serviceIcons.find(([pattern]) => pattern.test(service))?.[1] ?? Puzzle;
				return (
					<Piece key={service} item={{ service }}>
						<Icon aria-hidden="true" /> {label}
					</Piece>
				);
			})}
			<ServiceMenu />
			<p>{labels.partsHint}</p>
		</section>
	);
}

function Piece({ item, children }: { readonly item: PaletteItem; readonly children: ReactNode }): ReactElement {
	const editing = useEditing();
	// Firefox does not start a drag on a button, but does on its content.
	return (
		<button
			type="button"
			className="editor-piece"
			onDragStart={(event) => writeDraggedItem(event.dataTransfer, item)}
			onClick={() => ("part" in item ? editing.addPart(item.part) : editing.addService(item.service))}
		>
			<span draggable>{children}</span>
		</button>
	);
}

function ServiceMenu(): ReactElement {
	const editing = useEditing();
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="editor-piece">
				<span>
					<Ellipsis aria-hidden="true" /> {labels.allServices}
				</span>
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu editor-service-menu" side="right" align="end">
					{editing.catalogue
						.map(({ name }) => name)
						.filter(isOfferedService)
						.toSorted()
						.map((name) => (
							<Menu.Item key={name} className="menu-item" onSelect={() => editing.addService(name)}>
								{name}
							</Menu.Item>
						))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

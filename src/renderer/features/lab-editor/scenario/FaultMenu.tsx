/** The menu that begins a new command of the scenario. Its items come from the command descriptors. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronRight, Plus } from "lucide-react";
import { Fragment, type ReactElement, useRef } from "react";
import {
	type CommandOffers,
	commandLabel,
	type FaultOffer,
	faultOffers,
	flattenOffers,
	type OfferItem,
} from "../../../../lab-editor/scenario/fault-offers.ts";
import type { Track } from "../../../../lab-editor/scenario/track.ts";
import { descriptors } from "../../../../shared/command/command.ts";
import type { MenuSection, TargetKind } from "../../../../shared/command/descriptor.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../../run/actions/ActionGlyph.tsx";
import { focusPlan } from "../PlanHandles.tsx";
import { useScenarioEditing } from "./context.ts";

const labels = strings.scenarioTrack;

/** The menu has a part for nodes and one for the network. Each has the order of its targets here. */
const parts: readonly (readonly TargetKind[])[] = [
	["nodes", "node"],
	["groups", "link", "none", "message"],
];
/** These sections are submenus. */
const submenus: { readonly [section in MenuSection]?: Omit<OfferItem, "items" | "kind" | "values"> } = {
	disk: { id: "diskMenu", label: strings.actions.disk, icon: "drive" },
	clock: { id: "clockMenu", label: strings.faultTools.clock, icon: "clock" },
};
const messageMenu = { id: "messageMenu", label: labels.oneMessage, icon: "delay" } as const;

function arrange(offers: readonly CommandOffers[]): readonly OfferItem[] {
	const byHeading = Map.groupBy(offers, ({ kind }) => {
		const { menu, target } = descriptors[kind];
		return target === "message" ? messageMenu : ((menu === null ? undefined : submenus[menu.section]) ?? kind);
	});
	return [...byHeading].flatMap(([heading, members]) => {
		const items = members.flatMap(({ items }) => items);
		if (typeof heading !== "string") return [{ ...heading, items }];
		return items.length > 0 ? items : [{ id: heading, label: commandLabel(heading), icon: "command", items }];
	});
}

function Items({
	items,
	onChoose,
}: {
	readonly items: readonly OfferItem[];
	onChoose(offer: FaultOffer): void;
}): ReactElement {
	return (
		<>
			{items.map((item) =>
				"items" in item && item.items.length > 0 ? (
					<Menu.Sub key={item.id}>
						<Menu.SubTrigger className="menu-item">
							<ActionGlyph icon={item.icon} />
							{item.label}
							<ChevronRight className="menu-more" size={16} aria-hidden="true" />
						</Menu.SubTrigger>
						<Menu.Portal>
							<Menu.SubContent className="menu" collisionPadding={8} aria-label={item.label}>
								<Items items={item.items} onChoose={onChoose} />
							</Menu.SubContent>
						</Menu.Portal>
					</Menu.Sub>
				) : (
					<Menu.Item
						key={item.id}
						className="menu-item"
						disabled={"items" in item}
						title={"items" in item ? labels.unavailable : undefined}
						onSelect={() => "kind" in item && onChoose(item)}
					>
						<ActionGlyph icon={item.icon} />
						{item.label}
					</Menu.Item>
				),
			)}
		</>
	);
}

function AllItems({ track, onChoose }: { readonly track: Track; onChoose(offer: FaultOffer): void }): ReactElement {
	const offers = faultOffers(track.scenario.plan);
	const faultsOf = (target: TargetKind): readonly CommandOffers[] =>
		offers.filter(({ kind, isRepair }) => !isRepair && descriptors[kind].target === target);
	const repairs = flattenOffers(offers.flatMap(({ isRepair, items }) => (isRepair ? items : [])));
	return (
		<>
			{parts.map((targets) => (
				<Fragment key={targets.join()}>
					<Items items={arrange(targets.flatMap(faultsOf))} onChoose={onChoose} />
					<Menu.Separator className="menu-line" />
				</Fragment>
			))}
			<Items items={[{ id: "repairs", label: labels.repairs, icon: "heal", items: repairs }]} onChoose={onChoose} />
		</>
	);
}

export function FaultMenu({ track }: { readonly track: Track }): ReactElement {
	const scenario = useScenarioEditing();
	const hasChosen = useRef(false);
	const choose = (offer: FaultOffer): void => {
		scenario.begin(offer);
		hasChosen.current = scenario.state.isPicking;
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger id="add-fault" className="button" disabled={track.scenario.plan.nodes.length === 0}>
				<Plus aria-hidden="true" /> {labels.addFault}
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content
					className="menu"
					side="top"
					align="end"
					sideOffset={4}
					collisionPadding={8}
					aria-labelledby="add-fault"
					onCloseAutoFocus={(event) => {
						if (!hasChosen.current) return;
						hasChosen.current = false;
						event.preventDefault();
						focusPlan();
					}}
				>
					<AllItems track={track} onChoose={choose} />
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

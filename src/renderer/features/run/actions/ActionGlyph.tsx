/** The icon of an action, the same in menus and on buttons. */
import {
	ArrowRight,
	BrickWall,
	Clock,
	Ellipsis,
	Eraser,
	GitBranch,
	HardDrive,
	List,
	type LucideIcon,
	MessageSquare,
	MousePointer2,
	MousePointerClick,
	Pause,
	Percent,
	Play,
	Power,
	PowerOff,
	Scissors,
	Search,
	SlidersHorizontal,
	SquareTerminal,
	Timer,
	TrafficCone,
	Turtle,
	Unplug,
	Wrench,
} from "lucide-react";
import type { ReactElement } from "react";
import type { ActionIcon } from "../state/commands/tool.ts";

const actionIcons: { readonly [icon in ActionIcon]: LucideIcon } = {
	power: Power,
	powerOff: PowerOff,
	pause: Pause,
	play: Play,
	turtle: Turtle,
	wipe: Eraser,
	drive: HardDrive,
	clock: Clock,
	cut: Scissors,
	oneWay: ArrowRight,
	heal: GitBranch,
	hold: TrafficCone,
	loss: Percent,
	delay: Timer,
	physics: SlidersHorizontal,
	isolate: Unplug,
	ask: MessageSquare,
	inspect: Search,
	events: List,
	pick: MousePointerClick,
	command: SquareTerminal,
	select: MousePointer2,
	partition: BrickWall,
	repair: Wrench,
	rest: Ellipsis,
};

export function ActionGlyph({ icon }: { readonly icon: ActionIcon }): ReactElement {
	const Icon = actionIcons[icon];
	return <Icon size={16} aria-hidden="true" />;
}

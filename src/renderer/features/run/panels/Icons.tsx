/** Icons for node states and link states, so that each looks the same everywhere. */
import {
	ArrowRightLeft,
	Ban,
	CircleArrowDown,
	CircleCheck,
	CircleMinus,
	CircleOff,
	CirclePause,
	CirclePower,
	CircleQuestionMark,
	CloudRain,
	Crown,
	Droplet,
	Hourglass,
	type LucideIcon,
	Power,
	Scissors,
	TrafficCone,
	Wrench,
} from "lucide-react";
import type { PropsWithChildren, ReactElement } from "react";
import { type LinkState, linkTones, type NodeState, nodeTones } from "../../../../drawing/node-state.ts";
import { strings } from "../../../strings.ts";

const nodeIcons: { readonly [state in NodeState]: LucideIcon } = {
	up: CircleCheck,
	leader: Crown,
	slow: Hourglass,
	draining: Droplet,
	drained: CircleMinus,
	paused: CirclePause,
	suspected: CircleQuestionMark,
	consideredDead: CircleOff,
	booting: Power,
	off: CirclePower,
	down: CircleArrowDown,
};

const linkIcons: { readonly [state in LinkState]: LucideIcon } = {
	up: CircleCheck,
	changed: Wrench,
	oneWay: ArrowRightLeft,
	clogged: TrafficCone,
	cut: Scissors,
	blocked: Ban,
	lossy: CloudRain,
};

export function NodeStateText({ state, children }: PropsWithChildren<{ readonly state: NodeState }>): ReactElement {
	const Icon = nodeIcons[state];
	return (
		<span className={`state tone-${nodeTones[state]}`}>
			<Icon size={16} strokeWidth={2.4} aria-hidden="true" />
			{strings.nodeStates[state]}
			{children}
		</span>
	);
}

export function LinkStateText({ state }: { readonly state: LinkState }): ReactElement {
	const Icon = linkIcons[state];
	return (
		<span className={`state tone-${linkTones[state]}`}>
			<Icon size={16} strokeWidth={2.4} aria-hidden="true" />
			{strings.linkStates[state]}
		</span>
	);
}

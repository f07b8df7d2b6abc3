/** A status badge. Combines colour, icon and text, so that none has to be read alone. */

import {
	Ban,
	CircleArrowDown,
	CircleCheck,
	CircleDashed,
	CirclePause,
	CircleQuestionMark,
	CircleX,
	Clock,
	Copy,
	Crown,
	Flame,
	HardDrive,
	Hourglass,
	Info,
	Loader,
	Lock,
	type LucideIcon,
	Pencil,
	Play,
	ShieldCheck,
	ShieldX,
	Star,
	TriangleAlert,
	UserRound,
	Vote,
} from "lucide-react";
import { type ReactElement, useContext } from "react";
import type { Tone, ViewProps } from "../../../shared/view/view.ts";
import { MutedContext } from "./outage-context.ts";
import { viewStrings } from "./strings.ts";

const icons = {
	check: CircleCheck,
	cross: CircleX,
	down: CircleArrowDown,
	question: CircleQuestionMark,
	pause: CirclePause,
	wait: Hourglass,
	working: Loader,
	empty: CircleDashed,
	crown: Crown,
	vote: Vote,
	clock: Clock,
	copy: Copy,
	disk: HardDrive,
	fire: Flame,
	lock: Lock,
	guarded: ShieldCheck,
	unguarded: ShieldX,
	star: Star,
	warning: TriangleAlert,
	ban: Ban,
	play: Play,
	write: Pencil,
	person: UserRound,
} as const satisfies { readonly [icon: string]: LucideIcon };

export type BadgeIcon = keyof typeof icons;

export interface BadgeProps {
	readonly tone: Tone;
	readonly icon: BadgeIcon;
	readonly text: string;
	/** Tooltip. */
	readonly hint?: string;
}

export function Badge({ tone, icon, text, hint }: BadgeProps): ReactElement {
	const isMuted = useContext(MutedContext) && tone === "good";
	const Icon = isMuted && icon === "check" ? Info : icons[icon];
	return (
		<span className={`view-badge tone-${isMuted ? "quiet" : tone}`} title={hint}>
			<Icon size={16} strokeWidth={2.4} aria-hidden="true" />
			{text}
		</span>
	);
}

type Status = ReturnType<ViewProps["statusOf"]>;

const statuses: { readonly [status in Status]: Pick<BadgeProps, "tone" | "icon"> } = {
	up: { tone: "good", icon: "check" },
	booting: { tone: "quiet", icon: "wait" },
	paused: { tone: "quiet", icon: "pause" },
	down: { tone: "bad", icon: "down" },
	off: { tone: "quiet", icon: "empty" },
};

/** Badge for a node's status. */
export function StatusBadge({ status }: { readonly status: Status }): ReactElement {
	return <Badge {...statuses[status]} text={viewStrings.status[status]} />;
}

/** The box that says whether an answer is right. */
import { CircleCheck, CircleX, Lightbulb } from "lucide-react";
import type { ReactElement, ReactNode } from "react";

const icons = { right: CircleCheck, wrong: CircleX, neutral: Lightbulb } as const;

export function Feedback({
	tone,
	title,
	children,
}: {
	readonly tone: keyof typeof icons;
	readonly title: string;
	readonly children?: ReactNode;
}): ReactElement {
	const Icon = icons[tone];
	return (
		<div className={`choice is-given is-${tone}`} role="status">
			<Icon className="choice-sign" aria-hidden="true" />
			<div className="choice-body">
				<strong>{title}</strong>
				{children}
			</div>
		</div>
	);
}

/** A button that shows only an icon. */
import type { LucideIcon } from "lucide-react";
import type { ComponentProps, ReactElement } from "react";

interface IconButtonProps extends ComponentProps<"button"> {
	readonly icon: LucideIcon;
	readonly iconPx?: number;
	/** The accessible name. */
	readonly label: string;
	/** Shows the label as a tooltip. For another text, pass `title`. */
	readonly hasTooltip?: boolean;
}

export function IconButton({ icon: Icon, iconPx = 24, label, hasTooltip, ...props }: IconButtonProps): ReactElement {
	const title = hasTooltip ? label : undefined;
	return (
		<button type="button" className="button quiet icon" aria-label={label} title={title} {...props}>
			<Icon size={iconPx} aria-hidden="true" />
		</button>
	);
}

/** A button that shows only an icon. */
import type { LucideIcon } from "lucide-react";
import type { ComponentProps, ReactElement } from "react";

interface IconButtonProps extends ComponentProps<"button"> {
	readonly icon: LucideIcon;
	/** The accessible name. */
	readonly label: string;
	/** Shows the label as a tooltip. For another text, pass `title`. */
	readonly hasTooltip?: boolean;
}

export function IconButton({ icon: Icon, label, hasTooltip, ...props }: IconButtonProps): ReactElement {
	const title = hasTooltip ? label : undefined;
	return (
		<button type="button" className="button quiet icon" aria-label={label} title={title} {...props}>
			<Icon aria-hidden="true" />
		</button>
	);
}

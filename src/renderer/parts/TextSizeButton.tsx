/** The "Aa" button with the text size menu. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ALargeSmall, Check } from "lucide-react";
import { type ReactElement, useState } from "react";
import { applyTextSize, savedTextSize, type TextSize, textSizes } from "../state/text-size.ts";
import { strings } from "../strings.ts";

const labels = strings.textSize;

export function TextSizeButton(): ReactElement {
	const [size, setSize] = useState(savedTextSize);
	const choose = (name: string): void => {
		applyTextSize(name as TextSize);
		setSize(name as TextSize);
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger
				className="button quiet icon"
				aria-label={`${labels.button}: ${labels.names[size]}`}
				title={labels.button}
			>
				<ALargeSmall className="icon-lead" aria-hidden="true" />
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end" collisionPadding={8} aria-label={labels.button}>
					<Menu.RadioGroup value={size} onValueChange={choose}>
						{textSizes.map((name) => (
							<Menu.RadioItem key={name} value={name} className="menu-item">
								<span className="menu-check">
									<Menu.ItemIndicator>
										<Check size={16} aria-hidden="true" />
									</Menu.ItemIndicator>
								</span>
								{labels.names[name]}
							</Menu.RadioItem>
						))}
					</Menu.RadioGroup>
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

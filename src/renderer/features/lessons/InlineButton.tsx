/** A button that is part of a sentence. */
import type { ComponentProps, KeyboardEvent, ReactElement } from "react";

export function InlineButton({ onPress, ...props }: ComponentProps<"span"> & { onPress(): void }): ReactElement {
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "Enter" && event.key !== " ") return;
		event.preventDefault();
		onPress();
	};
	// biome-ignore lint/a11y/useSemanticElements: a button cannot wrap, and lets a comma after it begin a line
	return <span {...props} role="button" tabIndex={0} onClick={onPress} onKeyDown={onKeyDown} />;
}

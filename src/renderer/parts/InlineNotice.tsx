/**
 * Shows why an action was rejected, at the position where the user acted. Closes on a timeout, Escape or the next
 * input.
 */
import { X } from "lucide-react";
import { type ReactElement, useEffect, useLayoutEffect, useRef } from "react";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";
import { IconButton } from "./IconButton.tsx";

const marginPx = 8;
/** Input within this time does not dismiss the notice. */
const displayMsMin = 1_500;

export function InlineNotice(): ReactElement {
	const app = useApp();
	const rejection = useStore(app.store, (state) => state.rejection);
	const noticeRef = useRef<HTMLDivElement>(null);
	useLayoutEffect(() => {
		const element = noticeRef.current;
		if (element === null || rejection === null) return;
		const { width, height } = element.getBoundingClientRect();
		element.style.left = `${Math.max(marginPx, Math.min(rejection.at.x, window.innerWidth - width - marginPx))}px`;
		element.style.top = `${Math.max(marginPx, Math.min(rejection.at.y, window.innerHeight - height - marginPx))}px`;
	}, [rejection]);
	useEffect(() => {
		if (rejection === null) return;
		const shownAtMs = performance.now();
		// Ignore input that was already in progress when the notice appeared.
		const onInput = (event: Event): void => {
			// A click on the notice's button needs the button until it is released.
			if (event instanceof PointerEvent && noticeRef.current?.contains(event.target as Node)) return;
			const isEscape = event instanceof KeyboardEvent && event.key === "Escape";
			if (isEscape || performance.now() - shownAtMs > displayMsMin) app.messages.clearRejection();
		};
		window.addEventListener("keydown", onInput);
		window.addEventListener("pointerdown", onInput);
		return () => {
			window.removeEventListener("keydown", onInput);
			window.removeEventListener("pointerdown", onInput);
		};
	}, [app, rejection]);
	const perform = (): void => {
		app.messages.clearRejection();
		rejection?.action?.perform();
	};
	return (
		<div role="status" className="said-here">
			{rejection !== null && (
				<div ref={noticeRef} className="notice warning">
					<div>
						<p>{rejection.text}</p>
						{rejection.action !== undefined && (
							<button type="button" className="button notice-action" onClick={perform}>
								{rejection.action.label}
							</button>
						)}
					</div>
					<IconButton icon={X} label={strings.app.dismiss} onClick={() => app.messages.clearRejection()} />
				</div>
			)}
		</div>
	);
}

/** Hook for `textScale`, so that charts follow the window's size and the chosen text size. */
import { useLayoutEffect, useState } from "react";
import { textScale } from "../state/text-size.ts";

export function useTextScale(): number {
	const [scale, setScale] = useState(1);
	useLayoutEffect(() => {
		const update = (): void => setScale(textScale());
		update();
		window.addEventListener("resize", update);
		return () => window.removeEventListener("resize", update);
	}, []);
	return scale;
}

/** Shows the output of the shared drawing code inside an `svg` element. It is hidden from screen readers. */
import type { ReactElement } from "react";
import type { Surface } from "../../drawing/surface.ts";
import { SvgSurface } from "../../drawing/svg-surface.ts";

export function Painted({ paint }: { readonly paint: (surface: Surface) => void }): ReactElement {
	const surface = new SvgSurface("painted");
	paint(surface);
	// biome-ignore lint/a11y/noAriaHiddenOnFocusable: a group of shapes is not focusable
	// biome-ignore lint/security/noDangerouslySetInnerHtml: SvgSurface escapes all text and attributes
	return <g aria-hidden="true" dangerouslySetInnerHTML={{ __html: surface.take() }} />;
}

/** The output of a line. The lines of a traceback that name the user's own files lead to the editor. */
import { FilePen } from "lucide-react";
import { createContext, type ReactNode, useContext } from "react";
import { withoutOverrides } from "../../../drawing/text/direction.ts";
import { findOrigin, type SourcePlace, splitAtPlaces } from "../../../os/shell/view/traceback.ts";
import { fileStrings } from "./strings.ts";

/** Null where there is no editor. */
export const OpenPlaceContext = createContext<((place: SourcePlace) => void) | null>(null);

export function Output({ text }: { readonly text: string }): ReactNode {
	const openPlace = useContext(OpenPlaceContext);
	// Only the children of an element pass through the JSX runtime, which drops bidirectional overrides.
	const shown = withoutOverrides(text);
	if (openPlace === null) return shown;
	return splitAtPlaces(shown).map(({ text: part, start, place }) =>
		place === null ? (
			part
		) : (
			<button
				key={start}
				type="button"
				className="terminal-place"
				title={fileStrings.openPlace}
				onClick={() => openPlace(place)}
			>
				{part}
			</button>
		),
	);
}

/** A long traceback pushes its most important line out of view. */
export function OriginButton({ output }: { readonly output: string }): ReactNode {
	const openPlace = useContext(OpenPlaceContext);
	const origin = findOrigin(output);
	if (openPlace === null || origin === null) return null;
	return (
		<button type="button" className="button terminal-file" onClick={() => openPlace(origin)}>
			<FilePen aria-hidden="true" /> <span>{fileStrings.openOrigin(origin)}</span>
		</button>
	);
}

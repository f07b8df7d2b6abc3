/** A sentence that does not wrap within a name such as `server-1` or a quantity, unless that is longer than a line. */
import type { ReactElement } from "react";

const nameOrQuantity = /(\S+-\S+|[\d.]+ (?:µs|ms|s)\b\S*)/;

export function Sentence({ text }: { readonly text: string }): ReactElement {
	return (
		<span>
			{text.split(nameOrQuantity).map((part, position) =>
				position % 2 === 0 ? (
					part
				) : (
					// biome-ignore lint/suspicious/noArrayIndexKey: the parts have no state and no other identity
					<span key={position} className="overview-name">
						{part}
					</span>
				),
			)}
		</span>
	);
}

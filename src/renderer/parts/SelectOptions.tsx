/** The options of a `select`. */
import type { ReactElement } from "react";

type Choice = readonly [value: string | number, text: string | undefined];

export function SelectOptions({ choices }: { readonly choices: readonly Choice[] }): ReactElement[] {
	return choices.map(([value, text]) => (
		<option key={value} value={value}>
			{text}
		</option>
	));
}

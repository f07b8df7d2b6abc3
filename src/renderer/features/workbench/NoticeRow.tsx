/** A notice above a code editor, with its buttons. */
import type { ReactElement, ReactNode } from "react";

interface NoticeRowProps {
	readonly tone: "warning" | "fault" | "work";
	readonly buttons: { readonly [label: string]: () => unknown };
	readonly children: ReactNode;
}

export function NoticeRow({ tone, buttons, children }: NoticeRowProps): ReactElement {
	return (
		<div className={`notice ${tone}`}>
			<div>{children}</div>
			{Object.entries(buttons).map(([label, perform]) => (
				<button key={label} type="button" className="button" onClick={perform}>
					{label}
				</button>
			))}
		</div>
	);
}

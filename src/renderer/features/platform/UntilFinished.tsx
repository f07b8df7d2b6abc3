/** Replaces the whole window once a student on a learning platform has finished on this computer. */
import type { ReactNode } from "react";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { PlatformSync } from "./state/platform-sync.ts";

export function UntilFinished({
	platform,
	children,
}: {
	readonly platform: PlatformSync;
	readonly children: ReactNode;
}): ReactNode {
	if (!useStore(platform.visit, ({ isFinished }) => isFinished)) return children;
	return (
		<main className="splash">
			<h1>{strings.platform.finished}</h1>
			<p role="status">{strings.platform.finishedAdvice}</p>
		</main>
	);
}
